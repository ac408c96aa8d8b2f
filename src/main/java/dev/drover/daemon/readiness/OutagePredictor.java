package dev.drover.daemon.readiness;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.FaultPrediction.Obstacle;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.FaultRehearsal;
import dev.drover.simulator.exploration.RehearsalResult;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Finds the running services that an operator's command would leave down. */
public final class OutagePredictor {
  /**
   * A service that would be down.
   *
   * @param cause a clause without a full stop
   */
  public record Outage(String service, String cause) {}

  /** The end of a simulation, with the services that are down then. */
  public record Prediction(RehearsalResult result, List<Outage> outages) {}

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
    return simulateChange(configuration).outages();
  }

  /** Simulates until the cluster has carried out another configuration. */
  public Prediction simulateChange(Configuration configuration) {
    return simulate(cluster.withConfiguration(configuration).createRehearsal(now), List.of());
  }

  /**
   * Predicts the outages after nodes have left the cluster.
   *
   * @param departure how each of them leaves
   * @param isForced whether the command is carried out even if no majority remains
   */
  public List<Outage> afterDeparture(
      List<String> nodes, Function<String, ScenarioEvent> departure, boolean isForced) {
    FaultRehearsal rehearsal = cluster.createRehearsal(now);
    RehearsalResult present = rehearsal.run(List.of(), List.of());
    Optional<Obstacle> noMajority =
        isForced ? cluster.votes().findMissingVotes(nodes) : Optional.empty();
    if (noMajority.isPresent()) {
      return rehearsal.services().stream()
          .filter(service -> !present.effectOn(service).nodes().isEmpty())
          .map(service -> new Outage(service.id(), noMajority.get().cause()))
          .toList();
    }
    return simulate(rehearsal, nodes.stream().filter(present::isAnswering).map(departure).toList())
        .outages();
  }

  private Prediction simulate(FaultRehearsal rehearsal, List<ScenarioEvent> events) {
    RehearsalResult result = rehearsal.run(events, List.of());
    List<Outage> outages = new ArrayList<>();
    for (ResourceConfig service : rehearsal.services()) {
      checkLimit.run();
      Effect effect = result.effectOn(service);
      if (effect.kind() == Effect.Kind.STAYS_DOWN) {
        outages.add(new Outage(service.id(), OutageCauses.causeOf(effect, result)));
      } else if (effect.kind() == Effect.Kind.MOVES) {
        FailingChecks checks = new FailingChecks(cluster.state().status());
        effect.nodes().stream()
            .flatMap(node -> checks.findObstacle(service, node).stream())
            .findFirst()
            .ifPresent(obstacle -> outages.add(new Outage(service.id(), obstacle.cause())));
      }
    }
    return new Prediction(result, outages);
  }
}
