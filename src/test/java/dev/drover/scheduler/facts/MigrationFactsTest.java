package dev.drover.scheduler.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.fact.RecordedMigration;
import dev.drover.model.fact.RecordedMigration.TargetResult;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the comparison of what source and target recorded. The virtual machine migrates from node a
 * to node b.
 */
class MigrationFactsTest {
  private static OperationRecord record(
      String node,
      String operation,
      int callId,
      int rc,
      long changed,
      @Nullable String source,
      @Nullable String target) {
    return new OperationRecord(
        "vm_" + operation + "_0",
        "vm_" + operation + "_0",
        TaskName.of(operation),
        0,
        callId,
        callId < 0 ? -1 : 0,
        rc,
        0,
        "1:1:0:uuid",
        changed,
        changed,
        "",
        source,
        target,
        Map.of("on_node", node));
  }

  private static OperationRecord recordWithoutMigration(
      String node, String operation, int callId, int rc, long changed) {
    return record(node, operation, callId, rc, changed, null, null);
  }

  private static OperationRecord migrateTo(int callId, int rc, long changed) {
    return record("a", "migrate_to", callId, rc, changed, "a", "b");
  }

  private static OperationRecord migrateFrom(int callId, int rc, long changed) {
    return record("b", "migrate_from", callId, rc, changed, "a", "b");
  }

  private static List<RecordedMigration> migrations(
      List<OperationRecord> onA, List<OperationRecord> onB) {
    DecisionInput decisionInput = TwoNodeHistories.of(onA, onB);
    decisionInput.readHistories(List.of());
    return decisionInput.resourceFacts(List.of()).stream()
        .filter(RecordedMigration.class::isInstance)
        .map(RecordedMigration.class::cast)
        .toList();
  }

  private static RecordedMigration onlyMigration(
      List<OperationRecord> onA, List<OperationRecord> onB) {
    List<RecordedMigration> migration = migrations(onA, onB);
    assertEquals(1, migration.size());
    return migration.get(0);
  }

  @Test
  void refersToNodesById() {
    RecordedMigration migration = onlyMigration(List.of(migrateTo(3, 0, 100)), List.of());
    assertTrue(migration.isMigrateTo());
    assertEquals("id-a", migration.source());
    assertEquals("id-b", migration.target());
  }

  @Test
  void readsTheResultOnTheTarget() {
    List<OperationRecord> onA = List.of(migrateTo(3, 0, 100));
    assertEquals(
        TargetResult.UNRECORDED,
        onlyMigration(onA, List.of(recordWithoutMigration("b", "monitor", 1, 7, 50)))
            .targetResult());
    assertEquals(
        TargetResult.UNDER_WAY,
        migrations(onA, List.of(migrateFrom(-1, 193, 110))).get(0).targetResult());
    assertEquals(
        TargetResult.SUCCEEDED,
        migrations(onA, List.of(migrateFrom(4, 0, 110))).get(0).targetResult());
    assertEquals(
        TargetResult.FAILED,
        migrations(onA, List.of(migrateFrom(4, 1, 110))).get(0).targetResult());
  }

  @Test
  void comparesCallIdsOnOneNode() {
    assertTrue(
        onlyMigration(
                List.of(migrateTo(3, 0, 100), recordWithoutMigration("a", "stop", 4, 0, 90)),
                List.of())
            .sourceHasNewerResult());
    assertFalse(
        onlyMigration(
                List.of(migrateTo(3, 0, 100), recordWithoutMigration("a", "start", 2, 0, 110)),
                List.of())
            .sourceHasNewerResult());
  }

  @Test
  void comparesTimesBetweenNodes() {
    List<OperationRecord> onA = List.of(migrateTo(30, 0, 100));
    assertTrue(
        onlyMigration(onA, List.of(recordWithoutMigration("b", "stop", 4, 0, 110)))
            .targetHasNewerResult());
    assertFalse(
        onlyMigration(onA, List.of(recordWithoutMigration("b", "stop", 40, 0, 90)))
            .targetHasNewerResult());
  }

  @Test
  void treatsARecordWithoutTimeAsNotNewer() {
    List<OperationRecord> onA = List.of(migrateTo(30, 1, 0));
    assertFalse(
        onlyMigration(onA, List.of(recordWithoutMigration("b", "monitor", 4, 7, 110)))
            .targetHasNewerResult());
    assertFalse(
        onlyMigration(
                List.of(migrateTo(30, 1, 100)),
                List.of(recordWithoutMigration("b", "stop", 4, 0, 0)))
            .targetHasNewerResult());
  }

  @Test
  void countsOnlyMonitorsThatFoundTheResourceStopped() {
    List<OperationRecord> onA = List.of(migrateTo(3, 0, 100));
    assertTrue(
        onlyMigration(onA, List.of(recordWithoutMigration("b", "monitor", 4, 7, 110)))
            .targetHasNewerResult());
    assertFalse(
        onlyMigration(onA, List.of(recordWithoutMigration("b", "monitor", 4, 0, 110)))
            .targetHasNewerResult());
  }

  @Test
  void isUnknownUntilAnOperationHasFinished() {
    List<OperationRecord> onA = List.of(migrateTo(3, 0, 100));
    assertFalse(
        onlyMigration(onA, List.of(recordWithoutMigration("b", "monitor", -1, 193, 110)))
            .targetKnown());
    assertTrue(
        onlyMigration(onA, List.of(recordWithoutMigration("b", "monitor", 4, 7, 90)))
            .targetKnown());
  }

  @Test
  void comparesAFailedMigrateFromWithTheSource() {
    List<OperationRecord> onB = List.of(migrateFrom(4, 1, 110));
    assertTrue(migrations(List.of(migrateTo(3, 0, 100)), onB).get(1).mayBeOnSource());
    assertFalse(
        migrations(
                List.of(migrateTo(3, 0, 100), recordWithoutMigration("a", "stop", 5, 0, 120)), onB)
            .get(1)
            .mayBeOnSource());
  }

  @Test
  void doesNotTakeAnEarlierArrivalForTheEndOfAFailedDeparture() {
    List<OperationRecord> onB =
        List.of(migrateFrom(4, 0, 50), recordWithoutMigration("b", "stop", 5, 0, 60));
    assertTrue(migrations(List.of(migrateTo(9, 1, 100)), onB).get(0).mayBeOnTarget());
  }

  @Test
  void pairsADepartureWithTheNewestArrival() {
    List<OperationRecord> onB = List.of(migrateFrom(2, 1, 20), migrateFrom(4, 0, 110));
    assertEquals(
        TargetResult.SUCCEEDED,
        migrations(List.of(migrateTo(3, 0, 100)), onB).get(0).targetResult());
  }

  @Test
  void waitsForTheEndOfAStopOnTheTarget() {
    List<OperationRecord> onB =
        List.of(
            recordWithoutMigration("b", "monitor", 1, 7, 50),
            recordWithoutMigration("b", "stop", -1, 193, 110));
    assertTrue(onlyMigration(List.of(migrateTo(3, 1, 100)), onB).mayBeOnTarget());
  }

  @Test
  void ignoresRecordsWithMissingOrWrongNodeNames() {
    assertEquals(
        List.of(), migrations(List.of(), List.of(record("b", "migrate_to", 3, 0, 100, "a", "b"))));
    assertEquals(
        List.of(),
        migrations(List.of(recordWithoutMigration("a", "migrate_to", 3, 0, 100)), List.of()));
  }
}
