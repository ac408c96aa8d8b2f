package dev.drover.scheduler.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OperationRecordOrderTest {
  private static final String FAILURE = "last_failure_0";

  @Test
  void sortsByCallIdWhateverTheClockSays() {
    assertOrder(record("last_0", "start", 0, 2, 90, ""), record(FAILURE, "monitor", 10, 3, 50, ""));
  }

  @Test
  void sortsResultsOfOneMonitorByTimeAndLetsFailureWinTies() {
    OperationRecord failure = record(FAILURE, "monitor", 10, 3, 50, "");
    assertOrder(failure, record("monitor_10", "monitor", 10, 3, 51, ""));
    assertOrder(record("monitor_10", "monitor", 10, 3, 50, ""), failure);
  }

  @Test
  void putsCopyOfFailureBeforeItsOriginal() {
    assertOrder(
        record(FAILURE, "monitor", 0, 3, 50, ""), record("last_0", "monitor", 0, 3, 50, ""));
  }

  @Test
  void putsPendingOperationLastUnlessSomethingIsKnownToFollow() {
    for (String key :
        List.of("", "1:3:0:dc", "1:4:0:dc", "1:5:0:other", "1:-1:0:other", "1:x:0:dc")) {
      assertOrder(finished("stop", 6, key), pendingStart("1:4:0:dc"));
    }
    assertOrder(finished("stop", 6, "6:-1:0:own"), pendingStart("-1:-1:0:own"));
  }

  @Test
  void putsPendingOperationBeforeResultsOfLaterTransitions() {
    assertOrder(
        finished("monitor", 5, "1:3:0:dc"),
        pendingStart("1:4:0:dc"),
        finished("stop", 6, "1:5:0:dc"),
        finished("notify", 7, "1:2:0:other"));
    assertOrder(pendingStart("1:4:0:dc"), finished("stop", 6, "6:-1:0:dc"));
  }

  /** The order of the report must not matter. */
  private static void assertOrder(OperationRecord... expected) {
    List<OperationRecord> reported = new ArrayList<>(List.of(expected));
    Random random = new Random(1);
    for (int i = 0; i < 20; i++) {
      Collections.shuffle(reported, random);
      assertEquals(List.of(expected), OperationRecordOrder.sort(reported));
    }
  }

  private static OperationRecord pendingStart(String transitionKey) {
    return record("start_0", "start", 0, -1, 10, transitionKey);
  }

  private static OperationRecord finished(String operation, int callId, String transitionKey) {
    return record(operation + "_0", operation, 0, callId, 20, transitionKey);
  }

  private static OperationRecord record(
      String id, String operation, long intervalMs, int callId, long time, String transitionKey) {
    return new OperationRecord(
        "db_" + id,
        "",
        TaskName.of(operation),
        intervalMs,
        callId,
        callId < 0 ? -1 : 0,
        0,
        0,
        transitionKey,
        time,
        time,
        "",
        null,
        null,
        Map.of());
  }
}
