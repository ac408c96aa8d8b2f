package dev.drover.daemon.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusDraft;
import dev.drover.state.StatusPatch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Sets attributes with and without dampening. */
class TransientAttributeUpdatesTest {
  private static final Duration DAMPENING = Duration.ofSeconds(5);

  private ClusterState state = new ClusterStateMachine(TransientAttributeUpdatesTest::read).state();
  private final Deque<Runnable> scheduledTasks = new ArrayDeque<>();
  private final List<String> eventLines = new ArrayList<>();
  private int unplannedChanges;
  private final List<String> applied = new ArrayList<>();
  private final TransientAttributeUpdates attributeUpdates =
      new TransientAttributeUpdates((delay, task) -> {
        assertEquals(DAMPENING, delay);
        scheduledTasks.add(task);
      });

  private static Configuration read(String name, String text) {
    try {
      return ClusterFileReader.read(text, name).configuration();
    } catch (InputException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private final TransientAttributeUpdates.StatusWriter leader =
      new TransientAttributeUpdates.StatusWriter() {
        @Override
        public void change(Consumer<StatusDraft> edit, String eventLine) {
          StatusDraft draft = new StatusDraft(state);
          edit.accept(draft);
          state = draft.toState();
          eventLines.add(eventLine);
        }

        @Override
        public void changeWithoutPlanning(Consumer<StatusDraft> edit) {
          StatusDraft draft = new StatusDraft(state);
          edit.accept(draft);
          state = draft.toState();
          unplannedChanges++;
        }

        @Override
        public ClusterState state() {
          return state;
        }
      };

  private void set(String value, Duration dampening) {
    attributeUpdates.set(
        leader, "a", "pingd", value, dampening, () -> applied.add(String.valueOf(value)));
  }

  private String showAttributes() {
    return TransientAttributeUpdates.format(state, "a", Instant.EPOCH);
  }

  @Test
  void undampenedChangeAppliesAtOnce() {
    set("1", Duration.ZERO);
    assertEquals("pingd=1 (transient)", showAttributes());
    assertEquals(List.of("attribute `pingd` of a is `1`"), eventLines);
    set(null, Duration.ZERO);
    assertEquals("", showAttributes());
    assertEquals(List.of("1", "null"), applied);
  }

  @Test
  void changesDuringDampeningApplyTogether() {
    set("1", DAMPENING);
    set("0", DAMPENING);
    attributeUpdates.set(leader, "b", "pingd", "7", DAMPENING, () -> applied.add("b"));
    assertEquals(1, scheduledTasks.size(), "the dampening time starts with the first change");
    assertEquals("", showAttributes());
    scheduledTasks.remove().run();
    assertEquals("pingd=0 (transient)", showAttributes());
    assertEquals(
        List.of("attribute `pingd` of a is `0`; attribute `pingd` of b is `7`"), eventLines);
    assertEquals(List.of("1", "0", "b"), applied);
    set("2", DAMPENING);
    assertEquals(1, scheduledTasks.size(), "a later change starts a new dampening time");
  }

  @Test
  void undampenedChangeAppliesPendingOnes() {
    set("1", DAMPENING);
    set("2", Duration.ZERO);
    assertEquals("pingd=2 (transient)", showAttributes());
    scheduledTasks.remove().run();
    assertEquals(1, eventLines.size(), "no change is left when the dampening time ends");
  }

  @Test
  void nextLeadershipDropsPendingChangesAndCollectsNewOnes() {
    set("old", DAMPENING);
    TransientAttributeUpdates.StatusWriter nextLeader =
        new TransientAttributeUpdates.StatusWriter() {
          @Override
          public void change(Consumer<StatusDraft> edit, String eventLine) {
            leader.change(edit, eventLine);
          }

          @Override
          public void changeWithoutPlanning(Consumer<StatusDraft> edit) {
            leader.changeWithoutPlanning(edit);
          }

          @Override
          public ClusterState state() {
            return state;
          }
        };
    attributeUpdates.set(nextLeader, "a", "pingd", "new", DAMPENING, () -> applied.add("new"));
    assertEquals(List.of("old"), applied, "the waiting command is answered");
    scheduledTasks.remove().run();
    assertEquals("", showAttributes(), "the new dampening time has not ended");
    scheduledTasks.remove().run();
    assertEquals("pingd=new (transient)", showAttributes());
  }

  @Test
  void sameValueIsNoChange() {
    set("1", Duration.ZERO);
    set("1", Duration.ZERO);
    set("1", DAMPENING);
    assertEquals(List.of("1", "1", "1"), applied);
    assertEquals(1, eventLines.size(), "only the first set changed anything");
    assertEquals(0, scheduledTasks.size(), "no dampening time starts");
  }

  @Test
  void valueThatReturnsDuringDampeningIsNoChange() {
    set("1", Duration.ZERO);
    set("2", DAMPENING);
    set("1", DAMPENING);
    scheduledTasks.remove().run();
    assertEquals("pingd=1 (transient)", showAttributes());
    assertEquals(1, eventLines.size(), "the value is the old one");
    assertEquals(List.of("1", "2", "1"), applied);
  }

  @Test
  void attributesAreDampenedSeparately() {
    set("1", DAMPENING);
    attributeUpdates.set(leader, "a", "disk", "ok", Duration.ZERO, () -> applied.add("disk"));
    assertEquals("disk=ok (transient)", showAttributes(), "pingd has its own dampening time");
    attributeUpdates.set(leader, "b", "load", "9", DAMPENING, () -> applied.add("load"));
    assertEquals(2, scheduledTasks.size());
    scheduledTasks.remove().run();
    assertEquals("disk=ok (transient)\npingd=1 (transient)", showAttributes());
    assertEquals(List.of("disk", "1"), applied);
  }

  @Test
  void sizeOfNodeAttributesIsLimited() {
    String big = "x".repeat(TransientAttributeUpdates.MAX_NODE_BYTES / 2);
    set(big, Duration.ZERO);
    set(big, Duration.ZERO);
    attributeUpdates.set(leader, "b", "pingd", big, Duration.ZERO, () -> applied.add("b"));
    for (Duration dampening : List.of(Duration.ZERO, DAMPENING)) {
      IllegalArgumentException refused =
          assertThrows(
              IllegalArgumentException.class,
              () -> attributeUpdates.set(leader, "a", "disk", big, dampening, () -> {}));
      assertEquals(
          "the attributes of `a` would have more than `131072` bytes in total",
          refused.getMessage());
    }
    set(null, DAMPENING);
    set("1", Duration.ZERO);
    attributeUpdates.set(leader, "a", "disk", big, Duration.ZERO, () -> applied.add("disk"));
    assertEquals(List.of(big, big, "b", "null", "1", "disk"), applied);
  }

  private void setPrivate(String value) {
    attributeUpdates.setPrivate(leader, "a", "pingd", value, () -> applied.add(value));
  }

  @Test
  void privateAttributeCausesNoPlan() {
    setPrivate("1");
    setPrivate("1");
    assertEquals(1, unplannedChanges, "the same value is no change");
    assertEquals(Map.of(), TransientAttributeUpdates.values(state, "a"));
    assertEquals(Map.of("pingd", "1"), attributeUpdates.latestValues(leader, "a"));
    assertEquals(List.of(), eventLines);
    assertEquals(List.of("1", "1"), applied);
  }

  /** The agent {@code mariadb} removes its private attributes without {@code --private}. */
  @Test
  void attributeKeepsItsKindUntilRemoved() {
    setPrivate("1");
    set("2", DAMPENING);
    assertEquals("pingd=2 (private)", showAttributes());
    set(null, Duration.ZERO);
    assertEquals("", showAttributes());
    assertEquals(List.of(), eventLines);
    set("3", Duration.ZERO);
    setPrivate("4");
    assertEquals("pingd=4 (transient)", showAttributes());
  }

  @Test
  void privateAttributesAreReplicatedAndClearedWithTransientOnes() throws Exception {
    ReportedClusterStatus before = state.status();
    setPrivate("1");
    byte[] entry =
        MessageCodec.encode(
            new LogEntry.StatusChange(
                StatusPatch.between(before, state.status()),
                List.of(),
                List.of(),
                0,
                List.of(),
                null));
    StatusPatch patch = ((LogEntry.StatusChange) MessageCodec.decodeEntry(entry)).patch();
    assertEquals(Map.of("pingd", "1"), patch.applyTo(before).nodes().get(0).privateAttributes());
    leader.change(status -> status.node("a").daemonRestarted(Set.of()), "restarted");
    assertEquals("pingd=1 (private)", showAttributes());
    leader.change(status -> status.node("a").clear(), "fenced");
    assertEquals("", showAttributes());
    setPrivate("2");
    leader.change(status -> status.node("a").markShutDown(Set.of()), "shut down");
    assertEquals("", showAttributes());
  }

  @Test
  void dampenedValueOfNodeThatLeftIsDropped() {
    leader.change(status -> status.node("a").markOnline(), "joined");
    set("1", DAMPENING);
    leader.change(status -> status.node("a").markShutDown(Set.of()), "shut down");
    scheduledTasks.remove().run();
    assertEquals("", showAttributes());
  }

  @Test
  void latestValuesIncludeDampenedOnes() {
    set("1", DAMPENING);
    assertEquals(Map.of("pingd", "1"), attributeUpdates.latestValues(leader, "a"));
    assertEquals(Map.of(), attributeUpdates.latestValues(leader, "b"));
  }
}
