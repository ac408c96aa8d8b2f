package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.AgentId;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests with which parameters and options a service is stopped. */
class StartRecordsTest {
  private static final AgentId AGENT = new AgentId("ocf", "heartbeat", "pgsql");

  private static OperationAssignment assignment(
      String task, Map<String, String> parameters, Map<String, String> meta) {
    HistoryEntry entry = HistoryEntry.simple("db", "db", AGENT, TaskName.of(task), 0, 0);
    return new OperationAssignment(
        new LeaderToken(1, 1, 1),
        1,
        new PlannedOperation("a", false, entry, false, null, false, Map.of()),
        new PlannedAgentCall(AGENT, parameters, meta, 0, 20_000, "d", null));
  }

  /** The agent {@code pgsql} demotes and stops only an instance of a promotable clone. */
  @Test
  void removedResourceIsStoppedWithOptionsOfItsStart() {
    StartRecords records = new StartRecords(TestExecutors.NO_STORE);
    records.operationStarting(
        assignment(
            "start", Map.of("port", "80"), Map.of("master-max", "1", "notify_type", "none")));
    PlannedAgentCall stop =
        records.callFor(assignment("stop", Map.of(), Map.of("notify_type", "pre")));
    assertEquals(Map.of("port", "80"), stop.parameters());
    assertEquals(Map.of("master-max", "1", "notify_type", "pre"), stop.meta());
  }
}
