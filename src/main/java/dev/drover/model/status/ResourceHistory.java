package dev.drover.model.status;

import dev.drover.model.AgentId;
import dev.drover.model.task.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Lists the operation results of one resource on one node.
 *
 * @param resource the name that the node uses
 * @param agent the agent of the resource; null if it was not recorded
 * @param attributes all other recorded attributes ({@code container}, {@link #SHUTDOWN_LOCK}, …)
 * @param operations in the recorded order; the call number determines the order of execution
 */
public record ResourceHistory(
    String resource,
    @Nullable AgentId agent,
    Map<String, String> attributes,
    List<OperationRecord> operations) {
  /**
   * The attribute with the time since when the resource is reserved for this node, which was shut
   * down, in seconds since 1970.
   */
  public static final String SHUTDOWN_LOCK = "shutdown-lock";

  /** The attribute that is {@code 1} if the resource was unmanaged since its last probe. */
  public static final String PROBE_AGAIN = "probe-again";

  /** The attribute with the node from which a live migration may have moved the resource here. */
  public static final String MIGRATION_SOURCE = "migration-source";

  /**
   * The attribute with the time at which something outside the cluster last started the unit here,
   * in seconds since 1970.
   */
  public static final String FOREIGN_START = "foreign-start";

  /** The attribute with the node on which the cluster ran the unit when it also started here. */
  public static final String COPY_OF = "copy-of";

  /** The attribute that is {@code 1} if the node has started the resource without a leader. */
  public static final String STARTED_ALONE = "started-alone";

  /** The attribute that is {@code 1} if the node has promoted the resource without a leader. */
  public static final String PROMOTED_ALONE = "promoted-alone";

  /**
   * The attribute that is {@code 1} if the resource kept running here while another node started or
   * promoted something without a leader.
   */
  public static final String MISSED_START = "missed-start";

  private static final Comparator<OperationRecord> EARLIEST_FIRST =
      Comparator.comparing((OperationRecord each) -> each.runningTask() != null)
          .thenComparingInt(OperationRecord::callId);

  /** Returns the name of the configured primitive. */
  public String primitive() {
    return InstanceName.primitiveOf(resource);
  }

  /** Whether the unit was started here from outside while the cluster ran it on another node. */
  public boolean isForeignCopy() {
    return attributes.containsKey(COPY_OF);
  }

  /** Returns the running operation, or else the last one whose agent ran. */
  public Optional<OperationRecord> latestOperation() {
    OperationRecord latest = null;
    for (OperationRecord each : operations) {
      if (each.operation() != Task.NOTIFY
          && each.status() != OperationResult.NOT_INSTALLED
          && (latest == null || EARLIEST_FIRST.compare(each, latest) > 0)) {
        latest = each;
      }
    }
    return Optional.ofNullable(latest);
  }

  /** Returns false if the resource was last stopped, or was found stopped without a failure. */
  public boolean mayBeActive() {
    return attributes.containsKey(MIGRATION_SOURCE)
        || latestOperation().filter(latest -> !showsStopped(latest)).isPresent();
  }

  /** Returns the digest of the parameters of the last start, stop or probe; empty if unknown. */
  public String digest() {
    return operations.stream()
        .filter(each -> each.intervalMs() == 0 && each.operation() != Task.NOTIFY)
        .filter(each -> !each.recordsLastFailure())
        .map(each -> each.attributes().getOrDefault("op-digest", "").replace(" ", ""))
        .findFirst()
        .orElse("");
  }

  /** Whether a live migration has moved the resource away, and its stop here is still to come. */
  public boolean hasMigratedAway() {
    return operations.stream()
        .filter(each -> each.operation() != Task.MONITOR && each.operation() != Task.NOTIFY)
        .max(Comparator.comparingInt(OperationRecord::callId))
        .filter(last -> last.operation() == Task.MIGRATE_TO)
        .filter(last -> !last.awaitsResult() && !last.hasFailed())
        .isPresent();
  }

  private static boolean showsStopped(OperationRecord record) {
    if (record.runningTask() != null || record.status() != OperationResult.DONE) {
      return false;
    }
    boolean isProbe = record.intervalMs() == 0;
    return switch (record.exitCode()) {
      case OcfExitCode.OK -> record.operation() == Task.STOP;
      case OcfExitCode.NOT_RUNNING ->
          record.operation() == Task.MONITOR && (isProbe || !record.hasFailed());
      case OcfExitCode.NOT_INSTALLED, OcfExitCode.INVALID_ARGUMENTS ->
          record.operation() == Task.MONITOR && isProbe;
      default -> false;
    };
  }

  /** Returns a copy in which each operation is replaced. */
  public ResourceHistory mapOperations(UnaryOperator<OperationRecord> change) {
    return new ResourceHistory(
        resource, agent, attributes, operations.stream().map(change).toList());
  }
}
