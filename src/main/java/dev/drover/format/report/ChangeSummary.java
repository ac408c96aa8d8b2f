package dev.drover.format.report;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.NodeChange;
import dev.drover.model.plan.PlannedChange.NodeChangeKind;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.PlannedChange.ResourceChangeKind;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        .flatMap(
            replica ->
                Stream.of(
                    replica.address(),
                    replica.container(),
                    replica.connection(),
                    replica.service()))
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
    ResourcePlacement placement = decision.placements().get(resource.id());
    String current = resource.currentNode();
    String next = placement == null ? null : placement.node();
    if (!resource.managed() || (current == null && next == null)) {
      return;
    }
    Role role = currentRole(resource);
    Role nextRole = placement == null ? Role.STOPPED : placement.nextRole();
    ResourceChangeBuilder change =
        new ResourceChangeBuilder(resource, role, nextRole, current, next);
    if (role != nextRole) {
      change.addChangeToNewRole();
    } else if (next != null) {
      change.addChangeInSameRole();
    }
  }

  /**
   * Returns the current role of a resource. An active resource is at least started, or unpromoted
   * if it is promotable.
   */
  private static Role currentRole(ResourceAssessment resource) {
    Role role =
        resource.currentNode() != null && !resource.role().isActive()
            ? Role.STARTED
            : resource.role();
    return resource.promotable() && role == Role.STARTED ? Role.UNPROMOTED : role;
  }

  /** Determines the change of one resource from its actions. */
  private final class ResourceChangeBuilder {
    private final ResourceAssessment resource;
    private final Role role;
    private final Role nextRole;
    private final @Nullable String current;
    private final @Nullable String next;
    private final boolean moving;
    private final @Nullable Action start;
    private final @Nullable Action stop;
    private final @Nullable Action promote;
    private final @Nullable Action demote;

    ResourceChangeBuilder(
        ResourceAssessment resource,
        Role role,
        Role nextRole,
        @Nullable String current,
        @Nullable String next) {
      this.resource = resource;
      this.role = role;
      this.nextRole = nextRole;
      this.current = current;
      this.next = next;
      moving = current != null && next != null && !current.equals(next);
      start = findAction(Task.START, next);
      // If the resource cannot start, a stop on any node is worth reporting.
      Action stopOnCurrent =
          findAction(Task.STOP, start != null && start.runnable() ? current : null);
      stop =
          stopOnCurrent == null && resource.activeOn().size() > 1
              ? findAction(Task.STOP, null)
              : stopOnCurrent;
      promote = findAction(Task.PROMOTE, next);
      demote = findAction(Task.DEMOTE, next);
    }

    void addChangeInSameRole() {
      Action migrate = findAction(Task.MIGRATE_FROM, next);
      if (migrate != null && current != null && migrate.runnable()) {
        addChange(ResourceChangeKind.MIGRATE, current, next, start, start);
      } else if (isReloaded()) {
        addChange(ResourceChangeKind.RELOAD, current, next, start, start);
      } else if (start == null || !start.required()) {
        if (demote != null && promote != null && demote.required() && promote.required()) {
          addChange(ResourceChangeKind.REPROMOTE, current, next, promote, demote);
        }
      } else if (!start.runnable()) {
        addChange(
            ResourceChangeKind.STOP,
            current,
            null,
            stop,
            stop == null || stop.reason() == null ? start : stop);
      } else if (moving) {
        addChange(
            resource.failed() ? ResourceChangeKind.RECOVER : ResourceChangeKind.MOVE,
            current,
            next,
            stop,
            stop);
      } else if (resource.failed()) {
        addChange(ResourceChangeKind.RECOVER, current, next, stop, stop);
      } else {
        addChange(ResourceChangeKind.RESTART, current, next, start, start);
      }
    }

    void addChangeToNewRole() {
      if (stop != null && (nextRole == Role.STOPPED || (start != null && !start.runnable()))) {
        for (String node : resource.activeOn()) {
          Action stopOnNode = findAction(Task.STOP, node);
          boolean stopHasReason =
              start == null || (stopOnNode != null && stopOnNode.reason() != null);
          addChange(
              ResourceChangeKind.STOP, node, null, stopOnNode, stopHasReason ? stopOnNode : start);
        }
      } else if (stop != null && resource.failed() && resource.failures().mustStop()) {
        addChange(ResourceChangeKind.RECOVER, current, next, stop, start);
      } else if (moving) {
        addChange(ResourceChangeKind.MOVE, current, next, stop, stop);
      } else if (isReloaded()) {
        addChange(ResourceChangeKind.RELOAD, current, next, start, start);
      } else if (stop != null && stop.required()) {
        addChange(ResourceChangeKind.RESTART, current, next, start, start);
      } else if (role == Role.PROMOTED) {
        addChange(ResourceChangeKind.DEMOTE, current, next, demote, demote);
      } else if (nextRole == Role.PROMOTED) {
        addChange(ResourceChangeKind.PROMOTE, current, next, promote, promote);
      } else if (!role.isActive() && nextRole.isActive()) {
        addChange(ResourceChangeKind.START, current, next, start, start);
      }
    }

    private boolean isReloaded() {
      Action reload = findAction(Task.RELOAD_AGENT, next);
      return reload != null && reload.required();
    }

    /**
     * Finds the oldest action of a task on a node. An action without a node counts for every node.
     *
     * @param node null for any node
     */
    private @Nullable Action findAction(TaskName task, @Nullable String node) {
      for (Action action : actions.getOrDefault(resource.id(), List.of())) {
        if (action.task().equals(task)
            && (node == null || action.node() == null || action.node().equals(node))) {
          return action;
        }
      }
      return null;
    }

    /**
     * Adds a change.
     *
     * @param action determines whether the change is blocked; may be null
     * @param reasonAction provides the reason; null for that of {@code action}
     */
    private void addChange(
        ResourceChangeKind kind,
        @Nullable String from,
        @Nullable String to,
        @Nullable Action action,
        @Nullable Action reasonAction) {
      boolean blocked = action != null && !action.runnable();
      Action actionWithReason = reasonAction == null ? action : reasonAction;
      String reason = actionWithReason == null ? null : actionWithReason.reason();
      changes.add(
          new ResourceChange(
              kind, resource.displayName(), role, nextRole, from, to, blocked, reason));
    }
  }
}
