package dev.drover.analysis.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.simulator.signer.chain.HandoverForecast;
import dev.drover.simulator.signer.chain.HandoverRisks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds what keeps signers from taking nodes over. A halt shows only in the absence of changes. */
public final class ChainWatcher {

  private Configuration configuration = Configuration.EMPTY;
  private List<SignerConfig> signers = List.of();

  /** Returns the obstacles of all signers on all nodes. */
  @SuppressWarnings("ReferenceEquality") // comparing the contents would cost more than the search
  public List<String> findObstacles(ClusterState state, Instant now) {
    if (state.configuration() != configuration) {
      configuration = state.configuration();
      signers = SignerConfig.in(configuration);
    }
    List<String> obstacles = new ArrayList<>();
    for (SignerConfig signer : signers) {
      HandoverForecast forecast = HandoverForecast.of(signer.resource(), state, now);
      for (NodeState node : state.status().nodes()) {
        forecast.findObstacle(node.name()).ifPresent(obstacles::add);
      }
      new HandoverRisks(signer, state, now)
          .findAny()
          .ifPresent(risk -> obstacles.add(risk.cause()));
    }
    return obstacles;
  }
}
