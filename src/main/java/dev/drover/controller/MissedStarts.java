package dev.drover.controller;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records the starts and promotions of a node that had no leader, and which resources ran elsewhere
 * meanwhile. The rules decide which of those must restart. The marks are replicated, so that a new
 * plan or leader neither omits nor repeats such a restart.
 */
public final class MissedStarts {
  private static final String SET = "1";

  private MissedStarts() {}

  /**
   * Records that a node has performed a start or promotion on its own.
   *
   * @param resource the name of the resource's history on that node
   * @param others the nodes that have missed it
   */
  public static void record(
      StatusDraft status, String node, String resource, TaskName task, List<NodeState> others) {
    String mark =
        task == Task.PROMOTE ? ResourceHistory.PROMOTED_ALONE : ResourceHistory.STARTED_ALONE;
    status.node(node).setHistoryAttribute(resource, mark, SET);
    for (NodeState other : others) {
      for (ResourceHistory history : other.history()) {
        if (history.mayBeActive()) {
          status
              .node(other.name())
              .setHistoryAttribute(history.resource(), ResourceHistory.MISSED_START, SET);
        }
      }
    }
  }

  /** Handles that an operation is sent. A start or promotion completes the restart. */
  static void operationStarted(StatusDraft status, PlannedOperation operation) {
    if (operation.entry().task().isStartOrPromote()) {
      status
          .node(operation.node(), operation.remoteNode())
          .setHistoryAttribute(operation.entry().historyName(), ResourceHistory.MISSED_START, "");
    }
  }

  /**
   * Removes the marks for which a transition restarts nothing, so that a later constraint does not
   * act on them. Those of a lost node wait for its return.
   */
  static ClusterState removeSettled(ClusterState state, ActiveTransition transition) {
    List<NodeState> nodes = state.status().nodes();
    if (nodes.stream().flatMap(node -> node.history().stream()).noneMatch(MissedStarts::isMarked)) {
      return state;
    }
    Set<Instance> interrupted = findInterrupted(transition);
    StatusDraft status = new StatusDraft(state);
    boolean isAnyLeft = false;
    for (NodeState node : nodes) {
      for (ResourceHistory history : node.history()) {
        boolean mayRestart =
            node.wasLost() || interrupted.contains(new Instance(history.primitive(), node.name()));
        if (mayRestart && history.attributes().containsKey(ResourceHistory.MISSED_START)) {
          isAnyLeft = true;
        } else {
          remove(status, node, history, ResourceHistory.MISSED_START);
        }
      }
    }
    if (!isAnyLeft) {
      for (NodeState node : nodes) {
        for (ResourceHistory history : node.history()) {
          remove(status, node, history, ResourceHistory.STARTED_ALONE);
          remove(status, node, history, ResourceHistory.PROMOTED_ALONE);
        }
      }
    }
    return status.toState();
  }

  private static boolean isMarked(ResourceHistory history) {
    return history.attributes().containsKey(ResourceHistory.MISSED_START)
        || history.attributes().containsKey(ResourceHistory.STARTED_ALONE)
        || history.attributes().containsKey(ResourceHistory.PROMOTED_ALONE);
  }

  private static void remove(
      StatusDraft status, NodeState node, ResourceHistory history, String mark) {
    if (history.attributes().containsKey(mark)) {
      status.node(node.name()).setHistoryAttribute(history.resource(), mark, "");
    }
  }

  /** Returns the primitives that a transition stops or demotes, with their nodes. */
  private static Set<Instance> findInterrupted(ActiveTransition transition) {
    return transition.decision().transition().executedActions().stream()
        .filter(action -> action.task().isStopOrDemote())
        .map(transition.recorder.names()::instanceOf)
        .filter(Objects::nonNull)
        .map(each -> new Instance(InstanceName.primitiveOf(each.resource()), each.node()))
        .collect(Collectors.toSet());
  }
}
