package dev.drover.scheduler.digest;

import dev.drover.model.AgentId;
import dev.drover.model.fact.ParameterChange;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares recorded parameter digests with those of the current configuration.
 *
 * <p>A record may hold three digests: {@code op-digest} of all parameters; {@code
 * op-restart-digest} of those in {@code op-force-restart}, which a reload cannot change; and {@code
 * op-secure-digest} of all but those in {@code op-secure-params}. Each record is compared with the
 * configuration of its own operation. A change may require another operation to be repeated: see
 * {@link #operationToRepeat}.
 */
public final class ParameterDigests {
  /**
   * Holds the parameters that an operation would run with now.
   *
   * @param agent the agent of the resource
   * @param parameters the resource's parameters on the node where the operation ran. For a
   *     connection into a bundle's container, the address has already replaced {@code #uname}.
   * @param operationParameters parameters of the configured operation with the recorded name and
   *     interval; the resource's parameters take precedence
   * @param timeoutMs the operation's timeout in milliseconds; only digests of recurring operations
   *     include it
   * @param featureSet the feature set of the cluster, such as {@code 3.19.0}, for records without
   *     their own; null for the current one
   */
  public record DigestInput(
      AgentId agent,
      Map<String, String> parameters,
      Map<String, String> operationParameters,
      long timeoutMs,
      @Nullable String featureSet) {}

  private ParameterDigests() {}

  /** Returns the digest of all parameters, which a record holds as {@code op-digest}. */
  public static String digest(DigestInput current, long intervalMs) {
    return allParameters(intervalMs, current).digest();
  }

  /**
   * Returns the digest of the parameters that a reload cannot change, which a record holds as
   * {@code op-restart-digest}.
   *
   * @param parameters all parameters of the operation
   * @param names the names of the parameters that a reload cannot change, separated by spaces
   */
  public static String restartDigest(Map<String, String> parameters, String names) {
    return restartParameters(new HashedParameters().add(parameters), names).digest();
  }

  /**
   * Returns how the parameters have changed since the operation ran, private ones included.
   *
   * @return never {@link ParameterChange#PRIVATE_ONLY}
   */
  public static ParameterChange compare(OperationRecord record, DigestInput current) {
    Map<String, String> recorded = record.attributes();
    HashedParameters all = allParameters(record.intervalMs(), current);
    String recordedRestartDigest = recorded.get("op-restart-digest");
    if (recordedRestartDigest != null
        && !recordedRestartDigest.equals(
            restartParameters(all, recorded.get("op-force-restart")).digest())) {
      return ParameterChange.RESTART;
    }
    String digest = recorded.get("op-digest");
    if (digest == null) {
      return ParameterChange.UNKNOWN;
    }
    if (digest.equals(all.digest())) {
      return ParameterChange.NONE;
    }
    if (record.intervalMs() > 0) {
      return ParameterChange.RELOADABLE;
    }
    // A reload does not run this operation, so it cannot apply parameters that only this operation
    // has.
    boolean ownParameters = !current.operationParameters().isEmpty();
    return recordedRestartDigest == null || ownParameters
        ? ParameterChange.RESTART
        : ParameterChange.RELOADABLE;
  }

  /**
   * Returns how the parameters have changed, if private parameters may have been removed from the
   * state, as in a report for a simulation.
   *
   * @return {@link ParameterChange#PRIVATE_ONLY} if the recorded digest of the other parameters
   *     still matches
   */
  public static ParameterChange compareWithoutPrivate(OperationRecord record, DigestInput current) {
    ParameterChange change = compare(record, current);
    String recorded = record.attributes().get("op-secure-digest");
    boolean privateOnly =
        change != ParameterChange.NONE
            && recorded != null
            && recorded.equals(secureDigest(record, current));
    return privateOnly ? ParameterChange.PRIVATE_ONLY : change;
  }

  /** Returns the digests that a record would hold if nothing had changed, by their names. */
  public static Map<String, String> currentDigests(OperationRecord record, DigestInput current) {
    HashedParameters all = allParameters(record.intervalMs(), current);
    return Map.of(
        "op-digest",
        all.digest(),
        "op-restart-digest",
        restartParameters(all, record.attributes().get("op-force-restart")).digest(),
        "op-secure-digest",
        secureDigest(record, current));
  }

  /** Returns whether a record holds any parameter digest. */
  public static boolean isRecorded(OperationRecord record) {
    Map<String, String> recorded = record.attributes();
    return recorded.containsKey("op-digest")
        || recorded.containsKey("op-restart-digest")
        || recorded.containsKey("op-secure-digest");
  }

  /** Returns the operation with whose parameters the digests of a record were computed. */
  public static TaskName digestedTask(OperationRecord record) {
    boolean isReload = record.attributes().containsKey(OperationRecord.RELOADED);
    return isReload ? Task.START : DemotionRecord.originOfDigests(record);
  }

  /**
   * Returns the operation to repeat after a {@link ParameterChange#RESTART}.
   *
   * @return {@code start} for a probe, a promotion, a migration, or a demotion that has kept their
   *     digests; otherwise the record's own operation
   */
  public static String operationToRepeat(OperationRecord record) {
    boolean runsWithStartParameters =
        record.intervalMs() == 0
            && switch (record.operation().known()) {
              case MONITOR, MIGRATE_FROM, PROMOTE -> true;
              case DEMOTE -> DemotionRecord.hasEarlierDigests(record);
              default -> false;
            };
    return (runsWithStartParameters ? Task.START : record.operation()).text();
  }

  private static HashedParameters allParameters(long intervalMs, DigestInput current) {
    HashedParameters all =
        new HashedParameters().add(current.parameters()).add(current.operationParameters());
    return intervalMs > 0 ? all.addTimeout(current.timeoutMs()) : all;
  }

  /**
   * Returns the parameters that a reload cannot change; all of them if the record lists no names.
   */
  private static HashedParameters restartParameters(HashedParameters all, @Nullable String names) {
    return names == null ? all : all.filter(HashedParameters.splitNames(names)::contains);
  }

  private static String secureDigest(OperationRecord record, DigestInput current) {
    Map<String, String> recorded = record.attributes();
    Set<String> names = HashedParameters.splitNames(recorded.getOrDefault("op-secure-params", ""));
    String featureSet = recorded.get("crm_feature_set");
    HashedParameters all = allParameters(record.intervalMs(), current);
    return HashedParameters.withoutPrivate(
            all, names, current, featureSet == null ? current.featureSet() : featureSet)
        .digest();
  }
}
