package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.AgentId;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NodeReportTruncationTest {
  private static final AgentId DUMMY = new AgentId("ocf", "heartbeat", "Dummy");
  private static final int MAX_BYTES = 64 * 1024;

  private static NodeReport report(int results) {
    PlannedOperation plannedOperation =
        new PlannedOperation(
            "a",
            false,
            OperationHistoryWriter.HistoryEntry.simple(
                "web", "web", DUMMY, Task.MONITOR, 10_000, 0),
            false,
            null,
            true,
            Map.of());
    OperationAssignment assignment =
        new OperationAssignment(
            new LeaderToken(1, 1, 1),
            1,
            plannedOperation,
            new PlannedAgentCall(DUMMY, Map.of(), Map.of(), 20_000, 0, "d", null));
    List<OperationReport> reports =
        LongStream.rangeClosed(1, results)
            .mapToObj(
                serial -> new OperationReport(serial, true, assignment, OperationResult.exited(7)))
            .toList();
    return new NodeReport("a", "boot", List.of(), reports);
  }

  @Test
  void keepsReportWithinMaximum() {
    assertEquals(
        new ClusterMessage.NodeReportMessage(report(20)),
        NodeWorker.truncate(report(20), MAX_BYTES));
  }

  @Test
  void dropsOldestResults() {
    ClusterMessage.NodeReportMessage message = NodeWorker.truncate(report(2000), MAX_BYTES);
    List<OperationReport> results = message.report().unconfirmedResults();
    assertTrue(MessageCodec.encode(message).length <= MAX_BYTES);
    assertTrue(results.size() > 50, () -> results.size() + " results remain");
    assertEquals(2000, results.get(results.size() - 1).serial());
    assertEquals(2000 - results.size() + 1, results.get(0).serial());
  }
}
