package dev.drover.scheduler.digest;

import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps in the record of a demotion what the record that it replaces has shown. A demotion neither
 * applies new parameters nor restarts the service, so it proves neither by itself.
 */
public final class DemotionRecord {
  /** The attribute that names the operation whose digests the record has taken over. */
  private static final String DIGESTS_OF = "digests-of";

  /** The attribute that says that the service had recovered from all earlier failures. */
  private static final String AFTER_RECOVERY = "after-recovery";

  private DemotionRecord() {}

  /**
   * Returns the attributes for the record of a successful demotion.
   *
   * @param digests those of the demotion, which are used if the replaced record has none
   * @param history all records of the resource on the node, including the replaced one
   */
  public static Map<String, String> attributes(
      Map<String, String> digests, OperationRecord replaced, List<OperationRecord> history) {
    Map<String, String> attributes = new LinkedHashMap<>();
    if (ParameterDigests.isRecorded(replaced) && showsParametersInUse(replaced)) {
      attributes.putAll(replaced.attributes());
      attributes.keySet().removeIf(name -> !name.startsWith("op-"));
      attributes.put(DIGESTS_OF, ParameterDigests.digestedTask(replaced).text());
    } else {
      attributes.putAll(digests);
    }
    List<OperationRecord> failures =
        history.stream().filter(OperationRecord::recordsLastFailure).toList();
    if (!failures.isEmpty()
        && showsRecovery(replaced)
        && failures.stream().allMatch(failure -> failure.callId() < replaced.callId())) {
      attributes.put(AFTER_RECOVERY, "1");
    }
    return attributes;
  }

  private static boolean showsParametersInUse(OperationRecord record) {
    return Task.START.matches(ParameterDigests.operationToRepeat(record));
  }

  private static boolean showsRecovery(OperationRecord record) {
    return followsRecovery(record)
        || (record.operation().isStartOrPromote() && !record.hasFailed());
  }

  /** Returns whether a record is that of a demotion after a recovery from all earlier failures. */
  public static boolean followsRecovery(OperationRecord record) {
    return record.attributes().containsKey(AFTER_RECOVERY);
  }

  /** Returns whether a record is that of a demotion with the digests of an earlier operation. */
  static boolean hasEarlierDigests(OperationRecord record) {
    return record.attributes().containsKey(DIGESTS_OF);
  }

  /** Returns the operation whose digests a record has taken over, or else its own. */
  static TaskName originOfDigests(OperationRecord record) {
    String origin = record.attributes().get(DIGESTS_OF);
    return origin == null ? record.operation() : TaskName.of(origin);
  }
}
