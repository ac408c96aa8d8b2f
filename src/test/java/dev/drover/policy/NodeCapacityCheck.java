package dev.drover.policy;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.plan.ResourceAssessment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that the resources on each node do not exceed its capacity, if the placement strategy uses
 * capacity.
 */
final class NodeCapacityCheck {
  private NodeCapacityCheck() {}

  /** Returns a sentence for each overloaded node. */
  static List<String> findViolations(IdleCluster cluster) {
    if (cluster.option("placement-strategy", "default").equals("default")) {
      return List.of();
    }
    Map<String, Integer> used = new HashMap<>();
    for (ResourceConfig service : services(cluster.configuration().resources()).toList()) {
      int needs = cpu(service.utilization());
      for (ResourceAssessment view : cluster.resourceLocations().primitives(service.id())) {
        if (view.kind() == ResourceKind.PRIMITIVE && needs > 0) {
          if (!cluster.resourceLocations().isControllable(service.id())) {
            return List.of();
          }
          view.activeOn().forEach(node -> used.merge(node, needs, Integer::sum));
        }
      }
    }
    List<String> violations = new ArrayList<>();
    for (NodeConfig node : cluster.configuration().nodes()) {
      int capacity = cpu(node.utilization());
      if (!node.utilization().isEmpty() && used.getOrDefault(node.name(), 0) > capacity) {
        violations.add(
            node.name() + " uses " + used.get(node.name()) + " of a capacity of " + capacity);
      }
    }
    return violations;
  }

  private static int cpu(List<SettingSet> utilization) {
    return utilization.stream()
        .map(set -> set.values().getOrDefault("cpu", "0"))
        .mapToInt(Integer::parseInt)
        .sum();
  }

  private static Stream<ResourceConfig> services(List<ResourceConfig> resources) {
    return resources.stream()
        .flatMap(each ->
            each.kind() == ResourceKind.PRIMITIVE ? Stream.of(each) : services(each.members()));
  }
}
