package dev.drover.policy;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.scenario.ConfigurationChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks live migration: if only location constraints or node attributes change, a resource with
 * {@code allow-migrate} runs throughout its move between members. Resources with orders or
 * colocations may have to stop for others.
 */
final class LiveMigrationCheck {
  private LiveMigrationCheck() {}

  /** Returns a sentence for each interruption. */
  static List<String> findViolations(StepReport step) {
    List<String> violations = new ArrayList<>();
    boolean onlyPlaces =
        step.step().events().stream()
            .allMatch(event ->
                event instanceof ConfigurationChange.ConstraintsAdded
                    || event instanceof ConfigurationChange.NodeAttributes);
    for (ResourceConfig resource : step.configuration().resources()) {
      String name = resource.id();
      String from = onlyMemberOf(step.configuration(), step.servicesBefore(), name);
      String to = onlyMemberOf(step.configuration(), step.servicesAfter(), name);
      if (!onlyPlaces
          || from == null
          || to == null
          || from.equals(to)
          || !mayMigrate(resource)
          || hasOrderOrColocation(step.configuration(), name)) {
        continue;
      }
      for (StateChange moment : step.stateChanges()) {
        if (nodesOf(moment.runningServices(), name).isEmpty()) {
          violations.add(
              "%s is down after %s on its way from %s to %s"
                  .formatted(name, moment.cause(), from, to));
        }
      }
    }
    return violations;
  }

  private static boolean mayMigrate(ResourceConfig resource) {
    return resource.kind() == ResourceKind.PRIMITIVE
        && resource.meta().stream()
            .anyMatch(set -> "true".equals(set.values().get("allow-migrate")));
  }

  private static boolean hasOrderOrColocation(Configuration configuration, String name) {
    Stream<String> ordered = configuration.orders().stream().flatMap(LiveMigrationCheck::names);
    Stream<String> colocated =
        configuration.colocations().stream().flatMap(LiveMigrationCheck::names);
    return Stream.concat(ordered, colocated).anyMatch(name::equals);
  }

  private static Stream<String> names(OrderConstraint order) {
    return Stream.concat(
        Stream.of(String.valueOf(order.first()), String.valueOf(order.then())),
        order.sets().stream().flatMap(set -> set.resources().stream()));
  }

  private static Stream<String> names(ColocationConstraint colocation) {
    return Stream.concat(
        Stream.of(String.valueOf(colocation.dependent()), String.valueOf(colocation.primary())),
        colocation.sets().stream().flatMap(set -> set.resources().stream()));
  }

  /**
   * Returns the only member on which the resource runs; null if there is none, or more than one.
   */
  private static @Nullable String onlyMemberOf(
      Configuration configuration, Map<String, Map<String, Role>> running, String name) {
    Set<String> nodes = nodesOf(running, name);
    return nodes.size() == 1
        ? configuration.nodes().stream()
            .map(NodeConfig::name)
            .filter(nodes::contains)
            .filter(node -> configuration.resources().stream().noneMatch(r -> r.id().equals(node)))
            .findFirst()
            .orElse(null)
        : null;
  }

  private static Set<String> nodesOf(Map<String, Map<String, Role>> running, String name) {
    Set<String> nodes = new TreeSet<>();
    running.forEach((node, services) -> {
      if (services.containsKey(name)) {
        nodes.add(node);
      }
    });
    return nodes;
  }
}
