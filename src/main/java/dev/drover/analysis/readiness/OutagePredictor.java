package dev.drover.analysis.readiness;

import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Outage;
import dev.drover.simulator.forecast.ChangeForecast;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Finds the running services that an operator's command would leave down. */
public final class OutagePredictor {
  private final LiveCluster cluster;
  private final Instant now;
  private final Runnable checkLimit;

  /**
   * Creates a predictor.
   *
   * @param mustEnd once it is true, a prediction throws a {@link CancellationException}
   */
  public OutagePredictor(LiveCluster cluster, Instant now, BooleanSupplier mustEnd) {
    checkLimit = LiveCluster.endingIf(mustEnd);
    this.cluster = cluster.withCheck(checkLimit);
    this.now = now;
  }

  /** Predicts the outages that another configuration causes. */
  public List<Outage> afterChange(Configuration configuration) {
    return simulateChange(configuration).outages(checkLimit);
  }

  /** Simulates until the cluster has carried out another configuration. */
  public Forecast simulateChange(Configuration configuration) {
    return forecast(configuration).expected();
  }

  /** Does the same, and also returns what a preview needs. */
  public ChangeForecast forecast(Configuration configuration) {
    return cluster.createForecaster(now).afterChange(configuration);
  }

  /**
   * Predicts the outages after nodes have left the cluster.
   *
   * @param departure how each of them leaves
   * @param isForced whether the command is carried out even if no majority remains
   */
  public List<Outage> afterDeparture(
      List<String> nodes, Function<String, ScenarioEvent> departure, boolean isForced) {
    Forecaster forecaster = cluster.createForecaster(now);
    Forecast present = forecaster.run(List.of(), List.of());
    Optional<ClusterProblem> noMajority =
        isForced ? cluster.votes().findMissingVotes(nodes) : Optional.empty();
    if (noMajority.isPresent()) {
      return forecaster.services().stream()
          .filter(service -> !present.effectOn(service).nodes().isEmpty())
          .map(service -> new Outage(service.id(), noMajority.get().cause()))
          .toList();
    }
    return forecaster
        .run(nodes.stream().filter(present::isAnswering).map(departure).toList(), List.of())
        .outages(checkLimit);
  }
}
