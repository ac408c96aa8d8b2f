package dev.drover.scheduler.facts;

import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.OperationRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sorts the records of one history in the order in which their operations ran. */
final class OperationRecordOrder {
  /** Results of the same call are those of a recurring monitor, or copies of one failure. */
  private static final Comparator<Position> OLDEST_FIRST =
      Comparator.comparingInt(Position::callId)
          .thenComparing(position -> !position.record.awaitsResult())
          .thenComparingLong(position -> position.record.lastChange())
          .thenComparingInt(position -> rankWithinSecond(position.record));

  /** A record with its call id or, if it has none, that of the result which follows it. */
  private record Position(OperationRecord record, int callId) {}

  private OperationRecordOrder() {}

  static List<OperationRecord> sort(List<OperationRecord> records) {
    if (records.size() < 2) {
      return records;
    }
    List<Position> positions = new ArrayList<>(records.size());
    for (OperationRecord record : records) {
      int callId = record.awaitsResult() ? nextCallId(record, records) : record.callId();
      positions.add(new Position(record, callId));
    }
    positions.sort(OLDEST_FIRST);
    List<OperationRecord> sorted = new ArrayList<>(records.size());
    positions.forEach(position -> sorted.add(position.record));
    return sorted;
  }

  /**
   * Returns the first call that is known to follow a pending operation. Without such proof the
   * operation is the newest, so that no older stop hides a start that may still be running.
   */
  private static int nextCallId(OperationRecord pending, List<OperationRecord> records) {
    return records.stream()
        .filter(other -> !other.awaitsResult() && isFromLaterTransition(other, pending))
        .mapToInt(OperationRecord::callId)
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * Only imported records have transition numbers, and each scheduler counts its own. A result with
   * the number −1 was added after the import.
   */
  private static boolean isFromLaterTransition(OperationRecord result, OperationRecord pending) {
    String[] key = result.transitionKey().split(":", -1);
    String[] pendingKey = pending.transitionKey().split(":", -1);
    if (key.length != 4 || pendingKey.length != 4 || !key[3].equals(pendingKey[3])) {
      return false;
    }
    long requested = ValueParser.parseLong(pendingKey[1], -1);
    return requested >= 0 && (key[1].equals("-1") || ValueParser.parseLong(key[1], -1) > requested);
  }

  /**
   * If a recurring monitor succeeded and failed in the same second, the failure counts. Any other
   * last failure is a copy, and precedes its original.
   */
  private static int rankWithinSecond(OperationRecord record) {
    if (!record.recordsLastFailure()) {
      return 0;
    }
    return record.intervalMs() > 0 ? 1 : -1;
  }
}
