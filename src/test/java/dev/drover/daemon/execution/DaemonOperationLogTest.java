package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.FakeResourceAgent;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.model.AgentId;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what a node logs about its operations and the standard error of their agents. */
class DaemonOperationLogTest {
  private static final AgentId AGENT = new AgentId("ocf", "test", "service");
  private static final Map<String, String> PARAMETERS = Map.of("password", "sesame");

  private final StringWriter log = new StringWriter();
  private final DaemonOperationLog operationLog =
      new DaemonOperationLog(new DaemonLogger(new PrintWriter(log, true)));

  private List<String> logEnd(String task, int exitCode, String errorOutput) {
    OperationAssignment assignment =
        FakeResourceAgent.createAssignment(new LeaderToken(3, 1, 42), task, "web", 0, "digest");
    AgentCall call =
        new AgentCall(
            AGENT,
            "web",
            TaskName.of(task),
            Duration.ZERO,
            Duration.ofSeconds(1),
            PARAMETERS,
            Map.of());
    AgentResult result =
        AgentResult.fromProgramResult(
            call,
            new ProgramResult(
                ProgramResult.EndKind.EXITED, exitCode, "", errorOutput, Duration.ofMillis(120)));
    operationLog.operationEnded(assignment, result);
    return log.toString().lines().toList();
  }

  @Test
  void standardErrorIsLoggedWithoutSecrets() {
    assertEquals(
        List.of(
            "web on a: start: no access with *** [3.1.42]",
            "web on a: start: giving up [3.1.42]",
            "web on a: start completed here (exit 1 after 120 ms) [3.1.42]"),
        logEnd("start", 1, "no access with sesame\n\n\tgiving up\n"));
  }

  @Test
  void longOutputIsShortened() {
    List<String> lines = logEnd("stop", 0, "first\n" + ("x".repeat(2000) + "\n").repeat(30));
    assertEquals(DaemonOperationLog.MAX_LINES + 1, lines.size());
    assertTrue(
        lines.stream().allMatch(line -> line.length() < DaemonOperationLog.MAX_LINE_LENGTH + 50));
  }

  @Test
  void successfulMonitorIsDetail() {
    assertEquals(List.of(), logEnd("monitor", 0, "all is well"));
  }
}
