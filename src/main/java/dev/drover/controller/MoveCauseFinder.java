package dev.drover.controller;

import dev.drover.model.Role;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SwitchoverConstraint;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClockLag;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds out why a decision takes a resource off its node. */
public final class MoveCauseFinder {
  private final ClusterState state;
  private final ExecutableDecision decision;

  /** The outermost resources that share a cause of leaving, by the node that they leave. */
  private final Map<String, Map<String, MoveCause>> causesByNode = new HashMap<>();

  private final Map<String, NodeAssessment> nodes = new HashMap<>();
  private final Set<String> lostNodes = new HashSet<>();

  public MoveCauseFinder(ClusterState state, ExecutableDecision decision) {
    for (NodeAssessment node : decision.decision().assessment().nodes()) {
      nodes.put(node.name(), node);
      if (!node.online() && node.uncleanReason() != null) {
        lostNodes.add(node.name());
      }
    }
    state.status().nodes().stream()
        .filter(NodeState::wasLost)
        .forEach(node -> lostNodes.add(node.name()));
    this.state = state;
    this.decision = decision;
  }

  /** Whether a node stopped answering, and was not fenced yet. */
  boolean isLost(String name) {
    return lostNodes.contains(name);
  }

  /** The machine of a guest node also counts as failed after a failure inside the guest. */
  boolean hasOwnFailure(ResourceAssessment failed) {
    return nodes.values().stream().noneMatch(node -> failed.id().equals(node.container()))
        || failed.activeOn().stream()
            .flatMap(node -> state.status().findNode(node).stream())
            .flatMap(node -> node.findHistory(failed.id()).stream())
            .flatMap(history -> history.operations().stream())
            .anyMatch(OperationRecord::hasFailed);
  }

  /**
   * Returns why a primitive leaves its location.
   *
   * @param outermost the outermost resource around the primitive
   * @param isThere whether it still has its role there
   */
  MoveCause find(ResourceAssessment outermost, ClusterMemory.Location location, boolean isThere) {
    NodeAssessment node = nodes.get(location.node());
    if (node == null) {
      return MoveCause.OPERATOR;
    }
    ClusterMemory.Fencing fencing = state.status().memory().fencings().get(node.name());
    ClockLag lag = state.status().memory().clockLag();
    if (isLost(node.name())
        || (!node.online()
            && fencing != null
            && lag.toPresentClock(fencing.time()) >= lag.toPresentClock(location.since()))) {
      return MoveCause.NODE_LOST;
    }
    if (node.shutdown() || !node.online()) {
      return MoveCause.SHUTDOWN;
    }
    if (node.standby()) {
      return node.standbyOnFail() ? MoveCause.FAILURE : MoveCause.STANDBY;
    }
    MoveCause shared =
        causesByNode.computeIfAbsent(node.name(), this::sharedCauses).get(outermost.id());
    if (shared != null) {
      return shared;
    }
    if (node.uncleanReason() != null) {
      return MoveCause.NODE_LOST;
    }
    // A resource that is gone already has failed, unless an earlier decision has stopped it.
    return isThere || wasStoppedWithoutFailure(outermost, node.name())
        ? MoveCause.PLACEMENT
        : MoveCause.FAILURE;
  }

  /** Returns whether a command takes, or has taken, a primitive off the node where it ran last. */
  public boolean isMovedByOperator(String primitive) {
    var location = state.status().memory().locations().get(InstanceName.primitiveOf(primitive));
    return location != null
        && decision.decision().assessment().resources().stream()
            .filter(
                root -> root.primitives().anyMatch(each -> each.displayName().equals(primitive)))
            .map(root ->
                location.departure() != null ? location.departure() : find(root, location, true))
            .anyMatch(MoveCause.OPERATOR::equals);
  }

  private boolean wasStoppedWithoutFailure(ResourceAssessment outermost, String node) {
    Set<String> names =
        outermost.primitives().map(ResourceAssessment::baseName).collect(Collectors.toSet());
    List<OperationRecord> operations =
        state.status().findNode(node).stream()
            .flatMap(each -> each.history().stream())
            .filter(history -> names.contains(history.primitive()))
            .flatMap(history -> history.operations().stream())
            .toList();
    return operations.stream().anyMatch(each -> each.operation() == Task.STOP)
        && operations.stream().noneMatch(OperationRecord::hasFailed);
  }

  /** Returns the failures and commands that concern a node, by the outermost resources affected. */
  private Map<String, MoveCause> sharedCauses(String node) {
    Map<String, String> outermost = new HashMap<>();
    for (ResourceAssessment root : decision.decision().assessment().resources()) {
      root.selfAndDescendants()
          .forEach(each -> {
            outermost.put(each.id(), root.id());
            outermost.put(each.baseName(), root.id());
          });
    }
    Map<String, List<String>> colocated = new HashMap<>();
    for (Colocation colocation : decision.configuredColocations()) {
      String dependent = outermost.get(colocation.dependent());
      String primary = outermost.get(colocation.primary());
      if (dependent != null && primary != null && colocation.score().value() > 0) {
        colocated.computeIfAbsent(dependent, id -> new ArrayList<>()).add(primary);
        colocated.computeIfAbsent(primary, id -> new ArrayList<>()).add(dependent);
      }
    }
    Set<String> commanded = new HashSet<>();
    Set<String> returning = new HashSet<>();
    for (LocationConstraint constraint : state.configuration().locations()) {
      if (SwitchoverConstraint.RETURN.matches(constraint.id())) {
        returning.add(constraint.resource());
      } else if (isCommandToLeave(constraint, node)) {
        commanded.add(constraint.resource());
      }
    }
    Map<String, MoveCause> causes = new HashMap<>();
    spread(
        MoveCause.FAILURE,
        each ->
            returning.contains(each.id())
                || (each.failed() && each.failures().nodes().contains(node)),
        colocated,
        causes);
    spread(
        MoveCause.OPERATOR,
        each ->
            commanded.contains(each.id())
                || commanded.contains(each.baseName())
                || (isDisabled(each) && each.activeOn().contains(node)),
        colocated,
        causes);
    return causes;
  }

  private static boolean isDisabled(ResourceAssessment resource) {
    return resource.targetRole() == Role.STOPPED || resource.targetRole() == Role.UNPROMOTED;
  }

  private static boolean isCommandToLeave(LocationConstraint constraint, String node) {
    if (!LocationConstraint.isMadeByCommand(constraint.id())
        || SwitchoverConstraint.anyMatches(constraint.id())) {
      return false;
    }
    // A command with a lifetime has a rule in place of a node and a score.
    return constraint.score() == null
        || (constraint.score().value() < 0) == node.equals(constraint.node());
  }

  /** Gives a cause to the resources that it applies to, and to all that are colocated with them. */
  private void spread(
      MoveCause cause,
      Predicate<ResourceAssessment> applies,
      Map<String, List<String>> colocated,
      Map<String, MoveCause> causes) {
    Deque<String> open = new ArrayDeque<>();
    decision.decision().assessment().resources().stream()
        .filter(root -> root.selfAndDescendants().anyMatch(applies))
        .forEach(root -> open.add(root.id()));
    while (!open.isEmpty()) {
      String id = open.remove();
      if (causes.putIfAbsent(id, cause) == null) {
        open.addAll(colocated.getOrDefault(id, List.of()));
      }
    }
  }
}
