package dev.drover.scheduler.judge;

import static dev.drover.scheduler.judge.Cluster.INFINITY;

import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * What a scheduler has made of one event.
 *
 * @param before the settled placement before the event
 * @param healthy the part of that placement which the event has left healthy
 * @param after the settled placement after the event
 */
record Outcome(HardConstraints constraints, Placement before, Placement healthy, Placement after) {
  static Outcome of(Situation situation, Placement before, Placement after) {
    HardConstraints constraints = new HardConstraints(situation);
    return new Outcome(constraints, before, constraints.healthyPartOf(before), after);
  }

  Outcome endingIn(Placement other) {
    return new Outcome(constraints, before, healthy, other);
  }

  Dependencies dependencies() {
    return constraints.dependencies;
  }

  /** Returns the healthy instances of a service, except those that have stopped for good. */
  Instances survivors(Service service) {
    Instances ofHealthy = healthy.of(service);
    Instances ofAfter = after.of(service);
    return new Instances(
        surviving(ofHealthy.nodes(), ofAfter.nodes()),
        surviving(ofHealthy.promoted(), ofAfter.promoted()));
  }

  private static List<String> surviving(List<String> healthyNodes, List<String> nodes) {
    return nodes.size() >= healthyNodes.size()
        ? healthyNodes
        : Instances.without(healthyNodes, Instances.without(healthyNodes, nodes));
  }

  /** Returns whether a stickiness or a location of INFINITY holds a service where it is healthy. */
  boolean isHeld(Service service) {
    Situation situation = constraints.situation;
    return healthy.of(service).nodes().stream()
        .anyMatch(node ->
            service.resource.stickiness == INFINITY
                || situation.locationScore(service, Role.ANY, node) == INFINITY
                || situation.locationScore(service, Role.PROMOTED, node) == INFINITY);
  }

  /**
   * Lists what a better placement may do with each service. It changes only the part of the cluster
   * around one service, and uses no further node on which a total score might be negative.
   */
  Map<Service, List<Instances>> choicesAround(
      Service centre, BiPredicate<Service, Instances> test) {
    Set<Service> part = dependencies().partOf(centre);
    Map<Service, List<Instances>> choices = new HashMap<>();
    for (Service service : constraints.services) {
      Instances present = after.of(service);
      List<String> disliked =
          constraints.cluster.nodes.stream()
              .filter(node -> !present.nodes().contains(node))
              .filter(node -> constraints.dislikes(service, node))
              .toList();
      List<Instances> all =
          part.contains(service) ? constraints.choicesOf(service) : List.of(present);
      choices.put(
          service,
          all.stream()
              .filter(choice -> Collections.disjoint(choice.nodes(), disliked))
              .filter(choice -> test.test(service, choice))
              .sorted(
                  Comparator.comparing((Instances choice) -> !choice.equals(present))
                      .thenComparing(choice -> -choice.count() - choice.promoted().size()))
              .toList());
    }
    return choices;
  }
}
