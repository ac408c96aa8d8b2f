package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.transition.FencingRetry;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests when failed fencing is retried. */
class FencingRetryTest {
  private static final String GIVEN_UP_EVENT =
      "pcmk1: fencing failed 10 times in a row (retried every 60 s from now on)";

  private static ControllerFixture clusterWithoutPcmk1() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    fixture.events.clear();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    return fixture;
  }

  /** Lets the pending fencing fail, ends the delay, and returns how long it was. */
  private static Duration failFencing(ControllerFixture fixture) {
    FencingAssignment fencing = onlyPendingFencing(fixture);
    fixture.pendingFencings.clear();
    fixture.controller.fencingFinished(fencing, false, "no answer", ControllerFixture.NOW);
    fixture.controller.replan(ControllerFixture.NOW);
    assertEquals(Map.of(), fixture.pendingFencings, "no event ends the retry delay");
    Duration pause = fixture.controller.fencingRetryDelay(fencing);
    fixture.controller.retryFencing(fencing, ControllerFixture.NOW);
    return pause;
  }

  @Test
  void timerOfAnEarlierAttemptDoesNotEndTheDelay() throws Exception {
    ControllerFixture fixture = clusterWithoutPcmk1();
    FencingAssignment first = onlyPendingFencing(fixture);
    failFencing(fixture);
    FencingAssignment second = onlyPendingFencing(fixture);
    fixture.pendingFencings.clear();
    fixture.controller.fencingFinished(second, false, "no answer", ControllerFixture.NOW);

    fixture.controller.retryFencing(first, ControllerFixture.NOW);
    assertEquals(Map.of(), fixture.pendingFencings);

    fixture.controller.retryFencing(second, ControllerFixture.NOW);
    assertEquals(2, onlyPendingFencing(fixture).previousFailures());
  }

  private static FencingAssignment onlyPendingFencing(ControllerFixture fixture) {
    assertEquals(1, fixture.pendingFencings.size());
    return fixture.pendingFencings.values().iterator().next();
  }

  private static List<Duration> seconds(long... each) {
    return LongStream.of(each).mapToObj(Duration::ofSeconds).toList();
  }

  @Test
  void delaysGrowUpToOneMinute() throws Exception {
    ControllerFixture fixture = clusterWithoutPcmk1();
    List<Duration> pauses = Stream.generate(() -> failFencing(fixture)).limit(12).toList();
    assertEquals(seconds(1, 2, 4, 8, 10, 10, 10, 10, 10, 60, 60, 60), pauses);
    assertEquals(
        1,
        fixture.events.stream().filter(GIVEN_UP_EVENT::equals).count(),
        fixture.events::toString);
    assertFalse(
        fixture.events.contains("VIP1 on pcmk2: start requested"), fixture.events::toString);
    fixture.controller.fencingFinished(
        onlyPendingFencing(fixture), true, "by fence-pcmk1", ControllerFixture.NOW);
    fixture.finishOperations();
    assertTrue(fixture.events.contains("VIP1 on pcmk2: start requested"), fixture.events::toString);
    assertEquals(0, recordedFailures(fixture));
  }

  @Test
  void newLeaderContinuesCountingFailures() throws Exception {
    ControllerFixture fixture = clusterWithoutPcmk1();
    for (int i = 0; i < 9; i++) {
      failFencing(fixture);
    }
    ControllerFixture successor =
        new ControllerFixture(fixture.replicatedState, new LeaderToken(1, 2, 0));
    successor.controller.start(ControllerFixture.NOW);
    assertEquals(Duration.ofMinutes(1), failFencing(successor));
    assertTrue(successor.events.contains(GIVEN_UP_EVENT), successor.events::toString);
  }

  @Test
  void changedConfigurationEndsRetryDelay() throws Exception {
    ControllerFixture fixture = clusterWithoutPcmk1();
    FencingAssignment fencing = onlyPendingFencing(fixture);
    fixture.pendingFencings.clear();
    fixture.controller.fencingFinished(fencing, false, "no answer", ControllerFixture.NOW);
    fixture.controller.configurationChanged(
        fixture.replicatedState.configuration(), ControllerFixture.NOW);
    assertEquals(1, onlyPendingFencing(fixture).previousFailures());
  }

  @Test
  void returnedNodeIsFencedWithoutDelayWhenLostAgain() throws Exception {
    ControllerFixture fixture = clusterWithoutPcmk1();
    failFencing(fixture);
    FencingAssignment fencing = onlyPendingFencing(fixture);
    fixture.startNodes("pcmk1");
    assertEquals(List.of(fencing), fixture.cancelledFencings);
    fixture.controller.fencingFinished(
        fencing, false, "not needed any more", ControllerFixture.NOW);
    assertEquals(0, recordedFailures(fixture));
    fixture.pendingFencings.clear();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    assertEquals(0, onlyPendingFencing(fixture).previousFailures());
  }

  @Test
  void nodeThatNeverReportedGetsNoRecord() throws Exception {
    ClusterState known =
        ClusterFiles.read(
            Path.of("src/test/simulation/validators/unprotected/validator-pair.yaml"));
    ReportedClusterStatus empty = new ReportedClusterStatus(true, null, null, List.of(), List.of());
    ControllerFixture fixture =
        new ControllerFixture(
            new ClusterState(known.configuration(), empty), new LeaderToken(1, 1, 0));
    fixture.startNodes("pcmk2");
    List<Duration> pauses = Stream.generate(() -> failFencing(fixture)).limit(10).toList();
    assertEquals(Duration.ofMinutes(1), pauses.get(9));
    assertTrue(fixture.events.contains(GIVEN_UP_EVENT), fixture.events::toString);
    assertEquals(null, NodeStateUpdates.findNode(fixture.replicatedState, "pcmk1"));
  }

  private static int recordedFailures(ControllerFixture fixture) {
    return FencingRetry.failures(fixture.controller.state(), "pcmk1", "off");
  }
}
