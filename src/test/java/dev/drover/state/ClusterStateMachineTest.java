package dev.drover.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.ControllerFixture;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.ClusterStateMachine.EntryResult;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent.Change;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.ClusterStateSnapshot.LastChange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how log entries change the replicated state. */
class ClusterStateMachineTest {
  private static final Path CLUSTER_FILE =
      Path.of("src/test/simulation/validators/unprotected/validator-pair.yaml");

  private final ClusterStateMachine stateMachine =
      new ClusterStateMachine(ClusterStateMachineTest::read);

  private static Configuration read(String name, String text) {
    if (!text.contains("nodes")) {
      throw new IllegalArgumentException(name + ": expected nodes");
    }
    try {
      return ClusterFiles.read(CLUSTER_FILE).configuration();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private EntryResult configure(long index, long expected) {
    return stateMachine.apply(
        index, new LogEntry.ConfigurationChange(expected, "a.yaml", "nodes: []", "ann", 0, null));
  }

  @Test
  void appliesConfigurationWithExpectedIndex() {
    assertTrue(configure(3, 0).applied());
    assertEquals(3, stateMachine.snapshot().configurationIndex());
    assertEquals(2, stateMachine.state().configuration().nodes().size());
  }

  @Test
  void rejectsConfigurationWithOutdatedIndex() {
    configure(3, 0);
    EntryResult refused = configure(4, 0);
    assertFalse(refused.applied());
    assertTrue(refused.message().contains("index `3`, expected `0`"), refused::message);
    assertEquals(3, stateMachine.snapshot().configurationIndex());
    assertTrue(configure(5, -1).applied());
  }

  @Test
  void rejectsInvalidConfiguration() {
    configure(3, 0);
    EntryResult refused =
        stateMachine.apply(4, new LogEntry.ConfigurationChange(-1, "a.yaml", "?", "ann", 0, null));
    assertEquals("a.yaml: expected nodes", refused.message());
    assertEquals(3, stateMachine.snapshot().configurationIndex());
  }

  @Test
  void overrideStaysUntilItIsRemoved() {
    configure(3, 0);
    setStandby(4, "on");
    configure(5, 4);
    assertEquals("on", standby());
    setStandby(6, null);
    assertEquals("", standby());
    assertEquals(6, stateMachine.snapshot().configurationIndex());
  }

  private EntryResult writeEligibility(long index, String expected, String... marked) {
    List<ConfigurationOverride> changes =
        EligibilityRecord.of(stateMachine.snapshot().overrides(), "db")
            .toReplacement("v" + index, List.of(marked));
    var condition = new LogEntry.ExpectedVersion("db", expected);
    return stateMachine.apply(index, new LogEntry.OverrideChange(changes, "n1", 5000, condition));
  }

  @Test
  void recordOfEligibilityChangesOnlyFromItsPresentVersion() {
    configure(1, -1);
    List<?> options = stateMachine.state().configuration().options();

    assertTrue(writeEligibility(2, "none", "n2").applied());
    assertTrue(writeEligibility(3, "v2", "n2").applied());
    assertFalse(writeEligibility(4, "v2").applied());
    assertFalse(writeEligibility(5, "none").applied());

    EligibilityRecord record = EligibilityRecord.of(stateMachine.snapshot().overrides(), "db");
    assertEquals("v3", record.version());
    assertEquals(List.of("n2"), record.markedNodes());
    assertEquals(options, stateMachine.state().configuration().options());
  }

  private void setLocation(long index, String node, String score) {
    ConfigurationOverride configurationOverride =
        new ConfigurationOverride(ConfigurationOverride.Kind.LOCATION, "VIP1", node, score);
    stateMachine.apply(
        index, new LogEntry.OverrideChange(List.of(configurationOverride), "ann", 5000));
  }

  private List<String> locations() {
    return stateMachine.snapshot().overrides().stream()
        .map(made -> made.target() + " " + made.name() + " " + made.value())
        .toList();
  }

  @Test
  void moveReplacesEarlierMove() {
    configure(3, 0);
    setLocation(4, "pcmk1", "INFINITY");
    setLocation(5, "pcmk2", "INFINITY");
    assertEquals(List.of("VIP1 pcmk2 INFINITY"), locations());
    setLocation(6, "pcmk1", "-INFINITY");
    assertEquals(List.of("VIP1 pcmk2 INFINITY", "VIP1 pcmk1 -INFINITY"), locations());
    setLocation(7, "pcmk1", "INFINITY");
    assertEquals(List.of("VIP1 pcmk1 INFINITY"), locations());
  }

  @Test
  void endedOverrideIsRemovedUnlessAnotherReplacedIt() throws IOException {
    configure(3, 0);
    ConfigurationOverride move =
        new ConfigurationOverride(ConfigurationOverride.Kind.LOCATION, "VIP1", "pcmk2", "INFINITY");
    Instant end = Instant.ofEpochMilli(9000);
    stateMachine.apply(4, new LogEntry.OverrideChange(List.of(move.withEnd(end)), "ann", 5000));
    stateMachine.restore(MessageCodec.decodeSnapshot(MessageCodec.encode(stateMachine.snapshot())));
    ConfigurationOverride stored = stateMachine.snapshot().overrides().get(0);
    assertEquals(5000, stored.changedAt());
    assertEquals("VIP1 is moved to pcmk2 until 1970-01-01T00:00:09Z", stored.describe());
    assertEquals(Optional.empty(), stored.removalIfEnded(end.minusMillis(1)));
    ConfigurationOverride removal = stored.removalIfEnded(end).orElseThrow();

    stateMachine.apply(5, new LogEntry.OverrideChange(List.of(move), "bob", 8900));
    stateMachine.apply(6, new LogEntry.OverrideChange(List.of(removal), "drover", 9000));
    assertEquals(List.of("VIP1 pcmk2 INFINITY"), locations(), "bob's move has no end");
    stateMachine.apply(7, new LogEntry.OverrideChange(List.of(move.withEnd(end)), "ann", 9000));
    stateMachine.apply(8, new LogEntry.OverrideChange(List.of(removal), "drover", 9000));
    assertEquals(List.of(), locations());
  }

  @Test
  void entriesOfOlderReleasesLackNewFields() throws IOException {
    configure(3, 0);
    apply(
        2,
        """
        {"amendments": [{"kind": "PLACE", "subject": "VIP1", "name": "pcmk2", "value": "INFINITY"}],
         "by": "ann", "at": 5000}\
        """);
    apply(
        3,
        """
        {"patch": {"quorate": true, "nodes": [], "tickets": []}, "news": ["x"], "fencings": [], "at": 6000}\
        """);
    assertEquals(5000, stateMachine.snapshot().overrides().get(0).changedAt());
    List<ClusterEvent> events = stateMachine.snapshot().events();
    assertEquals(
        new ClusterEvent(5, 6000, "x", null, null, null, null), events.get(events.size() - 1));
  }

  /** Applies an entry as it is stored: the number of its type, and JSON. */
  private void apply(int type, String json) throws IOException {
    byte[] text = json.getBytes(StandardCharsets.UTF_8);
    byte[] bytes = new byte[text.length + 1];
    bytes[0] = (byte) type;
    System.arraycopy(text, 0, bytes, 1, text.length);
    stateMachine.apply(stateMachine.snapshot().index() + 1, MessageCodec.decodeEntry(bytes));
  }

  private void setStandby(long index, String value) {
    ConfigurationOverride configurationOverride =
        new ConfigurationOverride(
            ConfigurationOverride.Kind.NODE_ATTRIBUTE, "pcmk1", "standby", value);
    stateMachine.apply(
        index, new LogEntry.OverrideChange(List.of(configurationOverride), "ann", 5000));
  }

  private String standby() {
    return stateMachine.state().configuration().nodes().get(0).attributes().stream()
        .map(set -> set.values().getOrDefault("standby", ""))
        .findFirst()
        .orElse("");
  }

  @Test
  void eventsNameTheAuthor() {
    configure(3, 0);
    setStandby(4, "on");
    setStandby(5, null);
    stateMachine.apply(6, new LogEntry.RulesChange(-1, Map.of("a.drl", "x"), "bob", 7000));
    stateMachine.apply(7, new LogEntry.RulesChange(-1, Map.of(), "bob", 8000));
    configure(8, 0);
    assertEquals(
        List.of(
            new ClusterEvent(
                3,
                0,
                "ann: applied the configuration `a.yaml`",
                false,
                Change.CONFIGURATION,
                null,
                "ann"),
            new ClusterEvent(
                4, 5000, "ann: `standby` of pcmk1 is `on`", false, Change.OVERRIDE, null, "ann"),
            new ClusterEvent(
                5,
                5000,
                "ann: `standby` of pcmk1 is no longer overridden",
                false,
                Change.OVERRIDE,
                null,
                "ann"),
            new ClusterEvent(
                6,
                7000,
                "bob: applied custom rules, revision "
                    + PolicyRevision.fingerprintOf(Map.of("a.drl", "x")),
                false,
                Change.CONFIGURATION,
                null,
                "bob"),
            new ClusterEvent(
                7,
                8000,
                "bob: applied the built-in rules",
                false,
                Change.CONFIGURATION,
                null,
                "bob")),
        stateMachine.snapshot().events());
    assertEquals(
        new LastChange("bob", 8000), stateMachine.snapshot().lastChange(), "the last was refused");
  }

  @Test
  void rejectsRulesWithOutdatedIndex() {
    assertTrue(
        stateMachine
            .apply(2, new LogEntry.RulesChange(0, Map.of("a.drl", "x"), "ann", 0))
            .applied());
    assertFalse(stateMachine.apply(3, new LogEntry.RulesChange(0, Map.of(), "bob", 0)).applied());
    assertEquals(Map.of("a.drl", "x"), stateMachine.snapshot().rules());
  }

  @Test
  void defaultsOfAFileEndUnderALeaderOfTheLastRelease() {
    configure(1, 0);
    stateMachine.apply(2, new LogEntry.OverrideChange(List.of(), "Drover", 0, null, true));
    StatusPatch nothing =
        StatusPatch.between(stateMachine.snapshot().status(), stateMachine.snapshot().status());

    stateMachine.apply(3, new LogEntry.StatusChange(nothing, List.of(), 0));
    assertThat(stateMachine.state().configuration().fileDefaults()).isNotNull();

    stateMachine.apply(
        4,
        new LogEntry.StatusChange(nothing, List.of(), List.of(), 0, List.of(), null, null, null));
    assertThat(stateMachine.state().configuration().fileDefaults()).isNull();
  }

  @Test
  void keepsLatestFencingRecords() {
    StatusPatch nothing =
        StatusPatch.between(stateMachine.snapshot().status(), stateMachine.snapshot().status());
    for (int i = 1; i <= ClusterStateMachine.MAX_FENCING_RECORDS + 5; i++) {
      FencingRecord record = new FencingRecord("pcmk1", "off", true, "pcmk2", "by power", i);
      stateMachine.apply(
          i, new LogEntry.StatusChange(nothing, List.of(), List.of(record), i, List.of(), null));
    }
    List<FencingRecord> fencings = stateMachine.snapshot().fencingRecords();
    assertEquals(ClusterStateMachine.MAX_FENCING_RECORDS, fencings.size());
    assertEquals(6, fencings.get(0).finishedAt());
    ClusterStateMachine restored = new ClusterStateMachine(ClusterStateMachineTest::read);
    restored.restore(stateMachine.snapshot());
    assertEquals(fencings, restored.snapshot().fencingRecords());
  }

  @Test
  void keepsLatestEvents() {
    for (int i = 1; i <= EventRetention.MAX_EVENTS + EventRetention.MAX_EARLIER + 5; i++) {
      StatusPatch nothing =
          StatusPatch.between(stateMachine.snapshot().status(), stateMachine.snapshot().status());
      stateMachine.apply(i, new LogEntry.StatusChange(nothing, List.of("node-" + i), 1000L * i));
    }
    List<ClusterEvent> clusterEvent = stateMachine.snapshot().events();
    assertEquals(EventRetention.MAX_EVENTS + EventRetention.MAX_EARLIER, clusterEvent.size());
    assertEquals("node-6", clusterEvent.get(0).text());
  }

  @Test
  void failuresAndOverridesDoNotDisplaceTheAuthorOfTheConfiguration() {
    configure(3, 0);
    StatusPatch nothing =
        StatusPatch.between(stateMachine.snapshot().status(), stateMachine.snapshot().status());
    for (int i = 2; i < 10_002; i++) {
      stateMachine.apply(
          2L * i,
          new LogEntry.StatusChange(
              nothing, List.of(i == 2 ? "n2: lost" : "web failed (pid " + i + ")"), i));
      setStandby(2 * i + 1, "on");
    }
    List<ClusterEvent> events = stateMachine.snapshot().events();
    assertEquals("ann: applied the configuration `a.yaml`", events.get(0).text());
    assertEquals("n2: lost", events.get(1).text());
    assertThat(events)
        .extracting(ClusterEvent::repetition)
        .contains(new ClusterEvent.Repetition("web failed (pid 0)", 9499, 3));
    assertEquals(3 + EventRetention.MAX_EARLIER + EventRetention.MAX_EVENTS, events.size());
  }

  @Test
  void patchesReproduceStatus() throws Exception {
    configure(1, 0);
    List<ClusterState> states = new ArrayList<>();
    ControllerFixture fixture =
        new ControllerFixture(stateMachine.state(), new LeaderToken(1, 1, 0)) {
          @Override
          public void replicate(ClusterState state, List<EventLine> lines) {
            super.replicate(state, lines);
            states.add(state);
          }
        };
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment fence = fixture.pendingFencings.values().iterator().next();
    fixture.controller.fencingFinished(fence, true, "by a device", ControllerFixture.NOW);
    fixture.finishOperations();
    assertTrue(states.size() > 20);
    long index = 1;
    for (ClusterState state : states) {
      StatusPatch patch = StatusPatch.between(stateMachine.snapshot().status(), state.status());
      stateMachine.apply(++index, new LogEntry.StatusChange(patch, List.of(), 0));
      assertEquals(state.status(), stateMachine.snapshot().status());
    }
  }
}
