package dev.drover.scheduler.judge;

import static dev.drover.scheduler.judge.Cluster.INFINITY;

import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Cluster.Strategy;
import dev.drover.scheduler.judge.Patterns.Pattern;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.List;

/** Generates a cluster of one to three patterns, with random priorities, scores and capacities. */
final class ClusterGenerator {
  static final int MAX_SERVICES = 11;

  private final Dice dice;
  private final Cluster cluster;

  private ClusterGenerator(Dice dice) {
    this.dice = dice;
    cluster = new Cluster(dice.oneOf(2, 2, 3, 3, 4));
  }

  static Cluster generate(Dice dice) {
    ClusterGenerator generator;
    do {
      generator = new ClusterGenerator(dice);
      generator.addPatterns();
    } while (generator.cluster.services().size() > MAX_SERVICES);
    generator.addOptions();
    generator.addCapacities();
    generator.addLocations();
    // This is drawn last, so that the saved seeds keep the rest of their clusters.
    if (generator.cluster.services().size() <= MAX_SERVICES / 3
        && !generator.cluster.isOptIn
        && dice.percent(30)) {
      new Patterns(generator.cluster, dice, "d-").addInterleavedClone();
    }
    return generator.cluster;
  }

  private void addPatterns() {
    for (String prefix : List.of("a-", "b-", "c-").subList(0, dice.oneOf(1, 1, 2, 2, 3))) {
      Pattern pattern =
          dice.percent(12) ? Pattern.VIRTUAL_MACHINES : dice.oneOf(List.of(Pattern.values()));
      new Patterns(cluster, dice, prefix).add(pattern);
    }
  }

  private void addOptions() {
    cluster.failureThreshold = dice.oneOf(1, 1, 2, 3);
    boolean hasPriorities = dice.percent(45);
    int usualStickiness = drawStickiness();
    for (Resource resource : cluster.resources) {
      resource.priority = hasPriorities ? dice.oneOf(0, 0, 5, 10) : 0;
      resource.stickiness = dice.percent(85) ? usualStickiness : drawStickiness();
      if (!resource.isClone() && dice.percent(6)) {
        resource.services.forEach(service -> service.isCritical = false);
      }
    }
  }

  private int drawStickiness() {
    return dice.oneOf(0, 0, 1, 100, 100, 100, 1000, INFINITY);
  }

  /** Makes the nodes about as large as their share of the load, so that they often are full. */
  private void addCapacities() {
    boolean hasLoad = cluster.services().stream().anyMatch(service -> service.load > 0);
    if (!hasLoad && dice.percent(75)) {
      return;
    }
    cluster.strategy =
        dice.oneOf(
            List.of(
                Strategy.UTILIZATION, Strategy.UTILIZATION, Strategy.BALANCED, Strategy.MINIMAL));
    int total = 0;
    for (Service service : cluster.services()) {
      if (service.load == 0) {
        service.load = service.resource.isClone() ? dice.oneOf(0, 0, 1) : dice.oneOf(0, 1, 1, 2);
      }
      total += service.load * service.resource.maxInstances;
    }
    int share = total / cluster.nodes.size();
    int usualCapacity = Math.max(2, share + dice.between(0, 3));
    for (String node : cluster.nodes) {
      cluster.capacities.put(node, usualCapacity + dice.oneOf(0, 0, 0, -1, 2));
    }
  }

  private void addLocations() {
    cluster.isOptIn = dice.percent(12);
    for (Resource resource : cluster.resources) {
      List<String> nodes = new ArrayList<>(cluster.nodes);
      if (cluster.isOptIn) {
        if (dice.percent(40)) {
          nodes.remove(dice.oneOf(nodes));
        }
        nodes.forEach(node -> cluster.locate(resource.id, Role.ANY, node, dice.oneOf(0, 0, 10)));
      }
      while (dice.percent(28)) {
        addLocation(resource, dice.oneOf(nodes));
      }
    }
  }

  private void addLocation(Resource resource, String node) {
    if (resource.isPromotable()) {
      cluster.locate(resource.id, Role.PROMOTED, node, dice.oneOf(50, 200, INFINITY, -INFINITY));
    } else {
      int score = dice.oneOf(20, 50, 50, 200, -50, -50, INFINITY, -INFINITY);
      cluster.locate(resource.id, Role.ANY, node, score);
    }
  }
}
