package dev.drover.format.report;

import dev.drover.model.ResourceKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.NodeChange;
import dev.drover.model.plan.PlannedChange.NodeChangeKind;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Summarizes what a decision changes for each node and resource, based on the required actions.
 *
 * <p>Nodes come first, beginning with the action that was created last. Resources follow in the
 * order of their placement.
 */
public final class ChangeSummary {
  private final Decision decision;
  private final Map<String, NodeAssessment> nodes = new HashMap<>();
  private final Map<String, List<Action>> actions = new HashMap<>();
  private final List<PlannedChange> changes = new ArrayList<>();

  private ChangeSummary(Decision decision) {
    this.decision = decision;
    decision.assessment().nodes().forEach(node -> nodes.put(node.name(), node));
    for (Action action : decision.transition().actions()) {
      if (action.resource() != null && action.intervalMs() == 0) {
        actions.computeIfAbsent(action.resource(), id -> new ArrayList<>()).add(action);
      }
    }
  }

  /** Returns the changes of a decision. */
  public static List<PlannedChange> of(Decision decision) {
    ChangeSummary summary = new ChangeSummary(decision);
    decision.transition().actions().stream()
        .filter(action -> action.resource() == null && action.required())
        .sorted(Comparator.comparingInt(Action::id).reversed())
        .forEach(summary::addNode);
    decision.assessment().resources().stream()
        .sorted(decision.transition().byPlacementOrder())
        .flatMap(ChangeSummary::primitivesInOrder)
        .forEach(summary::addResource);
    return List.copyOf(summary.changes);
  }

  /** Returns the primitives of a resource in the order of the summary. */
  private static Stream<ResourceAssessment> primitivesInOrder(ResourceAssessment resource) {
    if (resource.kind() == ResourceKind.PRIMITIVE) {
      return Stream.of(resource);
    }
    BundleAssessment bundle = resource.bundle();
    if (bundle == null) {
      return resource.members().stream().flatMap(ChangeSummary::primitivesInOrder);
    }
    Map<String, ResourceAssessment> byId = new HashMap<>();
    resource.primitives().forEach(part -> byId.put(part.id(), part));
    return bundle.replicas().stream()
        .flatMap(replica ->
            Stream.of(
                replica.address(), replica.container(), replica.connection(), replica.service()))
        .filter(Objects::nonNull)
        .map(byId::get)
        .filter(Objects::nonNull);
  }

  private void addNode(Action action) {
    String name = Objects.requireNonNullElse(action.node(), "<none>");
    NodeAssessment node = nodes.get(name);
    String container = node == null ? null : node.container();
    switch (action.task().known()) {
      case FENCE ->
          changes.add(
              new NodeChange(
                  NodeChangeKind.FENCE,
                  name,
                  action.parameters().get("stonith_action"),
                  container,
                  action.reason()));
      case SHUT_DOWN ->
          changes.add(
              new NodeChange(NodeChangeKind.SHUT_DOWN, name, null, container, action.reason()));
      default -> {
        // Other actions on a node only prepare a change.
      }
    }
  }

  private void addResource(ResourceAssessment resource) {
    ResourcePlacement target = decision.placements().get(resource.id());
    if (target != null && resource.managed()) {
      new ResourceChanges(resource, target, actions.getOrDefault(resource.id(), List.of()))
          .lines()
          .forEach(changes::add);
    }
  }
}
