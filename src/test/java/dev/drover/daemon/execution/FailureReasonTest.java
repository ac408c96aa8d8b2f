package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.AgentResult;
import dev.drover.executor.FakeResourceAgent;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.OperationAssignment;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Shows where the reason of a failure comes from. */
class FailureReasonTest {
  private static final OperationAssignment START =
      FakeResourceAgent.createAssignment("start", "web");

  private static String reason(int status, int exitCode, String reason, String errorOutput) {
    return FailureReason.addTo(
            START,
            new AgentResult(
                new OperationResult(status, exitCode, reason),
                "",
                errorOutput,
                Duration.ZERO,
                null,
                null))
        .reason();
  }

  @Test
  void lastLinesExplainFailure() {
    assertEquals(
        "two; port 80 is in use; gave up",
        reason(OperationResult.DONE, 1, "", "one\ntwo\n\nport 80\tis in use\ngave up\n"));
    assertEquals(
        "start did not complete within 5 ms: waiting for b",
        reason(
            OperationResult.TIMEOUT, 1, "start did not complete within 5 ms", "waiting for b\n"));
  }

  @Test
  void reasonOfAgentComesFirst() {
    assertEquals("no disk", reason(OperationResult.DONE, 1, "no disk", "a\nb\n"));
  }

  @Test
  void successNeedsNoReason() {
    assertEquals("", reason(OperationResult.DONE, 0, "", "a warning\n"));
  }

  @Test
  void longOutputIsShortened() {
    String reason = reason(OperationResult.DONE, 1, "", "x".repeat(9000));
    assertEquals("…" + "x".repeat(500), reason);
  }
}
