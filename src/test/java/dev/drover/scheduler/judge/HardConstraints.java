package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Dependencies.Dependency;
import dev.drover.scheduler.judge.Dependencies.Type;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Goal 1: says which placements a situation permits. */
final class HardConstraints {
  final Situation situation;
  final Cluster cluster;
  final Dependencies dependencies;
  final List<Service> services;
  private final Map<Service, List<Instances>> choices = new HashMap<>();

  HardConstraints(Situation situation) {
    this.situation = situation;
    cluster = situation.cluster;
    dependencies = new Dependencies(cluster);
    services = cluster.services();
  }

  /** Lists all ways to run a service or leave it stopped, regardless of other services. */
  List<Instances> choicesOf(Service service) {
    return choices.computeIfAbsent(service, this::listChoices);
  }

  private List<Instances> listChoices(Service service) {
    Resource resource = service.resource;
    Set<Instances> found = new LinkedHashSet<>(List.of(Instances.NONE));
    for (String node : cluster.nodes) {
      if (!situation.mayRun(service, node)) {
        continue;
      }
      boolean mayBePromoted = situation.mayBePromoted(service, node);
      for (int onNode = 0; onNode < resource.maxInstancesPerNode; onNode++) {
        for (Instances fewer : List.copyOf(found)) {
          if (fewer.count() < resource.maxInstances) {
            found.add(fewer.plus(node, false));
            if (mayBePromoted && fewer.promoted().isEmpty()) {
              found.add(fewer.plus(node, true));
            }
          }
        }
      }
    }
    return List.copyOf(found);
  }

  /** Returns whether the locations of a service are negative, and no colocation outweighs them. */
  boolean dislikes(Service service, String node) {
    return situation.locationScore(service, Role.ANY, node) < 0
        && dependencies.of(service).stream().noneMatch(each -> each.type() == Type.WITH);
  }

  int loadOn(String node, Placement placement) {
    int load = 0;
    for (Service service : services) {
      load += service.load * Collections.frequency(placement.of(service).nodes(), node);
    }
    return load;
  }

  boolean exceedsCapacity(String node, int load) {
    return cluster.usesCapacity() && load > cluster.capacities.get(node);
  }

  /** Describes each hard constraint that a placement breaks. */
  List<String> findViolations(Placement before, Placement placement) {
    List<String> violations = new ArrayList<>();
    for (Service service : services) {
      Instances instances = placement.of(service);
      if (!choicesOf(service).contains(instances)) {
        violations.add("%s may not run as %s".formatted(service, instances));
      }
      for (String node : Instances.without(instances.nodes(), before.of(service).nodes())) {
        // Colocations add to the total score, in a way that the goals leave open.
        if (dislikes(service, node) && !isColocated(service.resource)) {
          violations.add("%s has a negative score on %s".formatted(service, node));
        }
      }
    }
    for (Dependency each : dependencies.all()) {
      if (!each.isMet(placement.of(each.dependent()), placement.of(each.primary()))) {
        violations.add(
            "%s breaks its relation `%s` to %s"
                .formatted(each.dependent(), Cluster.lowerCase(each.type()), each.primary()));
      }
    }
    for (String node : cluster.nodes) {
      if (exceedsCapacity(node, loadOn(node, placement))) {
        violations.add(node + " is over its capacity");
      }
    }
    return violations;
  }

  private boolean isColocated(Resource resource) {
    return cluster.colocations.stream()
        .anyMatch(each -> each.dependent() == resource || each.primary() == resource);
  }

  /**
   * Returns the instances that run, and may stay on their nodes with all that they must be with.
   */
  Placement healthyPartOf(Placement placement) {
    Placement healthy = Placement.EMPTY;
    for (Service service : services) {
      Instances instances = Instances.NONE;
      for (String node : placement.of(service).nodes()) {
        if (isHealthy(service, Role.ANY, node, placement)) {
          instances = instances.plus(node, isHealthy(service, Role.PROMOTED, node, placement));
        }
      }
      healthy = healthy.with(service, instances);
    }
    return healthy;
  }

  private boolean isHealthy(Service service, Role role, String node, Placement placement) {
    return placement.of(service).nodesWith(role).contains(node)
        && situation.mayRun(service, node)
        && (role != Role.PROMOTED || situation.mayBePromoted(service, node))
        && dependencies.of(service).stream()
            .filter(each -> each.type() == Type.WITH)
            .allMatch(each -> isHealthy(each.primary(), each.role(), node, placement));
  }
}
