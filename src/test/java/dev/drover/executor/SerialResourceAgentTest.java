package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.local.LocalAgentRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRegistry;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the agent calls of one resource do not overlap. */
class SerialResourceAgentTest {
  private final FakeResourceAgent delegate = new FakeResourceAgent();
  private final ResourceAgent agent = new SerialResourceAgent(delegate);
  private final List<String> results = new ArrayList<>();

  private static AgentCall createCall(String task, String resource) {
    return new AgentCall(
        TestAgentCalls.OCF,
        resource,
        TaskName.of(task),
        Duration.ZERO,
        TestPrograms.LONG_TIMEOUT,
        Map.of(),
        Map.of());
  }

  private RunningCall start(String task, String resource) {
    return agent.start(
        createCall(task, resource),
        result -> results.add(task + " " + result.operationResult().status()));
  }

  @Test
  void callsOfOneResourceRunInOrder() {
    start("monitor", "db");
    start("notify", "db");
    start("demote", "db");
    start("monitor", "web");
    assertEquals(List.of("monitor db", "monitor web"), delegate.startedOperations);
    delegate.endOperation("monitor db", 0);
    assertEquals(List.of("monitor db", "monitor web", "notify db"), delegate.startedOperations);
    delegate.endOperation("notify db", 0);
    delegate.endOperation("demote db", 0);
    assertEquals(List.of("monitor 0", "notify 0", "demote 0"), results);
  }

  @Test
  void cancelledWaitingCallNeverRunsAndKeepsTheOrder() {
    start("notify", "db");
    RunningCall monitor = start("monitor", "db");
    start("demote", "db");
    monitor.cancel();
    monitor.cancel();
    assertEquals(List.of("monitor " + OperationResult.CANCELLED), results);
    assertEquals(List.of("notify db"), delegate.startedOperations);
    delegate.endOperation("notify db", 0);
    assertEquals(List.of("notify db", "demote db"), delegate.startedOperations);
  }

  @Test
  void cancelledRunningCallDoesNotDelayTheNext() {
    RunningCall monitor = start("monitor", "db");
    start("stop", "db");
    monitor.cancel();
    assertEquals(List.of("monitor db"), delegate.cancelledOperations);
    assertEquals(List.of("monitor db", "stop db"), delegate.startedOperations);
  }

  @Test
  void realAgentIsNotMonitoredDuringNotification(@TempDir Path ocfRoot) throws Exception {
    TestPrograms.writeExecutable(
        ocfRoot.resolve("resource.d/test/thing"),
        """
        #!/bin/sh
        [ "$1" = monitor ] || { sleep 0.3; touch "$OCF_ROOT/recovered"; }
        [ -e "$OCF_ROOT/recovered" ]
        """);
    try (LocalAgentRunner agents =
        new LocalAgentRunner(
            ocfRoot,
            null,
            ocfRoot,
            null,
            line -> {},
            ProcessLimits.defaults(2),
            ProgramRegistry.NONE)) {
      CompletableFuture<AgentResult> notification = new CompletableFuture<>();
      agents.start(createCall("notify", "db"), notification::complete);
      AgentResult monitor = TestAgentCalls.runAndWait(agents, createCall("monitor", "db"));
      assertEquals(0, monitor.operationResult().exitCode());
      assertEquals(0, TestPrograms.await(notification).operationResult().exitCode());
    }
  }
}
