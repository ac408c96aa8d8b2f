package dev.drover.simulator.scenario;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.ConstraintsByType;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a change that an operator makes to the configuration. */
public sealed interface ConfigurationChange extends ScenarioEvent {
  /** Returns the configuration after the change. */
  Configuration applyTo(Configuration before);

  /** Changes cluster options. An empty value removes the option. */
  record ClusterOptions(Map<String, String> values) implements ConfigurationChange {
    @Override
    public Configuration applyTo(Configuration before) {
      return ConfigurationSettings.replaceSets(
          before,
          (section, owner, sets) ->
              section == Section.CLUSTER_OPTIONS
                  ? setValues(sets, "cib-bootstrap-options", values)
                  : sets);
    }

    @Override
    public String description() {
      return "the cluster gets " + describeValues(values);
    }
  }

  /** Changes the options of a resource. An empty value removes the option. */
  record ResourceOptions(String resource, Map<String, String> values)
      implements ConfigurationChange {
    @Override
    public Configuration applyTo(Configuration before) {
      return ConfigurationSettings.replaceSets(
          before,
          (section, owner, sets) ->
              section == Section.RESOURCE_OPTIONS && owner.equals(resource)
                  ? setValues(sets, resource + "-options", values)
                  : sets);
    }

    @Override
    public String description() {
      return resource + " gets " + describeValues(values);
    }
  }

  /** Changes permanent attributes of a node. An empty value removes the attribute. */
  record NodeAttributes(String node, Map<String, String> values) implements ConfigurationChange {
    @Override
    public Configuration applyTo(Configuration before) {
      boolean isListed = before.findNode(node).isPresent();
      return ConfigurationSettings.replaceSets(
          isListed ? before : RemoteNodes.declaredIn(before),
          (section, owner, sets) ->
              section == Section.NODE_ATTRIBUTES && owner.equals(node)
                  ? setValues(sets, node + "-attributes", values)
                  : sets);
    }

    @Override
    public String description() {
      return node + " gets " + describeValues(values);
    }
  }

  /** Adds constraints. */
  record ConstraintsAdded(ConstraintsByType constraints) implements ConfigurationChange {
    @Override
    public Configuration applyTo(Configuration before) {
      return before.withConstraints(
          new ConstraintsByType(
              Stream.concat(before.locations().stream(), constraints.locations().stream()).toList(),
              Stream.concat(before.colocations().stream(), constraints.colocations().stream())
                  .toList(),
              Stream.concat(before.orders().stream(), constraints.orders().stream()).toList(),
              Stream.concat(before.tickets().stream(), constraints.tickets().stream()).toList()));
    }

    @Override
    public String description() {
      return "the constraint " + String.join(", ", constraints.ids()) + " is added";
    }
  }

  /** Removes a constraint. */
  record ConstraintRemoved(String id) implements ConfigurationChange {
    @Override
    public Configuration applyTo(Configuration before) {
      return before.withConstraints(
          new ConstraintsByType(
              before.locations().stream().filter(each -> !each.id().equals(id)).toList(),
              before.colocations().stream().filter(each -> !each.id().equals(id)).toList(),
              before.orders().stream().filter(each -> !each.id().equals(id)).toList(),
              before.tickets().stream().filter(each -> !each.id().equals(id)).toList()));
    }

    @Override
    public String description() {
      return "the constraint " + id + " is removed";
    }
  }

  /**
   * Removes a resource with its members, and the group, clone or bundle that it leaves without any.
   * No constraint may refer to them.
   */
  record ResourceRemoved(String resource) implements ConfigurationChange {
    @Override
    public Configuration applyTo(Configuration before) {
      return before.withResources(withoutResource(before.resources(), resource));
    }

    @Override
    public String description() {
      return resource + " is removed from the configuration";
    }
  }

  private static String describeValues(Map<String, String> values) {
    return values.entrySet().stream()
        .map(each ->
            each.getValue().isEmpty()
                ? "no " + each.getKey()
                : each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(", "));
  }

  /**
   * Puts values into the first set without a condition. If there is none, a new set is added in
   * front.
   */
  private static List<SettingSet> setValues(
      List<SettingSet> sets, String newSetId, Map<String, String> values) {
    List<SettingSet> result = new ArrayList<>(sets);
    int index = 0;
    while (index < result.size() && result.get(index).condition() != null) {
      index++;
    }
    if (index == result.size()) {
      index = 0;
      result.add(0, SettingSet.unconditional(newSetId, Map.of()));
    }
    SettingSet old = result.get(index);
    Map<String, String> merged = new LinkedHashMap<>(old.values());
    values.forEach(
        (name, value) -> merged.compute(name, (key, former) -> value.isEmpty() ? null : value));
    result.set(index, old.withValues(merged));
    return List.copyOf(result);
  }

  private static List<ResourceConfig> withoutResource(List<ResourceConfig> resources, String id) {
    return resources.stream()
        .filter(each -> !each.id().equals(id))
        .map(
            each -> each.with(each.meta(), each.utilization(), withoutResource(each.members(), id)))
        .filter(each ->
            each.kind() == ResourceKind.PRIMITIVE
                || each.container() != null
                || !each.members().isEmpty())
        .toList();
  }
}
