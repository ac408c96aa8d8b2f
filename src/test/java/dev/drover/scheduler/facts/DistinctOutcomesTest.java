package dev.drover.scheduler.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DistinctOutcomesTest {
  private static final OperationResultCodes NOT_RUNNING =
      new OperationResultCodes("probe", 0, 7, 7);
  private static final OperationResultCodes STARTED = new OperationResultCodes("start", 0, 0, 0);

  private final DistinctOutcomes table = new DistinctOutcomes();

  @Test
  void sharesEqualOutcomes() {
    List<OperationResultCodes> web = table.findOrAdd(List.of(record("monitor", 7, 7)));
    table.findOrAdd(List.of(record("start", 0, 0)));
    assertSame(web, table.findOrAdd(List.of(record("monitor", 7, 7))));
    assertEquals(List.of(NOT_RUNNING, STARTED), table.outcomes());
  }

  @Test
  void keepsTheOrderOfRecords() {
    List<OperationRecord> records = List.of(record("monitor", 7, 7), record("start", 0, 0));
    assertEquals(List.of(NOT_RUNNING, STARTED), table.findOrAdd(records));
  }

  @Test
  void treatsADegradedResultAsHealthy() {
    assertEquals(STARTED, table.findOrAdd(record("start", 190, 0)));
    assertEquals(8, table.findOrAdd(record("promote", 191, 0)).rc());
    assertEquals(190, table.findOrAdd(record("stop", 190, 0)).rc(), "the service still runs");
  }

  private static OperationRecord record(String operation, int rc, int expected) {
    return new OperationRecord(
        "web_last_0",
        "",
        TaskName.of(operation),
        0,
        1,
        0,
        rc,
        expected,
        "",
        0,
        0,
        "",
        null,
        null,
        Map.of());
  }
}
