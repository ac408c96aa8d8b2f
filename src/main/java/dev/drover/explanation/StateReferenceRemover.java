package dev.drover.explanation;

import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.ConstraintsByType;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.SettingSet;
import dev.drover.model.plan.StateReference;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ReportedMembership;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Returns what a cluster state would be without one of its parts: without an option, a constraint
 * or a failure, or with the node, ticket or quorum that is missing.
 */
final class StateReferenceRemover {
  private final Configuration configuration;
  private final ReportedClusterStatus status;

  private StateReferenceRemover(ClusterState state) {
    this.configuration = state.configuration();
    this.status = state.status();
  }

  /** Returns the state without a part, or with what is missing. */
  static ClusterState remove(ClusterState state, StateReference reference) {
    StateReferenceRemover remover = new StateReferenceRemover(state);
    String owner = reference.owner();
    String name = reference.name();
    return switch (reference.kind()) {
      case CLUSTER_OPTION -> remover.withoutSetting(Section.CLUSTER_OPTIONS, "", name);
      case RESOURCE_OPTION ->
          remover.withoutSetting(
              owner.isEmpty() ? Section.RESOURCE_DEFAULTS : Section.RESOURCE_OPTIONS, owner, name);
      case UTILIZATION -> remover.withoutUtilization(owner);
      case NODE_ATTRIBUTE -> remover.withoutNodeAttribute(owner, name);
      case PROMOTION_SCORE -> remover.changeNode(owner, node -> withPromotionScore(node, name));
      case CONSTRAINT -> remover.withoutConstraint(name);
      case TICKET -> remover.withTicket(name);
      case FAILURES -> remover.changeNode(name, node -> withoutFailures(node, owner));
      case QUORUM -> remover.withStatus(true, state.status().nodes(), state.status().tickets());
      case NODE -> remover.changeNode(owner, StateReferenceRemover::restarted);
    };
  }

  private static Map<String, String> without(Map<String, String> values, Predicate<String> name) {
    Map<String, String> remaining = new LinkedHashMap<>(values);
    remaining.keySet().removeIf(name);
    return remaining;
  }

  /** Removes a setting of a node or resource; of the cluster if the owner is empty. */
  private ClusterState withoutSetting(Section section, String owner, String name) {
    return new ClusterState(
        ConfigurationSettings.replaceSets(
            configuration,
            (found, foundOwner, sets) ->
                found == section && (owner.isEmpty() || owner.equals(foundOwner))
                    ? SettingSet.without(sets, name::equals)
                    : sets),
        status);
  }

  private ClusterState withoutUtilization(String resource) {
    return new ClusterState(
        ConfigurationSettings.replaceSets(
            configuration,
            (section, owner, sets) ->
                section == Section.RESOURCE_UTILIZATION && owner.equals(resource)
                    ? List.of()
                    : sets),
        status);
  }

  private ClusterState changeNode(String name, UnaryOperator<NodeState> change) {
    return new ClusterState(configuration, status)
        .mapNodes(node -> node.name().equals(name) ? change.apply(node) : node);
  }

  private ClusterState withoutNodeAttribute(String owner, String attribute) {
    return new StateReferenceRemover(withoutSetting(Section.NODE_ATTRIBUTES, owner, attribute))
        .changeNode(
            owner,
            node ->
                node.publicCopyWith(without(node.attributes(), attribute::equals), node.history()));
  }

  private static NodeState withPromotionScore(NodeState node, String attribute) {
    Map<String, String> attributes = new LinkedHashMap<>(node.attributes());
    attributes.put(attribute, "1");
    return node.publicCopyWith(attributes, node.history());
  }

  /** Lets a node return as after a restart, when nothing runs there. */
  private static NodeState restarted(NodeState node) {
    return new NodeState(
            node.id(),
            node.name(),
            node.remote(),
            null,
            null,
            null,
            null,
            Map.of(),
            Map.of(),
            node.utilization(),
            List.of(),
            Map.of())
        .withMembership(ReportedMembership.ONLINE);
  }

  /** Removes failures and histories, as a cleanup does. */
  private static NodeState withoutFailures(NodeState node, String resource) {
    return node.publicCopyWith(
        without(node.attributes(), name -> FailCount.contains(name, resource)),
        node.history().stream()
            .filter(each -> !InstanceName.primitiveOf(each.resource()).equals(resource))
            .toList());
  }

  private ClusterState withTicket(String id) {
    List<TicketState> tickets =
        Stream.concat(
                status.tickets().stream().filter(ticket -> !ticket.id().equals(id)),
                Stream.of(new TicketState(id, true, false, 0, Map.of())))
            .toList();
    return withStatus(status.quorate(), status.nodes(), tickets);
  }

  /** The id may also be that of a rule or resource set inside a constraint. */
  private ClusterState withoutConstraint(String id) {
    List<LocationConstraint> locations =
        configuration.locations().stream()
            .filter(constraint ->
                !constraint.id().equals(id)
                    && constraint.rules().stream().noneMatch(rule -> rule.id().equals(id)))
            .toList();
    List<ColocationConstraint> colocations =
        configuration.colocations().stream()
            .filter(constraint -> !isNamed(constraint.id(), constraint.sets(), id))
            .toList();
    return new ClusterState(
        configuration.withConstraints(
            new ConstraintsByType(
                locations,
                colocations,
                configuration.orders().stream()
                    .filter(constraint -> !isNamed(constraint.id(), constraint.sets(), id))
                    .toList(),
                configuration.tickets().stream()
                    .filter(constraint -> !isNamed(constraint.id(), constraint.sets(), id))
                    .toList())),
        status);
  }

  private static boolean isNamed(String constraint, List<ResourceSet> sets, String id) {
    return constraint.equals(id) || sets.stream().anyMatch(set -> set.id().equals(id));
  }

  private ClusterState withStatus(
      boolean quorate, List<NodeState> nodes, List<TicketState> tickets) {
    return new ClusterState(configuration, status.with(quorate, nodes, tickets));
  }
}
