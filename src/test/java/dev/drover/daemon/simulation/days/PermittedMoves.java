package dev.drover.daemon.simulation.days;

import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Works out whether a healthy service may be moved so that another resource can run. It reads only
 * the configuration and the machines, and permits no move of a clone, or for a clone.
 */
final class PermittedMoves {
  /**
   * A machine.
   *
   * @param isUsable whether resources may start there
   * @param running the primitives that work there
   * @param failedStarts the primitives whose start has failed there
   */
  record Node(String name, boolean isUsable, Set<String> running, Set<String> failedStarts) {}

  private final Configuration configuration;
  private final ResourceConfig service;
  private final List<Node> nodes;

  PermittedMoves(Configuration configuration, String service, List<Node> nodes) {
    this.configuration = configuration;
    this.service = configuration.findResource(service).orElseThrow();
    this.nodes = nodes;
  }

  /** Returns a resource for which the service may leave its host. */
  Optional<ResourceConfig> findBeneficiary(String host) {
    return configuration.resources().stream()
        .filter(other -> !other.equals(service) && isDown(other) && mayDisplace(other, host))
        .filter(other -> !canRun(other, host) && canRunAfterMove(other))
        .findFirst();
  }

  static List<String> primitivesOf(ResourceConfig resource) {
    return resource
        .selfAndDescendants()
        .filter(each -> each.kind() == ResourceKind.PRIMITIVE)
        .map(ResourceConfig::id)
        .toList();
  }

  private boolean isDown(ResourceConfig resource) {
    return !option(resource, "target-role").equalsIgnoreCase("stopped")
        && nodes.stream().noneMatch(node -> node.running.containsAll(primitivesOf(resource)));
  }

  private boolean mayDisplace(ResourceConfig other, String host) {
    if (service.kind() == ResourceKind.CLONE
        || other.kind() == ResourceKind.CLONE
        || option(other, "critical").equals("false")
        || colocationOf(other).filter(each -> Boolean.FALSE.equals(each.influence())).isPresent()) {
      return false;
    }
    Score colocation = colocationScore(other);
    boolean isHeld =
        score(service, "resource-stickiness").isInfinity() || location(service, host).isInfinity();
    boolean hasPriority = score(other, "priority").compareTo(score(service, "priority")) >= 0;
    return colocation.isInfinity() || (!isHeld && (colocation.isMinusInfinity() || hasPriority));
  }

  private boolean canRunAfterMove(ResourceConfig other) {
    return nodes.stream()
        .anyMatch(target -> accepts(target, List.of(service)) && canRun(other, target.name));
  }

  /** Whether a resource has a node while the service is on some host. */
  private boolean canRun(ResourceConfig other, String host) {
    Score colocation = colocationScore(other);
    return nodes.stream()
        .anyMatch(node ->
            node.name.equals(host)
                ? !colocation.isMinusInfinity() && accepts(node, List.of(service, other))
                : !colocation.isInfinity() && accepts(node, List.of(other)));
  }

  private boolean accepts(Node node, List<ResourceConfig> resources) {
    Set<String> primitives = new HashSet<>(node.running);
    primitives.removeAll(primitivesOf(service));
    for (ResourceConfig resource : resources) {
      if (location(resource, node.name).isNegative()
          || !Collections.disjoint(node.failedStarts, primitivesOf(resource))) {
        return false;
      }
      primitives.addAll(primitivesOf(resource));
    }
    return node.isUsable && hasCapacity(node, primitives);
  }

  private boolean hasCapacity(Node node, Set<String> primitives) {
    Map<String, String> options = SettingSet.combine(configuration.options());
    if (options.getOrDefault("placement-strategy", "default").equals("default")) {
      return true;
    }
    Map<String, Long> free = new HashMap<>();
    SettingSet.combine(configuration.findNode(node.name).orElseThrow().utilization())
        .forEach((name, amount) -> free.put(name, Long.parseLong(amount)));
    for (String primitive : primitives) {
      SettingSet.combine(configuration.findResource(primitive).orElseThrow().utilization())
          .forEach((name, amount) -> free.merge(name, -Long.parseLong(amount), Long::sum));
    }
    return free.values().stream().allMatch(amount -> amount >= 0);
  }

  private Optional<ColocationConstraint> colocationOf(ResourceConfig dependent) {
    return configuration.colocations().stream()
        .filter(each -> dependent.id().equals(each.dependent()))
        .filter(each -> service.id().equals(each.primary()))
        .findFirst();
  }

  private Score colocationScore(ResourceConfig dependent) {
    return colocationOf(dependent).map(ColocationConstraint::score).orElse(Score.ZERO);
  }

  private Score location(ResourceConfig resource, String node) {
    return configuration.locations().stream()
        .filter(each -> resource.id().equals(each.resource()) && node.equals(each.node()))
        .map(LocationConstraint::score)
        .filter(Objects::nonNull)
        .reduce(Score.ZERO, Score::plus);
  }

  private Score score(ResourceConfig resource, String name) {
    return Score.parse(option(resource, name), Score.ZERO);
  }

  /** Returns an option of a resource, else that of its first member with one, else the default. */
  private String option(ResourceConfig resource, String name) {
    return resource
        .selfAndDescendants()
        .map(each -> SettingSet.combine(each.meta()).get(name))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(SettingSet.combine(configuration.resourceDefaults()).getOrDefault(name, ""));
  }
}
