package dev.drover.simulator.forecast;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClusterState;
import java.util.Optional;

/** Describes the loss of the clients' network as an obstacle to a move or a takeover. */
public final class LostClientNetwork {
  private LostClientNetwork() {}

  /** Returns the loss that a node reports; empty if there is none. */
  public static Optional<ClusterProblem> findOn(String node, ClusterState state) {
    return state
        .status()
        .findNode(node)
        .flatMap(ClientNetworkReport::of)
        .map(ClientNetworkReport::loss)
        .map(loss ->
            ClusterProblem.warning(
                ProblemId.CLIENT_NETWORK_LOST,
                node,
                "%s has lost the clients' network (%s)".formatted(node, loss.evidence()),
                RemedyKind.REPAIR_NETWORK.of(node)));
  }
}
