package dev.drover.executor;

import dev.drover.executor.process.TestPrograms;
import dev.drover.model.AgentId;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Creates agent calls and waits for their results. */
final class TestAgentCalls {
  static final AgentId OCF = new AgentId("ocf", "test", "thing");
  static final AgentId LSB = new AgentId("lsb", null, "thing");

  private TestAgentCalls() {}

  static AgentCall create(AgentId agent, String task) {
    return new AgentCall(
        agent,
        "web",
        TaskName.of(task),
        Duration.ZERO,
        TestPrograms.LONG_TIMEOUT,
        Map.of(),
        Map.of());
  }

  static AgentResult runAndWait(ResourceAgent agent, AgentCall call) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(call, result::complete);
    return TestPrograms.await(result);
  }
}
