package dev.drover.analysis.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.signer.chain.HandoverForecast;
import java.time.Instant;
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
    return signers.stream()
        .map(signer -> HandoverForecast.of(signer.resource(), state, now))
        .flatMap(
            forecast ->
                state.status().nodes().stream()
                    .flatMap(node -> forecast.findObstacle(node.name()).stream()))
        .toList();
  }
}
