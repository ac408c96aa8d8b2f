package dev.drover.daemon.command.check;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The settings that the role {@code operate} may change: the options that stop and start resources,
 * and node attributes that do not affect fencing.
 */
public final class OperatingSettings {
  /** None of them can make a resource active twice. */
  private static final Set<String> STATE_OPTIONS =
      Set.of("target-role", "is-managed", "maintenance");

  /** Node attributes by which a node is fenced, or is not fenced when it is lost. */
  private static final Set<String> FENCING_ATTRIBUTES = Set.of("terminate", "shutdown");

  private OperatingSettings() {}

  /** Returns whether a node attribute could fence a node, or keep it from being fenced. */
  public static boolean isAboutFencing(String attribute) {
    return attribute.startsWith("#") || FENCING_ATTRIBUTES.contains(attribute);
  }

  /** Returns whether an option says if a resource runs, and if the cluster cares for it. */
  public static boolean isStateOption(String name) {
    return STATE_OPTIONS.contains(name);
  }

  /** Returns whether two configurations differ in nothing but these settings. */
  public static boolean isOnlyDifference(Configuration before, Configuration after) {
    return otherSettings(before).equals(otherSettings(after));
  }

  private static Configuration otherSettings(Configuration configuration) {
    return new Configuration(
        configuration.options(),
        configuration.nodes().stream().map(OperatingSettings::withoutAttributes).toList(),
        configuration.resources().stream().map(OperatingSettings::withoutState).toList(),
        configuration.locations(),
        configuration.colocations(),
        configuration.orders(),
        configuration.tickets(),
        configuration.resourceDefaults(),
        configuration.operationDefaults(),
        configuration.fencingLevels(),
        configuration.tags(),
        configuration.alerts());
  }

  private static NodeConfig withoutAttributes(NodeConfig node) {
    return new NodeConfig(
        node.id(),
        node.name(),
        node.kind(),
        without(node.attributes(), name -> !isAboutFencing(name)),
        node.utilization(),
        node.score());
  }

  private static ResourceConfig withoutState(ResourceConfig resource) {
    return new ResourceConfig(
        resource.id(),
        resource.kind(),
        resource.agent(),
        resource.template(),
        without(resource.meta(), OperatingSettings::isStateOption),
        resource.parameters(),
        resource.utilization(),
        resource.operations(),
        resource.members().stream().map(OperatingSettings::withoutState).toList(),
        resource.container());
  }

  private static List<SettingSet> without(List<SettingSet> sets, Predicate<String> isRemoved) {
    return sets.stream()
        .map(
            set -> {
              Map<String, String> values = new LinkedHashMap<>(set.values());
              values.keySet().removeIf(isRemoved);
              return new SettingSet(set.id(), set.score(), set.condition(), values);
            })
        .filter(set -> !set.values().isEmpty())
        .toList();
  }
}
