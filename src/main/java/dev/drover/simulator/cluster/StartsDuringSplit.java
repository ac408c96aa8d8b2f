package dev.drover.simulator.cluster;

import dev.drover.controller.MissedStarts;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import java.util.List;

/**
 * Tells a reunited cluster what one side has restarted in place. A real member reports its results
 * instead.
 */
final class StartsDuringSplit {
  private StartsDuringSplit() {}

  /**
   * Records the starts and promotions of a member of which the other side knows nothing.
   *
   * @param own the member's state, as its own side has recorded it
   * @param ofOtherSide what the other side knows
   * @param otherMembers the members of that side
   */
  static void record(
      Partition united, NodeState own, ClusterState ofOtherSide, List<String> otherMembers) {
    for (ResourceHistory history : own.history()) {
      ResourceHistory known =
          ofOtherSide
              .status()
              .findNode(own.name())
              .flatMap(node -> node.findHistory(history.resource()))
              .filter(ResourceHistory::mayBeActive)
              .orElse(null);
      for (OperationRecord operation : history.operations()) {
        if (known != null && isUnknownActivation(operation, known)) {
          List<NodeState> others =
              united.state().status().nodes().stream()
                  .filter(node -> otherMembers.contains(node.name()))
                  .toList();
          united.updateState(status ->
              MissedStarts.record(
                  status, own.name(), history.resource(), operation.operation(), others));
        }
      }
    }
  }

  private static boolean isUnknownActivation(OperationRecord operation, ResourceHistory known) {
    return operation.operation().isStartOrPromote()
        && !operation.awaitsResult()
        && !operation.hasFailed()
        && known.operations().stream()
            .filter(earlier -> earlier.operation().equals(operation.operation()))
            .noneMatch(earlier -> earlier.awaitsResult() || earlier.callId() == operation.callId());
  }
}
