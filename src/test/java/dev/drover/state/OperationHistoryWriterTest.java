package dev.drover.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.controller.transition.OperationEffects.FailureCounter;
import dev.drover.model.Role;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperationHistoryWriterTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_000);

  private final NodeDraft node =
      new NodeDraft(
          new NodeState(
              "1", "quay", false, "true", "online", "member", "member", Map.of(), Map.of(),
              Map.of(), List.of(), Map.of()));

  private void recordResult(String task, long intervalMs, int expectedRc, int rc) {
    HistoryEntry entry =
        HistoryEntry.simple("shop", "shop", null, TaskName.of(task), intervalMs, expectedRc);
    OperationHistoryWriter.recordResult(node, entry, OperationResult.exited(rc), NOW);
  }

  private List<String> recordedOperations() {
    return node.operations("shop").stream()
        .map(op ->
            op.id()
                + " "
                + op.key()
                + " "
                + op.callId()
                + " rc="
                + op.exitCode()
                + " of "
                + op.expectedExitCode())
        .toList();
  }

  @Test
  void lastOperationReplacesPreviousOne() {
    recordResult("monitor", 0, 7, 7);
    recordResult("start", 0, 0, 0);
    assertEquals(List.of("shop_last_0 shop_start_0 2 rc=0 of 0"), recordedOperations());
  }

  @Test
  void reloadKeepsTheRole() {
    recordResult("start", 0, 0, 0);
    recordResult("reload-agent", 0, 0, 0);
    assertEquals(List.of("shop_last_0 shop_start_0 2 rc=0 of 0"), recordedOperations());
    recordResult("promote", 0, 0, 0);
    recordResult("reload-agent", 0, 0, 0);
    assertEquals(List.of("shop_last_0 shop_promote_0 4 rc=0 of 0"), recordedOperations());
  }

  @Test
  void recurringOperationHasOwnRecord() {
    recordResult("start", 0, 0, 0);
    recordResult("monitor", 10_000, 0, 0);
    assertEquals(
        List.of(
            "shop_last_0 shop_start_0 1 rc=0 of 0",
            "shop_monitor_10000 shop_monitor_10000 2 rc=0 of 0"),
        recordedOperations());
  }

  @Test
  void failureIsKeptBesideLastOperation() {
    recordResult("start", 0, 0, 1);
    assertEquals(
        List.of(
            "shop_last_failure_0 shop_start_0 1 rc=1 of 0", "shop_last_0 shop_start_0 1 rc=1 of 0"),
        recordedOperations());
  }

  @Test
  void recurringFailureKeepsLastOperation() {
    recordResult("start", 0, 0, 0);
    recordResult("monitor", 10_000, 0, 7);
    assertEquals(
        List.of(
            "shop_last_0 shop_start_0 1 rc=0 of 0",
            "shop_last_failure_0 shop_monitor_10000 2 rc=7 of 0"),
        recordedOperations());
  }

  @Test
  void unexpectedProbeResultIsFailure() {
    recordResult("monitor", 0, 7, 0);
    assertEquals(2, node.operations("shop").size());
  }

  @Test
  void pendingOperationHasLowerCallId() {
    node.recordOperation(
        "shop",
        null,
        new OperationRecord(
            "shop_start_0",
            "shop_start_0",
            Task.START,
            0,
            -1,
            -1,
            0,
            0,
            "",
            0,
            0,
            "",
            null,
            null,
            Map.of()));
    recordResult("stop", 0, 0, 0);
    assertEquals(1, node.operations("shop").get(1).callId());
  }

  @Test
  void reloadIsRecordedAsStart() {
    recordResult("reload-agent", 0, 0, 0);
    assertEquals(List.of("shop_last_0 shop_start_0 1 rc=0 of 0"), recordedOperations());
  }

  @Test
  void reloadWithoutAgentKeepsRecordOfRunningService() {
    recordResult("start", 0, 0, 0);
    OperationHistoryWriter.recordResult(
        node,
        HistoryEntry.simple("shop", "shop", null, Task.RELOAD_AGENT, 0, 0),
        new OperationResult(OperationResult.NOT_INSTALLED, 5, ""),
        NOW);
    assertEquals(
        List.of(
            "shop_last_0 shop_start_0 1 rc=0 of 0", "shop_last_failure_0 shop_start_0 2 rc=5 of 0"),
        recordedOperations());
  }

  @Test
  void migrationRecordsSourceAndTarget() {
    HistoryEntry entry =
        new HistoryEntry("shop", "shop", null, Task.MIGRATE_TO, 0, 0, null, "quay", "dock");
    OperationHistoryWriter.recordResult(node, entry, OperationResult.exited(0), NOW);
    OperationRecord record = node.operations("shop").get(0);
    assertEquals("shop_migrate_to_0", record.id());
    assertEquals("quay", record.migrateSource());
    assertEquals("dock", record.migrateTarget());
  }

  @Test
  void notificationIsAlwaysRecordedAsSuccess() {
    HistoryEntry entry =
        new HistoryEntry("shop", "shop", null, Task.NOTIFY, 0, 0, "pre_notify_start", null, null);
    OperationHistoryWriter.recordResult(node, entry, OperationResult.exited(1), NOW);
    assertEquals(
        List.of("shop_pre_notify_start_0 shop_notify_0 1 rc=0 of 0"), recordedOperations());
  }

  @Test
  void failCountGrowsUntilInfinity() {
    FailureCounter.count(node, "shop", Task.MONITOR, 10_000, 7, false, NOW);
    FailureCounter.count(node, "shop", Task.MONITOR, 10_000, 7, false, NOW);
    assertEquals(
        Map.of(
            "fail-count-shop#monitor_10000", "2",
            "last-failure-shop#monitor_10000", "1000",
            "#failure-times-shop#monitor_10000", "1000 1000"),
        node.attributes());
    FailureCounter.count(node, "shop", Task.MONITOR, 10_000, 7, true, NOW);
    FailureCounter.count(node, "shop", Task.MONITOR, 10_000, 7, false, NOW);
    assertEquals("INFINITY", node.attributes().get("fail-count-shop#monitor_10000"));
  }

  @Test
  void exitCodeOfMonitorTellsRole() {
    assertEquals(7, OperationHistoryWriter.exitCode(Role.STOPPED));
    assertEquals(0, OperationHistoryWriter.exitCode(Role.STARTED));
    assertEquals(0, OperationHistoryWriter.exitCode(Role.UNPROMOTED));
    assertEquals(8, OperationHistoryWriter.exitCode(Role.PROMOTED));
  }
}
