package dev.drover.scheduler.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperationRecordOrderTest {
  /**
   * Each of the three records ran after another one, so the result depends on which are compared.
   */
  @Test
  void sortsRecordsWithCyclicOrderAsPacemakerDoes() {
    OperationRecord stop = record("stop", 6, "1:-1:0:simulated");
    OperationRecord notification = record("notify", -1, "1:3:0:cluster");
    OperationRecord demote = record("demote", 5, "1:4:0:cluster");
    assertEquals(
        List.of(demote, stop, notification),
        OperationRecordOrder.sort(List.of(stop, notification, demote)));
    assertEquals(
        List.of(stop, notification, demote),
        OperationRecordOrder.sort(List.of(notification, demote, stop)));
  }

  private static OperationRecord record(String operation, int callId, String transitionKey) {
    return new OperationRecord(
        "db_" + operation + "_0",
        "",
        TaskName.of(operation),
        0,
        callId,
        0,
        0,
        0,
        transitionKey,
        0,
        0,
        "",
        null,
        null,
        Map.of());
  }
}
