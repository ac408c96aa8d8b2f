package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.fencing.FencingHistory.FencingHistoryEntry;
import dev.drover.fencing.FencingResult.Certainty;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests fencing without levels. */
class FencingExecutorTest {
  private final FencingTestSetup setup = new FencingTestSetup();

  @Test
  void reportsIsolationIfDevicesDoNotCutPower() {
    setup.addPowerSwitch("a").addDevice("b").addLevel(1, "a", "b");
    setup.fenceAgents.addAgent("fence_b", "port", "on", "off");
    assertEquals(Certainty.ISOLATED, setup.runRequest(FenceAgentAction.OFF).certainty());
    FencingTestSetup second = new FencingTestSetup();
    second
        .addPowerSwitch("a", "pcmk_reboot_action", "off")
        .addDevice("b")
        .addLevel(1, "b")
        .addLevel(2, "a");
    second
        .fenceAgents
        .addAgent("fence_b", "port", "on", "off")
        .setAnswers("fence_b off", FakeFenceAgents.FAILURE);
    assertEquals(Certainty.SUCCEEDED, second.runRequest(FenceAgentAction.REBOOT).certainty());
    FencingTestSetup third = new FencingTestSetup();
    third.addDevice("k").fenceAgents.addAgent("fence_k", "port", "off");
    assertEquals(
        Certainty.ISOLATED,
        third.runRequest(FenceAgentAction.REBOOT).certainty(),
        third.fenceAgents::toString);
  }

  @Test
  void usesFirstDeviceThatCanFenceNode() {
    setup.addPowerSwitch("a", "pcmk_host_list", "n2").addPowerSwitch("b").addPowerSwitch("c");
    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(Certainty.SUCCEEDED, result.certainty());
    assertEquals(List.of("b"), result.devices());
    assertEquals(List.of("0 fence_b reboot n1"), setup.fenceAgents.calls());
    assertEquals(
        "`a`: reboot skipped: `n1` is not in its pcmk_host_list or pcmk_host_map",
        result.attempts().get(0).toString());
  }

  @Test
  void triesNextDeviceAfterFailure() {
    setup.addPowerSwitch("a").addPowerSwitch("b");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.FAILURE);
    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(List.of("b"), result.devices());
    assertEquals(
        List.of("0 fence_a reboot n1", "1 fence_a reboot n1", "1 fence_b reboot n1"),
        setup.fenceAgents.calls());
    assertEquals(Duration.ofSeconds(1), result.duration());
  }

  @Test
  void reportsFailureOfEachDevice() {
    setup.addPowerSwitch("a").addPowerSwitch("b", "pcmk_reboot_retries", "1").addDevice("c");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.NEVER_ENDS);
    setup.fenceAgents.setAnswers("fence_b reboot", FakeFenceAgents.FAILURE);
    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(Certainty.FAILED, result.certainty());
    assertEquals(List.of(), result.devices());
    assertEquals(
        "`a`: reboot failed after 60000 ms: killed;"
            + " `b`: reboot failed after 0 ms: no power switch there;"
            + " `c`: reboot skipped: `fence_c` is not installed",
        result.reason());
    assertEquals(Duration.ofSeconds(60), result.duration());
  }

  @Test
  void failsWithoutDevices() {
    assertEquals(
        "no fencing device is configured", setup.runRequest(FenceAgentAction.OFF).reason());
  }

  @Test
  void hasDeviceUnlessAllDevicesExcludeNode() {
    assertFalse(hasDeviceForNode(), "no device is configured");
    setup.addPowerSwitch("a", "pcmk_host_list", "n2");
    assertFalse(hasDeviceForNode());
    setup.addDevice("c");
    assertTrue(
        hasDeviceForNode(),
        "the agent is not installed, so the device may be able to fence the node");
  }

  private boolean hasDeviceForNode() {
    CompletableFuture<Boolean> result =
        setup.createExecutor().hasDeviceFor("n1", Set.of(), FencingTestSetup.TIMEOUT);
    setup.timer.advanceOneHour();
    return result.join();
  }

  @Test
  void addsDelaysOfRequestAndFirstDevice() {
    setup.addPowerSwitch("a", "pcmk_delay_base", "n1:5s;n2:9s", "pcmk_reboot_retries", "1");
    setup.addPowerSwitch("b", "pcmk_delay_base", "20s");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.FAILURE);
    FencingRequest request =
        new FencingRequest(
            "n1",
            FenceAgentAction.REBOOT,
            "scheduler",
            Duration.ofSeconds(2),
            Duration.ZERO,
            FencingTestSetup.TIMEOUT,
            null,
            Set.of());
    CompletableFuture<FencingResult> result = setup.createExecutor().fence(request);
    setup.timer.advanceOneHour();
    assertEquals(List.of("7 fence_a reboot n1", "7 fence_b reboot n1"), setup.fenceAgents.calls());
    assertEquals(Duration.ofSeconds(7), result.join().duration());
  }

  private CompletableFuture<FencingResult> sendDelayedRequest(FencingExecutor fencingExecutor) {
    return fencingExecutor.fence(
        new FencingRequest(
            "n1",
            FenceAgentAction.REBOOT,
            "scheduler",
            Duration.ofSeconds(15),
            Duration.ZERO,
            FencingTestSetup.TIMEOUT,
            null,
            Set.of()));
  }

  @Test
  void cancelsRequestDuringItsDelay() {
    setup.addPowerSwitch("a");
    FencingExecutor fencingExecutor = setup.createExecutor();
    CompletableFuture<FencingResult> result = sendDelayedRequest(fencingExecutor);
    setup.timer.advance(Duration.ofSeconds(14));
    fencingExecutor.cancelBeforeStart("n2", "another one");
    assertFalse(result.isDone());
    fencingExecutor.cancelBeforeStart("N1", "the node is reachable again");
    assertEquals(Certainty.FAILED, result.join().certainty());
    assertEquals("the node is reachable again", result.join().reason());
    setup.timer.advanceOneHour();
    assertEquals(List.of(), setup.fenceAgents.calls());
    assertEquals(FencingHistoryEntry.State.FAILED, setup.history.entries().get(0).state());
    CompletableFuture<FencingResult> next = sendDelayedRequest(fencingExecutor);
    setup.timer.advanceOneHour();
    assertEquals(Certainty.SUCCEEDED, next.join().certainty(), "a new request is not cancelled");
  }

  @Test
  void awaitsDeviceThatWasAskedBeforeTheCancellation() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.successAfter(10));
    FencingExecutor fencingExecutor = setup.createExecutor();
    CompletableFuture<FencingResult> result = sendDelayedRequest(fencingExecutor);
    setup.timer.advance(Duration.ofSeconds(16));
    fencingExecutor.cancelBeforeStart("n1", "the node is reachable again");
    assertFalse(result.isDone(), "the effect of the device is unknown");
    setup.timer.advanceOneHour();
    assertEquals(List.of("a"), result.join().devices());
  }

  @Test
  void asksNoFurtherDeviceAfterTheCancellation() {
    setup.addPowerSwitch("a").addPowerSwitch("b");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.FAILURE);
    FencingExecutor fencingExecutor = setup.createExecutor();
    CompletableFuture<FencingResult> result = sendDelayedRequest(fencingExecutor);
    setup.timer.advance(Duration.ofSeconds(15));
    fencingExecutor.cancelBeforeStart("n1", "the node is reachable again");
    setup.timer.advanceOneHour();
    assertEquals(Certainty.FAILED, result.join().certainty());
    assertEquals(List.of("15 fence_a reboot n1"), setup.fenceAgents.calls());
  }

  @Test
  void doesNotDelayOnAction() {
    setup.addPowerSwitch("a", "pcmk_delay_base", "5s");
    setup.runRequest(FenceAgentAction.ON);
    assertEquals(List.of("0 fence_a on n1"), setup.fenceAgents.calls());
  }

  @Test
  void unfencesWithAllDevicesThatRequireIt() {
    setup.addPowerSwitch("a").addDevice("b").addDevice("c").addDevice("d", "provides", "unfencing");
    setup.fenceAgents.addAgent("fence_b", "port", "on*", "off");
    setup
        .fenceAgents
        .addAgent("fence_c", "port", "on*", "off")
        .addAgent("fence_d", "port", "on", "off");
    assertEquals(List.of("b", "c", "d"), setup.runRequest(FenceAgentAction.ON).devices());
    setup.fenceAgents.setAnswers("fence_c on", FakeFenceAgents.FAILURE);
    assertEquals(Certainty.FAILED, setup.runRequest(FenceAgentAction.ON).certainty());
  }

  @Test
  void leavesNodeOffIfDeviceCannotReboot() {
    setup.addDevice("a");
    setup.fenceAgents.addAgent("fence_a", "port", "on", "off");
    assertEquals(Certainty.ISOLATED, setup.runRequest(FenceAgentAction.REBOOT).certainty());
    assertEquals(List.of("0 fence_a off n1"), setup.fenceAgents.calls());
  }

  @Test
  void sendsConfiguredActionName() {
    setup.addDevice("a", "pcmk_reboot_action", "cycle", "pcmk_host_map", "n1:7");
    setup.fenceAgents.addAgent("fence_a", "port", "on", "off");
    setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(List.of("0 fence_a cycle 7"), setup.fenceAgents.calls());
  }

  @Test
  void cancelsRequestThatWaitsForABusyDevice() {
    setup.addPowerSwitch("a", "pcmk_host_list", "n1 n2");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.successAfter(10));
    FencingExecutor fencingExecutor = setup.createExecutor();
    var unusedFirst =
        fencingExecutor.fence(
            new FencingRequest(
                "n2",
                FenceAgentAction.REBOOT,
                "scheduler",
                Duration.ZERO,
                Duration.ZERO,
                FencingTestSetup.TIMEOUT,
                null,
                Set.of()));
    CompletableFuture<FencingResult> waiting =
        fencingExecutor.fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT));
    setup.timer.advance(Duration.ofSeconds(5));

    fencingExecutor.cancelBeforeStart("n1", "the node is reachable again");
    setup.timer.advanceOneHour();

    assertEquals(List.of("0 fence_a reboot n2"), setup.fenceAgents.calls());
    assertEquals(Certainty.FAILED, waiting.join().certainty());
  }
}
