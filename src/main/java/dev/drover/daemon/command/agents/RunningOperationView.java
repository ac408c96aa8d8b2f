package dev.drover.daemon.command.agents;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.TaskName;
import dev.drover.state.StatusDraft;
import java.util.Map;

/**
 * Shows running stops and demotions to agents as pending operations. The replicated state only
 * notes them, but an agent must not join or follow an instance that is being demoted.
 */
final class RunningOperationView {
  /** The exit code that tools print for an operation without a result. */
  private static final int NO_EXIT_CODE = 193;

  private RunningOperationView() {}

  /** Returns the state with a pending record for each stop or demotion that has begun. */
  static ClusterState of(ClusterState state) {
    StatusDraft draft = new StatusDraft(state);
    for (NodeState node : state.status().nodes()) {
      for (ResourceHistory history : node.history()) {
        for (OperationRecord last : history.operations()) {
          TaskName task = last.runningTask();
          if (task != null && task.isStopOrDemote()) {
            draft
                .node(node.name())
                .recordOperation(history.resource(), history.agent(), pending(last, task));
          }
        }
      }
    }
    return draft.toState();
  }

  private static OperationRecord pending(OperationRecord last, TaskName task) {
    String key = last.resource() + "_" + task + "_0";
    long time = last.lastChange();
    return new OperationRecord(
        key,
        key,
        task,
        0,
        -1,
        OperationResult.PENDING,
        NO_EXIT_CODE,
        0,
        "",
        time,
        time,
        "",
        null,
        null,
        Map.of());
  }
}
