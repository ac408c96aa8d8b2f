package dev.drover.executor.check;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.NodeState;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the values that checks last published on nodes where their service has failed since.
 *
 * <p>The value of a lost node, or of a service that an operator has stopped, does not count: the
 * source may have been reset meanwhile.
 */
public final class FormerValues {
  private FormerValues() {}

  /** Returns the last values of an attribute on the online nodes that lost it with a failure. */
  public static List<String> of(String attribute, ClusterState state) {
    List<String> publishers =
        state
            .configuration()
            .allResources()
            .filter(resource -> publishes(resource, attribute))
            .map(ResourceConfig::id)
            .toList();
    return state.status().nodes().stream()
        .filter(node -> node.belongsToCluster() && !node.attributes().containsKey(attribute))
        .filter(node -> publishers.stream().anyMatch(resource -> hasFailed(resource, node)))
        .flatMap(node -> Stream.ofNullable(state.status().memory().attributes().get(node.name())))
        .flatMap(remembered -> Stream.ofNullable(remembered.values().get(attribute)))
        .map(value -> value.text())
        .toList();
  }

  private static boolean publishes(ResourceConfig resource, String attribute) {
    return CheckConfig.in(SettingSet.combine(resource.meta())).stream()
        .anyMatch(check -> attribute.equals(check.attribute()));
  }

  private static boolean hasFailed(String resource, NodeState node) {
    return node.attributes().keySet().stream()
        .anyMatch(name -> name.startsWith(FailCount.PREFIX) && FailCount.contains(name, resource));
  }
}
