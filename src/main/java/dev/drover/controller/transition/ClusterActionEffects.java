package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.FailureTimes;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.OperationRecord;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.util.stream.Collectors;

/** Records the actions that only change the cluster status, such as clearing fail counts. */
public final class ClusterActionEffects {
  private ClusterActionEffects() {}

  /** Records a cluster action; an unknown task changes nothing. */
  public static void record(StatusDraft status, RecordedResourceNames names, Action action) {
    String node = action.node();
    String resource = action.resource();
    if (node == null) {
      return;
    }
    NodeDraft draft = status.node(node);
    switch (action.task().known()) {
      case CLEAR_FAIL_COUNT -> {
        if (resource != null) {
          clearFailures(draft, names.agentName(resource));
          forgetFailures(draft, names.historyName(draft, resource));
        }
      }
      case DELETE_HISTORY -> {
        if (resource != null) {
          draft.removeHistory(names.historyName(draft, resource));
        }
      }
      case SHUT_DOWN ->
          draft.markShutDown(
              action.resourcesLeftRunning().stream()
                  .map(running -> names.historyName(draft, running))
                  .collect(Collectors.toUnmodifiableSet()));
      default -> {}
    }
  }

  /**
   * Removes the records of failures. A monitor that has not been started again since it failed is
   * removed too, because its node reports only changes and the service would count as healthy.
   */
  private static void forgetFailures(NodeDraft node, String resource) {
    for (OperationRecord failure : node.operations(resource)) {
      if (failure.recordsLastFailure() && failure.intervalMs() > 0) {
        node.removeOperations(
            resource,
            record ->
                record.operation().equals(failure.operation())
                    && record.intervalMs() == failure.intervalMs()
                    && !record.awaitsResult()
                    && record.callId() <= failure.callId());
      }
    }
    node.removeOperations(resource, OperationRecord::recordsLastFailure);
  }

  /** Records that remote and guest nodes were notified whether they are in maintenance. */
  public static void recordMaintenance(StatusDraft status, Action action) {
    action
        .parameters()
        .forEach((node, isInMaintenance) ->
            status
                .node(node, true)
                .set(NodeFlag.IN_MAINTENANCE, Boolean.parseBoolean(isInMaintenance)));
  }

  /** Removes the fail counts of a resource. */
  public static void clearFailures(NodeDraft node, String resource) {
    node.attributes()
        .keySet()
        .removeIf(name ->
            name.startsWith(FailCount.PREFIX + resource + "#")
                || name.startsWith(FailureTimes.PREFIX + resource + "#")
                || name.startsWith(FailCount.LAST_FAILURE_PREFIX + resource + "#"));
  }
}
