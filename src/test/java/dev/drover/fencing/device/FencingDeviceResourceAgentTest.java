package dev.drover.fencing.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.AgentCall;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.fencing.FakeFenceAgents;
import dev.drover.fencing.FencingTestSetup;
import dev.drover.model.AgentId;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests fencing devices as resources. */
class FencingDeviceResourceAgentTest {
  private final FencingTestSetup setup = new FencingTestSetup();
  private final FencingDeviceResourceAgent agent =
      new FencingDeviceResourceAgent(
          setup.deviceRunner, call -> FencingTestSetup.createDevice("a"), Set.of());
  private final List<OperationResult> results = new ArrayList<>();

  private RunningCall start(String task) {
    AgentCall call =
        new AgentCall(
            new AgentId("stonith", null, "fence_a"),
            "a",
            TaskName.of(task),
            Duration.ZERO,
            Duration.ofMinutes(1),
            Map.of(),
            Map.of());
    return agent.start(call, result -> results.add(result.operationResult()));
  }

  @Test
  void cancelledStartEndsAtOnceAndStartsNothing() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a monitor", FakeFenceAgents.successAfter(30));
    RunningCall starting = start("start");
    assertEquals(List.of(), results);
    starting.cancel();
    assertEquals(
        List.of(new OperationResult(OperationResult.CANCELLED, 1, "start was cancelled")), results);
    setup.timer.advanceOneHour();
    assertEquals(1, results.size());
    start("monitor");
    assertEquals(OperationResult.exited(7), results.get(1));
  }
}
