package dev.drover.analysis.readiness;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.InitialStatus;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.signer.chain.ChainSource;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the services to which the configuration gives no other node, such as one that is tied to
 * its machine, or a follower that runs only on the backup. It simulates a cluster without any
 * obstacle: all nodes are as healthy as the lost one, and no command, capacity or policy restricts
 * them.
 */
final class IntendedPlacement {
  private static final String STANDBY = "standby";
  private static final Set<String> NODE_MODES = Set.of(STANDBY, "maintenance");

  private record Comparison(Forecast withNode, Forecast withoutNode) {}

  private final LiveCluster cluster;
  private final Instant now;
  private final Map<String, Comparison> comparisons = new HashMap<>();

  IntendedPlacement(LiveCluster cluster, Instant now) {
    this.cluster = cluster;
    this.now = now;
  }

  /** Whether the configuration leaves a service no place without a node. */
  boolean dependsOn(ResourceConfig service, String node) {
    Comparison comparison = comparisons.computeIfAbsent(node, this::compare);
    return !comparison.withNode.effectOn(service).nodes().isEmpty()
        && comparison.withoutNode.effectOn(service).nodes().isEmpty();
  }

  private Comparison compare(String node) {
    Forecast withNode = rehearse(healthyState(node), now, List.of());
    ScenarioEvent standby = new ConfigurationChange.NodeAttributes(node, Map.of(STANDBY, "true"));
    return new Comparison(
        withNode,
        withNode
            .finalView()
            .map(view -> rehearse(view.state(), withNode.endTime(), List.of(standby)))
            .orElse(withNode));
  }

  private Forecast rehearse(ClusterState state, Instant time, List<ScenarioEvent> events) {
    return new Forecaster(
            cluster.builtInPlanner(), state, time, cluster.votes().voters().size(), cluster.check())
        .run(events, List.of());
  }

  private ClusterState healthyState(String model) {
    Configuration present = cluster.state().configuration();
    Configuration configuration =
        ConfigurationSettings.replaceSets(present, IntendedPlacement::withoutObstacles)
            .withLocations(
                present.locations().stream()
                    .filter(each -> !LocationConstraint.isMadeByCommand(each.id()))
                    .toList());
    ReportedClusterStatus status = cluster.state().status();
    Map<String, String> attributes =
        new TreeMap<>(status.findNode(model).map(NodeState::attributes).orElse(Map.of()));
    attributes.keySet().removeIf(RememberedAttributes::isClusterAttribute);
    ChainSource.allOf(present).forEach(chain -> attributes.remove(chain.attribute()));
    // Some agents store their scores permanently. These describe a node's health too.
    present.findNode(model).stream()
        .flatMap(node -> SettingSet.combine(node.attributes()).entrySet().stream())
        .filter(attribute -> PromotionScoreAttribute.matches(attribute.getKey()))
        .forEach(score -> attributes.putIfAbsent(score.getKey(), score.getValue()));
    StatusDraft healthy =
        new StatusDraft(
            InitialStatus.allOnline(
                new ClusterState(configuration, status.withMemory(ClusterMemory.EMPTY))));
    configuration
        .memberNodes()
        .forEach(node -> healthy.node(node.name()).attributes().putAll(attributes));
    return healthy.toState();
  }

  private static List<SettingSet> withoutObstacles(
      Section section, String owner, List<SettingSet> sets) {
    return switch (section) {
      case NODE_ATTRIBUTES ->
          SettingSet.without(
              sets,
              name ->
                  NODE_MODES.contains(name)
                      || PromotionScoreAttribute.matches(name)
                      || IneligibilityAttribute.matches(name));
      case RESOURCE_UTILIZATION -> List.of();
      default -> sets;
    };
  }
}
