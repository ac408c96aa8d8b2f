package dev.drover.controller.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.ControllerFixture;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.signer.NodeClock;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.StatusDraft;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the end of a signer on node1 while clocks are wrong. Times are true seconds, and the margin
 * is 5 s.
 */
class SignerEndTest {
  /** How many seconds each clock is ahead of the true time. */
  private final Map<String, Integer> errors = new HashMap<>(Map.of("node1", 0, "node2", 0));

  private final Map<String, Integer> daemonStarts = new HashMap<>(Map.of("node1", 0, "node2", 0));
  private String leader = "node1";
  private List<String> measured = List.of("node1", "node2");
  private int quietSeconds;
  private ClusterState state;
  private SignerRecord record;

  @BeforeEach
  void startSigner() throws Exception {
    ControllerFixture fixture = new ControllerFixture("scenarios/handover/cluster.yaml");
    fixture.startNodes("node1", "node2");
    fixture.finishOperations();
    fixture.now = ControllerFixture.NOW.plusSeconds(6);
    fixture.controller.changeStatus(
        status -> status.node("node1").attributes().put("block-time", "" + millis(6)),
        "",
        fixture.now);
    fixture.finishOperations();
    state = fixture.replicatedState;
    record = state.status().memory().signerRecords().get("peer");
    assertThat(record.hasSignedLast("node1")).isTrue();
    record = record.withTimes(record.chainTimes().withSightings(Map.of()));
    report(10, "node1", 9);
  }

  private static long millis(int second) {
    return ControllerFixture.NOW.plusSeconds(second).toEpochMilli();
  }

  private void update(int second) {
    int error = errors.get(leader);
    Map<String, NodeClock> clocks = new HashMap<>();
    for (String node : measured) {
      int start = daemonStarts.get(node);
      clocks.put(
          node,
          new NodeClock((errors.get(node) - error) * 1000L, node + start, millis(start + error)));
    }
    ClockReadings readings =
        new ClockReadings(
            millis(second + error),
            leader,
            clocks,
            List.of("node1", "node2"),
            quietSeconds * 1000L);
    record =
        SignerRecords.update(
            record, SignerConfig.in(state.configuration()).get(0), state, readings);
  }

  private void report(int second, String node, int block) {
    StatusDraft status = new StatusDraft(state);
    status.node(node).attributes().put("block-time", "" + millis(block));
    state = status.toState();
    update(second);
  }

  /** Lets node2 lead, and confirm that node1 is gone. Returns the end in seconds. */
  private long takeOver(int second) {
    leader = "node2";
    measured = List.of("node2");
    StatusDraft status = new StatusDraft(state);
    status.removeNode("node1");
    state = status.toState();
    update(second);
    return (record.endBesides("node2") - millis(0)) / 1000;
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 100",
    "0, -60, 100",
    "-60, 0, 100",
    "0, 3600, 3700",
    "3600, 0, 3700",
    // Only the block tells the time, and it was a second old when it was reported.
    "-60, -60, 99",
    "-3600, -30, 99"
  })
  void endIsTheLatestOfBothClocksAndTheBlocks(int former, int successor, long expected) {
    errors.putAll(Map.of("node1", former, "node2", successor));
    update(20);

    assertThat(takeOver(100)).isEqualTo(expected);
  }

  @Test
  void jumpOfTheSuccessorsClockAfterItsMeasurementChangesNoElapsedTime() {
    errors.put("node1", -60);
    update(20);
    errors.put("node2", -3600);

    assertThat(takeOver(100)).isEqualTo(99);
  }

  @Test
  void clockThatWasCorrectedLeavesNoTrace() {
    errors.putAll(Map.of("node1", -3600, "node2", 3600));
    report(20, "node1", 19);
    errors.putAll(Map.of("node1", 0, "node2", 0));
    update(30);

    assertThat(takeOver(100)).isEqualTo(100);
  }

  @ParameterizedTest
  @CsvSource({"-60, 99", "-3600, 49"})
  void restartedSuccessorCountsOnItsWallClockButAtLeastWhatItHasSeen(int error, long expected) {
    errors.putAll(Map.of("node1", -60, "node2", -60));
    update(20);
    daemonStarts.put("node2", 60);
    errors.put("node2", error);
    quietSeconds = 40;

    assertThat(takeOver(100)).isEqualTo(expected);
  }

  @Test
  void blocksOfASignerThatHasBegunToLagDoNotHideTheTime() {
    errors.putAll(Map.of("node1", -600, "node2", -600));
    for (int second = 20; second < 700; second += 5) {
      report(second, "node1", second < 550 ? second - 1 : 549 + (second - 550) / 5);
    }

    assertThat(record.chainTimes().allSightings()).hasSizeLessThan(5);
    assertThat(takeOver(700)).isEqualTo(699);
  }

  @Test
  void blocksOfASilentSignerAreKeptUntilItsEnd() {
    errors.putAll(Map.of("node1", -600, "node2", -600));
    StatusDraft status = new StatusDraft(state);
    status.node("node1").attributes().remove("block-time");
    state = status.toState();
    report(2000, "node2", 1000);

    assertThat(takeOver(2010)).isEqualTo(2009);
  }

  @ParameterizedTest
  @CsvSource({"300, 5290", "700, 710"})
  void replacedBlockFromTheFutureCountsForTenMinutes(int second, long expected) {
    report(20, "node2", 5000);
    report(second, "node2", second);

    assertThat(takeOver(second + 10)).isEqualTo(expected);
  }

  @Test
  void endIsWorkedOutOnlyOnce() {
    takeOver(100);
    errors.put("node2", 3600);
    report(110, "node2", 108);

    assertThat(record.endBesides("node2")).isEqualTo(millis(100));
    assertThat(record.permits("node2", 5000)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"108, true", "116, false"})
  void blockMayBeAheadOfTheLeaderAsFarAsTheFormerSignersClockIs(int block, boolean endsWait) {
    errors.put("node2", -60);
    update(20);
    takeOver(100);

    report(110, "node2", block);
    update(500);

    assertThat(record.permits("node2", 5000)).isEqualTo(endsWait);
  }

  @ParameterizedTest
  @ValueSource(ints = {-60, -3600})
  void successorOfTheLastReleaseAddsTheTimeThatItHasSeenPass(int error) throws Exception {
    record = asStoredByLastRelease(record);
    errors.put("node2", error);
    quietSeconds = 20;

    assertThat(takeOver(26)).isEqualTo(26);
  }

  @Test
  void endThatTheLastReleaseHasStoredIsWorkedOutAgain() throws Exception {
    takeOver(100);
    record = asStoredByLastRelease(record);

    update(200);
    update(300);

    assertThat(record.endBesides("node2")).isEqualTo(millis(200));
  }

  @Test
  void runningSignerOfTheLastReleaseHasStillSignedLast() throws Exception {
    record = asStoredByLastRelease(record);

    update(200);

    assertThat(record.hasSignedLast("node1")).isTrue();
  }

  private static SignerRecord asStoredByLastRelease(SignerRecord present) throws Exception {
    String json =
        new String(MessageCodec.toJson(present), StandardCharsets.UTF_8)
            .replaceFirst(",\"times\":.*", "}");
    SignerRecord read =
        MessageCodec.fromJson(json.getBytes(StandardCharsets.UTF_8), SignerRecord.class);
    assertThat(read.times()).isNull();
    return read;
  }
}
