package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Resource.Kind;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The judge's own model of a configuration. It changes only while it is generated. */
final class Cluster {
  static final int INFINITY = 1_000_000;

  /** The fencing device, which every cluster has. The judge ignores where it runs. */
  static final String FENCING_DEVICE = "fence";

  /** The placement strategy. All but the default one respect capacities. */
  enum Strategy {
    DEFAULT,
    UTILIZATION,
    BALANCED,
    MINIMAL
  }

  enum Role {
    ANY,
    PROMOTED,
    UNPROMOTED
  }

  enum Action {
    START,
    STOP,
    PROMOTE
  }

  /** A score on a node for a resource or a member of a group, whose name is the target. */
  record Location(String target, Role role, String node, int score) {
    String id() {
      String verb = score < 0 ? "avoids" : "prefers";
      return String.join("-", target, lowerCase(role), verb, node, scoreText(Math.abs(score)));
    }

    boolean appliesTo(Service service) {
      return target.equals(service.id) || target.equals(service.resource.id);
    }
  }

  record Colocation(
      Resource dependent, Resource primary, Role primaryRole, int score, boolean hasInfluence) {
    boolean isMandatory() {
      return Math.abs(score) == INFINITY;
    }
  }

  /** An order. It is symmetrical unless it contains a stop. */
  record Order(
      Action firstAction, Resource first, Action thenAction, Resource then, boolean isMandatory) {
    boolean isSymmetrical() {
      return firstAction != Action.STOP && thenAction != Action.STOP;
    }
  }

  final List<String> nodes = new ArrayList<>();
  final Map<String, Integer> capacities = new TreeMap<>();
  final List<Resource> resources = new ArrayList<>();
  final List<Location> locations = new ArrayList<>();
  final List<Colocation> colocations = new ArrayList<>();
  final List<Order> orders = new ArrayList<>();
  Strategy strategy = Strategy.DEFAULT;
  boolean isOptIn;
  int failureThreshold = 1;

  Cluster(int nodeCount) {
    IntStream.rangeClosed(1, nodeCount).forEach(number -> nodes.add("n" + number));
  }

  List<Service> services() {
    return resources.stream().flatMap(resource -> resource.services.stream()).toList();
  }

  boolean usesCapacity() {
    return strategy != Strategy.DEFAULT;
  }

  Resource addPrimitive(String id) {
    return add(new Resource(id, Kind.PRIMITIVE, List.of(id)));
  }

  Resource addGroup(String id, List<String> members) {
    return add(new Resource(id, Kind.GROUP, members));
  }

  Resource addClone(String service, Kind kind, int maxInstances) {
    Resource clone = add(new Resource(service + "-clone", kind, List.of(service)));
    clone.maxInstances = maxInstances;
    return clone;
  }

  private Resource add(Resource resource) {
    resources.add(resource);
    return resource;
  }

  void locate(String target, Role role, String node, int score) {
    Location location = new Location(target, role, node, score);
    if (!locations.contains(location)) {
      locations.add(location);
    }
  }

  void colocate(Resource dependent, Resource primary, Role primaryRole, int score) {
    colocations.add(new Colocation(dependent, primary, primaryRole, score, true));
  }

  /** Makes a resource start after another one has started, or has been promoted. */
  void startAfter(Resource then, Action firstAction, Resource first) {
    orders.add(new Order(firstAction, first, Action.START, then, true));
  }

  /** Returns the same cluster with its nodes, resources and constraints in another order. */
  Cluster shuffled(Random random) {
    Cluster copy = new Cluster(0);
    addShuffled(nodes, copy.nodes, random);
    addShuffled(resources, copy.resources, random);
    addShuffled(locations, copy.locations, random);
    addShuffled(colocations, copy.colocations, random);
    addShuffled(orders, copy.orders, random);
    copy.capacities.putAll(capacities);
    copy.strategy = strategy;
    copy.isOptIn = isOptIn;
    copy.failureThreshold = failureThreshold;
    return copy;
  }

  private static <T> void addShuffled(List<T> source, List<T> target, Random random) {
    target.addAll(source);
    Collections.shuffle(target, random);
  }

  /** Returns a score as a configuration spells it. */
  static String scoreText(int score) {
    return Integer.toString(score).replace(Integer.toString(INFINITY), "INFINITY");
  }

  static String roleText(Role role) {
    return role.name().charAt(0) + lowerCase(role).substring(1);
  }

  static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
