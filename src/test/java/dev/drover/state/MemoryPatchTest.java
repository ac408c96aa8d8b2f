package dev.drover.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.RememberedAttributes.Value;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.MessageCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the cluster's memory is replicated. */
class MemoryPatchTest {
  private static final Fencing FENCING = new Fencing(5, "lost", "by pdu");
  private static final ReportedClusterStatus EMPTY = ClusterStateSnapshot.empty().status();
  private static final ReportedClusterStatus BEFORE =
      EMPTY.withMemory(
          ClusterMemory.EMPTY.withFencing("removed", FENCING).withFencing("a", FENCING));
  private static final ReportedClusterStatus AFTER =
      EMPTY.withMemory(
          ClusterMemory.of(
                  Map.of("a", FENCING, "b", FENCING, "c", FENCING),
                  Map.of(
                      "web",
                      new Location(Role.STARTED, "a", 1, null, List.of())
                          .movedTo("b", MoveCause.STANDBY, 2)),
                  Map.of("a", Map.of("height", Value.of("7", 3, 4))))
              .withSkippedWait("web", 9)
              .withReboot("b", 900_000)
              .at(6));

  private final ClusterStateMachine member =
      new ClusterStateMachine((name, text) -> {
        throw new AssertionError();
      });

  private void apply(StatusPatch patch) throws IOException {
    member.apply(
        1,
        MessageCodec.decodeEntry(
            MessageCodec.encode(new LogEntry.StatusChange(patch, List.of(), 0))));
  }

  @Test
  void splitEntriesAndSnapshotsKeepTheMemory() throws IOException {
    apply(StatusPatch.between(EMPTY, BEFORE));
    List<StatusPatch> halves = StatusPatch.between(BEFORE, AFTER).split();
    assertThat(halves).hasSize(2);
    for (StatusPatch half : halves) {
      apply(half);
    }

    assertThat(MessageCodec.decodeSnapshot(MessageCodec.encode(member.snapshot())).status())
        .isEqualTo(AFTER);
  }

  @Test
  void locationOfAnOlderLeaderHasNoReasons() throws IOException {
    String stored =
        """
        {"role":"STARTED","node":"b","since":2,"departure":null,
         "moves":[{"time":2,"source":"a","target":"b","cause":"STANDBY"}]}\
        """;
    assertThat(MessageCodec.decodeRecorded(stored.getBytes(StandardCharsets.UTF_8), Location.class))
        .isEqualTo(AFTER.memory().locations().get("web"));
  }

  @Test
  void wholeMemoryCorrectsAMemberThatMissedChanges() throws IOException {
    apply(StatusPatch.between(EMPTY, BEFORE));
    apply(StatusPatch.between(AFTER, AFTER).withWholeMemory(AFTER.memory()));

    assertThat(member.state().status()).isEqualTo(AFTER);
  }

  @Test
  void entryOfAnOlderLeaderErasesTheMemory() throws IOException {
    apply(StatusPatch.between(EMPTY, AFTER));
    String entry =
        "\3{\"patch\":{\"quorate\":true,\"nodes\":[],\"tickets\":[]},\"news\":[],\"fencings\":[],\"at\":0}";
    member.apply(2, MessageCodec.decodeEntry(entry.getBytes(StandardCharsets.UTF_8)));

    assertThat(member.state().status()).isEqualTo(EMPTY);
  }
}
