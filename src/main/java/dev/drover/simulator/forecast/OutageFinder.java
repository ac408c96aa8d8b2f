package dev.drover.simulator.forecast;

import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.Outage;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.FaultTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the services that are down at the end of a forecast, and the causes. */
public final class OutageFinder {
  private static final int MAX_CLAUSES = 3;

  private OutageFinder() {}

  static List<Outage> findAll(Forecast forecast, Runnable checkLimit) {
    Set<String> unreported = new LinkedHashSet<>(forecast.stoppedPrimitives());
    List<Outage> outages = new ArrayList<>();
    for (ResourceConfig service : FaultTable.findServices(forecast.configuration()).toList()) {
      checkLimit.run();
      Effect effect = forecast.effectOn(service);
      if (effect.kind() == Effect.Kind.STAYS_DOWN) {
        outages.add(new Outage(service.id(), causeOf(effect, forecast)));
        service.selfAndDescendants().forEach(part -> unreported.remove(part.id()));
      } else if (effect.kind() == Effect.Kind.MOVES) {
        effect.nodes().stream()
            .flatMap(node -> forecast.findObstacleOn(node, service).stream())
            .findFirst()
            .map(obstacle -> new Outage(service.id(), obstacle.cause(), true))
            .or(() -> findSwitchoverObstacle(service, forecast))
            .ifPresent(outages::add);
      }
    }
    // These are removed, or belong to a service that did not run as a whole.
    for (String primitive : unreported) {
      checkLimit.run();
      outages.add(new Outage(primitive, explainStop(primitive, forecast)));
    }
    return outages;
  }

  private static Optional<Outage> findSwitchoverObstacle(
      ResourceConfig service, Forecast forecast) {
    return forecast
        .ignoredSwitchoverObstacles()
        .filter(each ->
            service
                .selfAndDescendants()
                .anyMatch(part -> part.id().equals(each.subject().resource())))
        .findFirst()
        .map(obstacle -> new Outage(service.id(), obstacle.describe(), true, true));
  }

  private static String explainStop(String primitive, Forecast forecast) {
    if (forecast.configuration().findResource(primitive).isEmpty()) {
      return "it is removed from the configuration";
    }
    return forecast.explanation().stoppedPartsOf(primitive).stream()
        .findFirst()
        .map(StoppedResource::reason)
        .orElse("it is stopped");
  }

  /** Returns why a service stays down, as a clause. */
  public static String causeOf(Effect effect, Forecast result) {
    String reason = Objects.requireNonNullElse(effect.reason(), "the cluster does not recover it");
    return Optional.ofNullable(effect.stopped())
        .map(stopped -> describeOtherNodes(stopped, result).orElse(stopped.reason()))
        .orElse(reason.replaceFirst("\\.$", ""));
  }

  /**
   * Leaves out the node of the imagined fault, which the usual reason describes as a past event.
   */
  private static Optional<String> describeOtherNodes(StoppedResource stopped, Forecast result) {
    List<NodeSuitability> nodes =
        result
            .explanation()
            .explainBriefly(stopped.resource())
            .map(SubjectExplanation::nodes)
            .orElse(List.of());
    List<Optional<String>> obstacles =
        nodes.stream()
            .filter(node -> !result.hasRemoved(node.node()))
            .map(node ->
                Optional.ofNullable(
                    stopped.lacksPromotion() && node.obstacle() == null
                        ? node.promotionObstacle()
                        : node.obstacle()))
            .toList();
    if (obstacles.size() == nodes.size() || obstacles.contains(Optional.<String>empty())) {
      return Optional.empty();
    }
    return Optional.of(
        obstacles.isEmpty()
            ? "there is no other node"
            : obstacles.stream()
                .flatMap(Optional::stream)
                .distinct()
                .limit(MAX_CLAUSES)
                .collect(Collectors.joining(", and ")));
  }
}
