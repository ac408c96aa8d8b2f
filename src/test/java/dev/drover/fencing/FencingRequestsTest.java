package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.devices.FenceAgentAction;
import dev.drover.fencing.FencingHistory.FencingHistoryEntry;
import dev.drover.fencing.FencingHistory.FencingHistoryEntry.State;
import dev.drover.fencing.FencingResult.Certainty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests simultaneous requests, the history and manual confirmation. */
class FencingRequestsTest {
  private final FencingTestSetup setup = new FencingTestSetup();

  @Test
  void identicalRequestsShareOneResult() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.successAfter(10));
    FencingExecutor fencingExecutor = setup.createExecutor();
    CompletableFuture<FencingResult> firstResult =
        fencingExecutor.fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT));
    setup.timer.advance(Duration.ofSeconds(4));
    CompletableFuture<FencingResult> secondResult =
        fencingExecutor.fence(
            new FencingRequest(
                "N1",
                FenceAgentAction.REBOOT,
                "admin",
                Duration.ZERO,
                Duration.ZERO,
                FencingTestSetup.TIMEOUT,
                null,
                Set.of()));
    setup.timer.advanceOneHour();
    assertEquals(firstResult.join(), secondResult.join());
    assertEquals(List.of("0 fence_a reboot n1"), setup.fenceAgents.calls());
    CompletableFuture<FencingResult> laterResult =
        fencingExecutor.fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT));
    setup.timer.advanceOneHour();
    assertEquals(Certainty.SUCCEEDED, laterResult.join().certainty());
    assertEquals(2, setup.fenceAgents.calls().size());
  }

  @Test
  void requestThatIsOutdatedAfterWaitingCallsNoDevice() {
    setup.addPowerSwitch("a", "pcmk_delay_base", "10s").addPowerSwitch("b");
    Duration pause = setup.timer.now().plusSeconds(5);

    CompletableFuture<FencingResult> result =
        setup
            .createExecutor()
            .fence(
                FencingTestSetup.createRequest(FenceAgentAction.OFF),
                () -> setup.timer.now().compareTo(pause) > 0);
    setup.timer.advanceOneHour();

    assertEquals(Certainty.FAILED, result.join().certainty());
    assertEquals(FencingExecutor.OUTDATED, result.join().reason());
    assertEquals(List.of(), setup.fenceAgents.calls());
  }

  @Test
  void requestThatBecomesOutdatedIsNotRepeatedOnAnyDevice() {
    setup.addPowerSwitch("a");
    setup.addPowerSwitch("b");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.FAILURE);
    setup.fenceAgents.setAnswers("fence_b reboot", FakeFenceAgents.successAfter(10));

    CompletableFuture<FencingResult> result =
        setup
            .createExecutor()
            .fence(
                FencingTestSetup.createRequest(FenceAgentAction.REBOOT),
                () -> !setup.fenceAgents.calls().isEmpty());
    setup.timer.advanceOneHour();

    assertEquals(FencingExecutor.OUTDATED, result.join().reason());
    assertEquals(1, setup.fenceAgents.calls().size());
  }

  @Test
  void furtherDeviceWaitsAfterAStallAndCanBeCancelledMeanwhile() {
    setup.addPowerSwitch("a");
    setup.addPowerSwitch("b");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.FAILURE);
    setup.fenceAgents.setAnswers("fence_b reboot", FakeFenceAgents.successAfter(10));
    FencingExecutor executor = setup.createExecutor();
    FencingRequest request = FencingTestSetup.createRequest(FenceAgentAction.REBOOT);
    CompletableFuture<FencingResult> result =
        executor.fence(
            request,
            new CallPermit() {
              @Override
              public boolean isOutdated() {
                return false;
              }

              @Override
              public Duration timeToCatchUp() {
                return Duration.ofMinutes(10);
              }
            });
    setup.timer.advance(Duration.ofMinutes(5));

    executor.cancelBeforeStart(request.node(), "it is reachable again");
    setup.timer.advanceOneHour();

    assertEquals(Certainty.FAILED, result.join().certainty());
  }

  @Test
  void cancelledResultDoesNotAffectOtherCallers() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.successAfter(10));
    FencingExecutor fencingExecutor = setup.createExecutor();
    CompletableFuture<FencingResult> firstResult =
        fencingExecutor.fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT));
    CompletableFuture<FencingResult> secondResult =
        fencingExecutor.fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT));
    firstResult.cancel(true);
    setup.timer.advanceOneHour();
    assertEquals(Certainty.SUCCEEDED, secondResult.join().certainty());
  }

  @Test
  void recordsPendingAndFinishedRequests() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a off", FakeFenceAgents.successAfter(10));
    setup.fenceAgents.setAnswers("fence_a on", FakeFenceAgents.FAILURE);
    FencingExecutor fencingExecutor = setup.createExecutor();
    setup.timer.advance(Duration.ofSeconds(3));
    CompletableFuture<FencingResult> offResult =
        fencingExecutor.fence(FencingTestSetup.createRequest(FenceAgentAction.OFF));
    FencingHistoryEntry pending = setup.history.entries().get(0);
    assertEquals(State.PENDING, pending.state());
    setup.timer.advanceOneHour();
    assertEquals(Certainty.SUCCEEDED, offResult.join().certainty());
    assertEquals(
        List.of(
            new FencingHistoryEntry(
                1,
                "n1",
                FenceAgentAction.OFF,
                "scheduler",
                State.SUCCEEDED,
                List.of("a"),
                Instant.EPOCH.plusSeconds(3),
                "")),
        setup.history.entries());
    setup.runRequest(FenceAgentAction.ON);
    FencingHistoryEntry failed = setup.history.entries().get(0);
    assertEquals(State.FAILED, failed.state());
    assertEquals("`a`: on failed after 1000 ms: no power switch there", failed.reason());
  }

  @Test
  void removesOldestHistoryEntry() {
    setup.addPowerSwitch("a");
    for (int i = 0; i < 5; i++) {
      setup.runRequest(FenceAgentAction.OFF);
    }
    assertEquals(
        List.of(5L, 4L, 3L),
        setup.history.entries().stream().map(FencingHistoryEntry::id).toList());
  }

  @Test
  void manualConfirmationEndsRequestAndSkipsRemainingDevices() {
    setup.addPowerSwitch("a").addPowerSwitch("b").addLevel(1, "a").addLevel(2, "b");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.NEVER_ENDS);
    FencingExecutor fencingExecutor = setup.createExecutor();
    CompletableFuture<FencingResult> result =
        fencingExecutor.fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT));
    setup.timer.advance(Duration.ofSeconds(5));
    assertFalse(result.isDone());
    FencingHistoryEntry entry = fencingExecutor.confirm("n1", "alice");
    assertEquals(State.CONFIRMED, entry.state());
    assertEquals("alice", entry.requestedBy());
    assertEquals(Certainty.CONFIRMED, result.join().certainty());
    assertEquals("confirmed by `alice`", result.join().reason());
    assertEquals(Duration.ofSeconds(5), result.join().duration());
    setup.timer.advanceOneHour();
    assertEquals(List.of("0 fence_a reboot n1"), setup.fenceAgents.calls());
    assertEquals(
        List.of(State.CONFIRMED, State.CONFIRMED),
        setup.history.entries().stream().map(FencingHistoryEntry::state).toList());
  }

  @Test
  void requestsMetadataWhenConfigured() {
    setup.addPowerSwitch("a");
    FencingExecutor fencingExecutor = setup.createExecutor();
    setup.fenceAgents.removeAgent("fence_a");
    assertEquals(
        Certainty.SUCCEEDED,
        fencingExecutor
            .fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT))
            .join()
            .certainty());
  }

  @Test
  void rejectsTooManyRequests() {
    setup.addPowerSwitch("a", "pcmk_host_check", "none", "pcmk_action_limit", "-1");
    setup.fenceAgents.setAnswers("fence_a off", FakeFenceAgents.NEVER_ENDS);
    FencingExecutor fencingExecutor = setup.createExecutor();
    for (int i = 0; i < FencingExecutor.MAX_REQUESTS; i++) {
      CompletableFuture<FencingResult> firstResult = fencingExecutor.fence(requestFor("node" + i));
      assertFalse(firstResult.isDone());
    }
    assertEquals(
        "200 requests are already running",
        fencingExecutor.fence(requestFor("more")).join().reason());
    assertEquals(FencingExecutor.MAX_REQUESTS, setup.fenceAgents.calls().size());
  }

  @Test
  void rejectsActionThatDoesNotFence() {
    assertEquals(
        "found the action `status`, expected `off`, `reboot` or `on`",
        assertThrows(
                IllegalArgumentException.class,
                () -> FencingTestSetup.createRequest(FenceAgentAction.STATUS))
            .getMessage());
  }

  private static FencingRequest requestFor(String name) {
    return new FencingRequest(
        name,
        FenceAgentAction.OFF,
        "scheduler",
        Duration.ZERO,
        Duration.ZERO,
        FencingTestSetup.TIMEOUT,
        null,
        Set.of());
  }
}
