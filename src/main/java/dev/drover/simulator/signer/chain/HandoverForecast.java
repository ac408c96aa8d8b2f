package dev.drover.simulator.signer.chain;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.DatabaseMismatch;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells when the block that a signer waits for will reach its node, or why it will not. */
public final class HandoverForecast {

  /** A node that lags by more than this counts as unable to take over. */
  private static final Duration MAX_LAG = Duration.ofMinutes(5);

  private final String signer;
  private final Chain chain;
  private final Duration reportDelay;

  /** Why the blocks of a node do not count, by its name. */
  private final Map<String, String> mismatches = new HashMap<>();

  /** Creates the forecast for a primitive with a handover. */
  public HandoverForecast(String signer, Configuration configuration, SimulatedChains chains) {
    Optional<ChainSource> source = ChainSource.ofSigner(signer, configuration);
    this.signer = signer;
    chain = chains.get(source.map(ChainSource::attribute).orElse(CheckConfig.BLOCK_TIME));
    reportDelay = source.map(ChainSource::reportDelay).orElse(Duration.ZERO);
  }

  /** Creates the forecast for a chain that continues as a cluster's status shows. */
  public static HandoverForecast of(String signer, ClusterState state, Instant now) {
    var forecast =
        new HandoverForecast(signer, state.configuration(), SimulatedChains.of(state, now));
    forecast.mismatches.putAll(DatabaseMismatch.findAll(signer, state));
    return forecast;
  }

  /**
   * Returns how long after the margin a node reports a new block at the latest, if it has no
   * obstacle.
   */
  public Duration delayOn(String node) {
    return chain.lagOf(node).orElse(Duration.ZERO).plus(chain.interval()).plus(reportDelay);
  }

  /** Returns by when a node reports a block made after a time; empty if it does not do so soon. */
  public Optional<Instant> findReportTime(String node, Instant awaited, Instant now) {
    Instant latest = Collections.max(List.of(awaited, now)).plus(delayOn(node));
    return Optional.of(latest)
        .filter(time -> !isFarBehind(node) && chain.newestBlockOf(node, time).isAfter(awaited));
  }

  private boolean isFarBehind(String node) {
    return chain.lagOf(node).orElse(Duration.ZERO).compareTo(MAX_LAG) > 0;
  }

  public boolean isHalted() {
    return chain.isHalted();
  }

  /**
   * Returns why the signer cannot take a node over, as a clause that stays the same while that
   * lasts.
   */
  public Optional<String> findObstacle(String node) {
    return findCause(node)
        .map(cause ->
            "%s, and %s may sign on %s only after a new block".formatted(cause, signer, node));
  }

  private Optional<String> findCause(String node) {
    if (mismatches.containsKey(node)) {
      return Optional.of(mismatches.get(node));
    }
    if (chain.isHalted()) {
      return Optional.of("the chain is halted");
    }
    if (chain.lagOf(node).isEmpty()) {
      return Optional.of(node + " does not follow the chain");
    }
    return isFarBehind(node)
        ? Optional.of(
            "%s is more than %d minutes behind the chain".formatted(node, MAX_LAG.toMinutes()))
        : Optional.empty();
  }
}
