package dev.drover.daemon.rules;

import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Has decisions made as if a node had just been lost, for one node after the other.
 *
 * @param members the members that run resources
 * @param workerNodes the nodes without a vote
 */
public record NodeLossRehearsal(List<String> members, List<String> workerNodes) {
  /** The time after which the loss of no further worker node is tried; there may be a thousand. */
  static final Duration TIME_FOR_WORKER_NODES = Duration.ofSeconds(5);

  /** Separates the members from the worker nodes in the arguments of a process. */
  private static final String WORKER_NODES = "--worker-nodes";

  /** Reads the result of {@link #toArguments}. */
  static NodeLossRehearsal parse(List<String> arguments) {
    int separator = arguments.indexOf(WORKER_NODES);
    return separator < 0
        ? new NodeLossRehearsal(arguments, List.of())
        : new NodeLossRehearsal(
            arguments.subList(0, separator), arguments.subList(separator + 1, arguments.size()));
  }

  List<String> toArguments() {
    List<String> arguments = new ArrayList<>(members);
    arguments.add(WORKER_NODES);
    arguments.addAll(workerNodes);
    return arguments;
  }

  /**
   * Tries the loss of each member, and of each worker node that is in the cluster.
   *
   * @param timeForWorkerNodes the time after which the loss of no further worker node is tried
   * @param decision receives the name of the lost node, and the state after its loss
   * @return the number of worker nodes for which no time was left
   */
  int forEachLoss(
      ClusterState state, Duration timeForWorkerNodes, BiConsumer<String, ClusterState> decision) {
    long start = System.nanoTime();
    members.forEach(
        member -> decision.accept(member, LostNodeMarker.withMemberLost(state, member)));
    List<String> presentWorkerNodes = presentWorkerNodes(state);
    for (int i = 0; i < presentWorkerNodes.size(); i++) {
      if (System.nanoTime() - start >= timeForWorkerNodes.toNanos()) {
        return presentWorkerNodes.size() - i;
      }
      String node = presentWorkerNodes.get(i);
      decision.accept(node, LostNodeMarker.withWorkerNodeLost(state, node));
    }
    return 0;
  }

  private List<String> presentWorkerNodes(ClusterState state) {
    Set<String> present =
        state.status().nodes().stream()
            .filter(NodeState::belongsToCluster)
            .map(NodeState::name)
            .collect(Collectors.toSet());
    return workerNodes.stream().filter(present::contains).toList();
  }
}
