package dev.drover.scheduler.judge;

import static dev.drover.scheduler.judge.Cluster.INFINITY;

import dev.drover.scheduler.judge.Cluster.Location;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Event.Failure;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A cluster, and what the events so far have done to it. */
final class Situation {
  final Cluster cluster;
  final List<String> lostNodes = new ArrayList<>();
  final List<String> standbyNodes = new ArrayList<>();
  final List<Resource> disabled = new ArrayList<>();
  final List<Location> bans = new ArrayList<>();
  final List<Failure> failures = new ArrayList<>();

  Situation(Cluster cluster) {
    this.cluster = cluster;
  }

  List<String> availableNodes() {
    return cluster.nodes.stream()
        .filter(node -> !lostNodes.contains(node) && !standbyNodes.contains(node))
        .toList();
  }

  List<Location> locations() {
    return Stream.concat(cluster.locations.stream(), bans.stream()).toList();
  }

  /** Adds up the locations of a service for a role on a node. A ban outweighs everything. */
  int locationScore(Service service, Role role, String node) {
    int sum = 0;
    boolean isInfinite = false;
    for (Location location : locationsOn(service, role, node)) {
      if (location.score() == -INFINITY) {
        return -INFINITY;
      }
      isInfinite |= location.score() == INFINITY;
      sum += location.score();
    }
    return isInfinite ? INFINITY : sum;
  }

  /**
   * Returns whether a service may run on a node, regardless of finite scores and other services.
   */
  boolean mayRun(Service service, String node) {
    boolean isNamed =
        locationsOn(service, Role.ANY, node).stream().anyMatch(location -> location.score() >= 0);
    return availableNodes().contains(node)
        && !disabled.contains(service.resource)
        && (isNamed || !cluster.isOptIn)
        && locationScore(service, Role.ANY, node) > -INFINITY
        && Collections.frequency(failures, new Failure(service, node)) < cluster.failureThreshold;
  }

  boolean mayBePromoted(Service service, String node) {
    int score = service.resource.promotionScore(node) + locationScore(service, Role.PROMOTED, node);
    return score >= 0 && mayRun(service, node);
  }

  private List<Location> locationsOn(Service service, Role role, String node) {
    return Stream.concat(cluster.locations.stream(), bans.stream())
        .filter(each -> each.role() == role && each.node().equals(node) && each.appliesTo(service))
        .toList();
  }
}
