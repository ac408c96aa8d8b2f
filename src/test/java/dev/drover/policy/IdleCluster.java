package dev.drover.policy;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.simulator.StepReport;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * An idle cluster, with its configuration at that time.
 *
 * @param resourceLocations the nodes on which each resource is active
 */
record IdleCluster(
    StepReport.PartitionView view,
    Instant now,
    Configuration configuration,
    ResourceLocations resourceLocations) {
  static IdleCluster of(StepReport.PartitionView view, Instant now) {
    Configuration configuration = view.state().configuration();
    return new IdleCluster(
        view,
        now,
        configuration,
        new ResourceLocations(view.assessment(), configuration, TicketCheck.frozen(view.state())));
  }

  /** Returns the nodes with the states that the rules concluded. */
  List<NodeAssessment> nodes() {
    return view.assessment().nodes();
  }

  /** Returns the value of a cluster option, or the given default if it is not set. */
  String option(String name, String defaultValue) {
    return value(configuration.options(), name).orElse(defaultValue);
  }

  /** Returns a resource option from the first set whose condition holds now. */
  Optional<String> option(ResourceConfig resource, String name) {
    return value(resource.meta(), name);
  }

  private Optional<String> value(List<SettingSet> sets, String name) {
    return sets.stream()
        .filter(set ->
            set.condition() == null
                || DateConditionEvaluator.holds(set.condition(), now, part -> false))
        .map(set -> set.values().get(name))
        .filter(value -> value != null)
        .findFirst();
  }

  /** Returns a node's permanent attributes and {@code #uname}, for conditions. */
  Map<String, String> attributes(String name) {
    Map<String, String> attributes = new LinkedHashMap<>();
    attributes.put("#uname", name);
    for (NodeConfig node : configuration.nodes()) {
      if (node.name().equals(name)) {
        node.attributes().forEach(set -> attributes.putAll(set.values()));
      }
    }
    return attributes;
  }

  /** Returns the worst colour among a node's health attributes; green if it has none. */
  String healthColour(NodeAssessment node) {
    Set<String> colours = new TreeSet<>();
    view.state().status().nodes().stream()
        .filter(state -> state.name().equals(node.name()))
        .flatMap(state -> state.attributes().entrySet().stream())
        .filter(attribute -> attribute.getKey().startsWith("#health"))
        .forEach(attribute -> colours.add(attribute.getValue().toLowerCase(Locale.ROOT)));
    return colours.contains("red") ? "red" : colours.contains("yellow") ? "yellow" : "green";
  }
}
