package dev.drover.fencing.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.FakeFenceAgents;
import dev.drover.fencing.FencingTestSetup;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.device.DeviceRunner.DeviceQueues;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the queue, the retries and the timeouts of a device. */
class DeviceRunnerTest {
  private final FencingTestSetup setup = new FencingTestSetup();

  @Test
  void runsOneActionAtATimeInOrder() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a off", FakeFenceAgents.successAfter(10));
    FencingDevice device = FencingTestSetup.createDevice("a");
    runAction(device, FenceAgentAction.OFF);
    runAction(device, FenceAgentAction.ON);
    runAction(device, FenceAgentAction.OFF);
    setup.timer.advanceOneHour();
    assertEquals(
        List.of("0 fence_a off n1", "10 fence_a on n1", "10 fence_a off n1"),
        setup.fenceAgents.calls());
  }

  @Test
  void runsConfiguredNumberOfActionsAtATime() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a off", FakeFenceAgents.successAfter(10));
    FencingDevice device = FencingTestSetup.createDevice("a", "pcmk_action_limit", "2");
    runAction(device, FenceAgentAction.OFF);
    runAction(device, FenceAgentAction.OFF);
    runAction(device, FenceAgentAction.OFF);
    setup.timer.advanceOneHour();
    assertEquals(
        List.of("0 fence_a off n1", "0 fence_a off n1", "10 fence_a off n1"),
        setup.fenceAgents.calls());
  }

  @Test
  void rejectsActionThatWaitsTooLong() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a off", FakeFenceAgents.successAfter(50));
    FencingDevice device = FencingTestSetup.createDevice("a", "pcmk_on_timeout", "20s");
    runAction(device, FenceAgentAction.OFF);
    CompletableFuture<FenceAgentResult> lateResult = runAction(device, FenceAgentAction.ON);
    setup.timer.advance(Duration.ofSeconds(20));
    assertEquals(
        "the device was busy with other actions until the timeout", lateResult.join().reason());
    setup.timer.advanceOneHour();
    assertEquals(List.of("0 fence_a off n1"), setup.fenceAgents.calls());
  }

  @Test
  void rejectsTooManyWaitingActions() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a off", FakeFenceAgents.NEVER_ENDS);
    FencingDevice device = FencingTestSetup.createDevice("a");
    for (int i = 0; i <= DeviceQueues.MAX_WAITING; i++) {
      runAction(device, FenceAgentAction.OFF);
    }
    assertEquals(EndKind.NOT_STARTED, runAction(device, FenceAgentAction.OFF).join().endKind());
  }

  @Test
  void retriesFailedAction() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers(
        "fence_a off",
        FakeFenceAgents.FAILURE,
        FakeFenceAgents.FAILURE,
        FakeFenceAgents.outputOf(""));
    CompletableFuture<FenceAgentResult> result =
        runAction(
            FencingTestSetup.createDevice("a", "pcmk_off_retries", "3"), FenceAgentAction.OFF);
    setup.timer.advanceOneHour();
    assertEquals(true, result.join().hasSucceeded());
    assertEquals(
        List.of("0 fence_a off n1", "1 fence_a off n1", "2 fence_a off n1"),
        setup.fenceAgents.calls());
  }

  @Test
  void limitsAllAttemptsToTimeout() {
    setup.addPowerSwitch("a");
    FakeFenceAgents.Answer slow =
        new FakeFenceAgents.Answer(Duration.ofSeconds(7), EndKind.EXITED, 1, "too slow");
    setup.fenceAgents.setAnswers("fence_a off", slow);
    CompletableFuture<FenceAgentResult> result =
        runAction(
            FencingTestSetup.createDevice("a", "pcmk_off_retries", "9", "pcmk_off_timeout", "20s"),
            FenceAgentAction.OFF);
    setup.timer.advance(Duration.ofSeconds(20));
    assertEquals(EndKind.TIMED_OUT, result.join().endKind());
    assertEquals(
        List.of("0 fence_a off n1", "8 fence_a off n1", "16 fence_a off n1"),
        setup.fenceAgents.calls());
  }

  @Test
  void releasesDeviceAfterException() {
    setup.addPowerSwitch("a");
    FenceAgent broken =
        call -> {
          if (call.actionName().equals("off")) {
            throw new IllegalStateException("broken");
          }
          return setup.fenceAgents.run(call);
        };
    DeviceRunner runner =
        new DeviceRunner(
            broken, new FenceAgentMetadataCache(broken, setup.fenceAgents), setup.timer);
    FencingDevice device = FencingTestSetup.createDevice("a");
    assertEquals(
        "java.lang.IllegalStateException: broken",
        runner.run(device, FenceAgentAction.OFF, "n1", FencingTestSetup.TIMEOUT).join().reason());
    assertEquals(
        true,
        runner
            .run(device, FenceAgentAction.ON, "n1", FencingTestSetup.TIMEOUT)
            .join()
            .hasSucceeded());
  }

  @Test
  void retriesMetadataRequestAfterFailure() {
    FencingDevice device = FencingTestSetup.createDevice("a");
    assertEquals(
        "`fence_a` is not installed", runAction(device, FenceAgentAction.OFF).join().reason());
    setup.addPowerSwitch("a");
    assertEquals(true, runAction(device, FenceAgentAction.OFF).join().hasSucceeded());
  }

  private CompletableFuture<FenceAgentResult> runAction(
      FencingDevice device, FenceAgentAction action) {
    return setup.deviceRunner.run(device, action, "n1", FencingTestSetup.TIMEOUT);
  }
}
