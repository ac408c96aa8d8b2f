package dev.drover.policy;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.simulator.StepReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks an idle cluster: all mandatory constraints hold for the resources that the cluster can
 * control.
 */
final class IdleClusterCheck {
  private final IdleCluster cluster;
  private final Configuration configuration;
  private final ResourceLocations resourceLocations;
  private final List<String> violations = new ArrayList<>();

  private IdleClusterCheck(IdleCluster cluster) {
    this.cluster = cluster;
    configuration = cluster.configuration();
    resourceLocations = cluster.resourceLocations();
  }

  /** Returns a sentence for each violation. */
  static List<String> findViolations(StepReport.PartitionView view, Instant now) {
    IdleCluster cluster = IdleCluster.of(view, now);
    IdleClusterCheck check = new IdleClusterCheck(cluster);
    check.violations.addAll(ForbiddenPlacementCheck.findViolations(cluster));
    check.configuration.colocations().forEach(check::checkColocation);
    check.configuration.orders().forEach(check::checkOrder);
    check.violations.addAll(
        CloneMinCheck.findViolations(check.configuration, check.resourceLocations));
    check.violations.addAll(TicketCheck.findViolations(cluster));
    check.violations.addAll(NodeCapacityCheck.findViolations(cluster));
    cluster.nodes().forEach(check::checkStandby);
    check.violations.addAll(TargetRoleCheck.findViolations(cluster));
    check.violations.addAll(RemovedResourceCheck.findViolations(cluster));
    return check.violations;
  }

  private void addViolation(String constraint, String found) {
    violations.add(constraint + ": " + found);
  }

  private void checkColocation(ColocationConstraint constraint) {
    if (!constraint.score().isMandatory()) {
      return;
    }
    String dependent = constraint.dependent();
    String primary = constraint.primary();
    if (dependent == null || primary == null) {
      checkColocatedSets(constraint);
      return;
    }
    if (!resourceLocations.isControllable(dependent)
        || !resourceLocations.isControllable(primary)) {
      return;
    }
    if (constraint.nodeAttribute() != null
        && (usesHostAttributes(dependent) || usesHostAttributes(primary))) {
      return;
    }
    Set<String> dependentLocations =
        locationsOf(constraint, resourceLocations.nodes(dependent, constraint.dependentRole()));
    Set<String> primaryLocations =
        locationsOf(constraint, resourceLocations.nodes(primary, constraint.primaryRole()));
    // a primary with a node that waits for another action does not delay its dependent; Pacemaker
    // does the same
    boolean mayWait = primaryLocations.isEmpty() ? isBundle(primary) : hasInterleavedOrder(primary);
    boolean holds =
        constraint.score().isInfinity()
            ? mayWait || primaryLocations.containsAll(dependentLocations)
            : Collections.disjoint(dependentLocations, primaryLocations);
    if (!holds) {
      addViolation(
          constraint.id(),
          dependent + " is on " + dependentLocations + ", " + primary + " on " + primaryLocations);
    }
  }

  /** Returns whether any part of a resource uses the attributes of its host on a guest node. */
  private boolean usesHostAttributes(String name) {
    return configuration.resources().stream()
        .filter(resource -> resource.id().equals(name))
        .flatMap(IdleClusterCheck::parts)
        .anyMatch(part -> cluster.option(part, "container-attribute-target").isPresent());
  }

  private static Stream<ResourceConfig> parts(ResourceConfig resource) {
    return Stream.concat(
        Stream.of(resource), resource.members().stream().flatMap(IdleClusterCheck::parts));
  }

  /** Returns the nodes, or the values of the constraint's node attribute on them. */
  private Set<String> locationsOf(ColocationConstraint constraint, Set<String> nodes) {
    String attribute = constraint.nodeAttribute();
    if (attribute == null) {
      return nodes;
    }
    Set<String> locations = new TreeSet<>();
    nodes.forEach(node -> locations.add(cluster.attributes(node).getOrDefault(attribute, "")));
    return locations;
  }

  /** Checks mandatory colocation sets: all their single resources run at the same location. */
  private void checkColocatedSets(ColocationConstraint constraint) {
    Set<String> locations = new TreeSet<>();
    for (ResourceSet set : constraint.sets()) {
      for (String resource : set.resources()) {
        if (!resourceLocations.isControllable(resource)) {
          return;
        }
        Set<String> nodes = resourceLocations.nodes(resource, set.role());
        if (isSingle(resource) && nodes.size() == 1) {
          locations.addAll(nodes);
        }
      }
    }
    if (constraint.score().isInfinity() && locations.size() > 1) {
      addViolation(constraint.id(), "its members are on " + locations);
    }
  }

  private boolean isBundle(String name) {
    return configuration.resources().stream()
        .anyMatch(resource -> resource.id().equals(name) && resource.kind() == ResourceKind.BUNDLE);
  }

  /** Returns whether each instance of a clone is ordered after a resource on its own node. */
  private boolean hasInterleavedOrder(String name) {
    return configuration.resources().stream()
            .filter(resource -> resource.id().equals(name) && resource.kind() == ResourceKind.CLONE)
            .anyMatch(clone -> cluster.option(clone, "interleave").orElse("").equals("true"))
        && configuration.orders().stream()
            .anyMatch(order ->
                name.equals(order.then())
                    || order.sets().stream().anyMatch(set -> set.resources().contains(name)));
  }

  private boolean isSingle(String name) {
    return configuration.resources().stream()
        .filter(resource -> resource.id().equals(name))
        .anyMatch(resource ->
            resourceLocations.primitives(name).stream().noneMatch(view -> view.unique())
                && switch (resource.kind()) {
                  case PRIMITIVE, GROUP -> true;
                  case CLONE, BUNDLE -> false;
                });
  }

  private void checkOrder(OrderConstraint constraint) {
    if (constraint.kind() != null && !constraint.kind().equals("Mandatory")
        || Boolean.FALSE.equals(constraint.symmetrical())) {
      return;
    }
    String first = constraint.first();
    String then = constraint.then();
    if (first != null && then != null) {
      checkDependency(constraint.id(), first, role(constraint.firstAction()), then);
      return;
    }
    List<ResourceSet> sets = constraint.sets();
    for (int i = 0; i < sets.size(); i++) {
      List<String> members = sets.get(i).resources();
      ResourceSet earlier = sets.get(Math.max(0, i - 1));
      for (int j = 1; j < members.size() && sets.get(i).sequential(); j++) {
        checkDependency(constraint.id(), members.get(j - 1), null, members.get(j));
      }
      if (i > 0) {
        members.forEach(member -> checkSetDependency(constraint.id(), earlier, member));
      }
    }
  }

  /**
   * Checks that a resource ordered after a set runs only with all of its members, or with any one.
   */
  private void checkSetDependency(String constraint, ResourceSet set, String then) {
    if (set.requireAll()) {
      set.resources().forEach(first -> checkDependency(constraint, first, null, then));
    } else if (set.resources().stream()
            .allMatch(first ->
                resourceLocations.isControllable(first)
                    && resourceLocations.nodes(first, null).isEmpty())
        && resourceLocations.isControllable(then)
        && !resourceLocations.nodes(then, null).isEmpty()) {
      addViolation(constraint, then + " is active without any of " + set.resources());
    }
  }

  private static @Nullable Role role(@Nullable String action) {
    return "promote".equals(action) ? Role.PROMOTED : null;
  }

  /** Checks that a resource does not run without the one that it is ordered after. */
  private void checkDependency(String constraint, String first, @Nullable Role role, String then) {
    if (resourceLocations.isControllable(first)
        && resourceLocations.isControllable(then)
        && resourceLocations.nodes(first, role).isEmpty()
        && !resourceLocations.nodes(then, null).isEmpty()) {
      addViolation(constraint, then + " is active without " + first);
    }
  }

  private void checkStandby(NodeAssessment node) {
    if (!node.standby() || !node.online() || node.maintenance()) {
      return;
    }
    configuration.resources().stream()
        .map(resource -> resource.id())
        .filter(resourceLocations::isControllable)
        .filter(resource -> resourceLocations.nodes(resource, null).contains(node.name()))
        .forEach(resource -> addViolation("standby", resource + " is active on " + node.name()));
  }
}
