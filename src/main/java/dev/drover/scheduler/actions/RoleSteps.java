package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.CompletesMigrationFirst;
import dev.drover.model.fact.MovesLive;
import dev.drover.model.fact.RecoveryTask;
import dev.drover.model.fact.RestartsOnOwnNode;
import dev.drover.model.fact.StopUnexpected;
import dev.drover.model.fact.StoppedByFencing;
import dev.drover.model.fact.UnconditionalStop;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.NodesByResource.NodesByResourceId;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the demotions, stops, starts, promotions and live migration of each primitive. */
final class RoleSteps {
  private final PlanningInput input;
  private final Outcomes outcomes;
  private final Steps steps;
  private final NodesByResourceId stoppedByFencing = new NodesByResourceId();
  private final Set<RecoveryTask> recoveries;
  private final Set<String> stoppedOnlyWhereUnexpected;
  private final Map<String, List<UnconditionalStop>> unconditionalStops;
  private final Map<String, CompletesMigrationFirst> earlierMigrations;

  RoleSteps(PlanningInput input, Outcomes outcomes, Steps steps, RuleSession session) {
    this.input = input;
    this.outcomes = outcomes;
    this.steps = steps;
    session
        .facts(StoppedByFencing.class)
        .forEach(fact -> stoppedByFencing.add(fact.resource(), fact.node()));
    recoveries = Set.copyOf(session.facts(RecoveryTask.class));
    stoppedOnlyWhereUnexpected = session.values(StopUnexpected.class, StopUnexpected::resource);
    stoppedOnlyWhereUnexpected.removeAll(
        session.values(RestartsOnOwnNode.class, RestartsOnOwnNode::resource));
    unconditionalStops = Steps.group(session, UnconditionalStop.class, UnconditionalStop::resource);
    earlierMigrations =
        session.index(
            CompletesMigrationFirst.class, CompletesMigrationFirst::resource, fact -> fact);
  }

  /** Adds the steps of a primitive. Tasks that are not due get idle steps. */
  void add(ScheduledResource primitive) {
    PrimitiveState state = input.stateOf(primitive);
    String target = input.placementOf(primitive).node();
    MovesLive move = outcomes.liveMove(primitive);
    // The instance on its own node keeps running, but its dependents see a restart.
    boolean isKept =
        stoppedOnlyWhereUnexpected.contains(primitive.id())
            && state.isActiveOn(target)
            && outcomes.statusOfTaking(primitive, Role.STARTED) == Status.EXECUTED;
    boolean isPromotable = state.role() == Role.PROMOTED || isInPromotableClone(primitive);

    List<String> nodes = nodesToLeave(primitive, state);
    for (String node : nodes) {
      boolean isTarget = node.equals(target);
      if (isPromotable) {
        boolean isDue =
            state.roles().get(node) == Role.PROMOTED
                && (!isTarget || mustLeave(primitive, Role.PROMOTED, node));
        addLeaving(primitive, Task.DEMOTE, node, isDue, isKept && isTarget);
      }
      // A blocked primitive keeps its node, but what must wait for its stop waits in vain.
      boolean isDue =
          !isTarget
              || state.blocked()
              || hasUnconditionalStop(primitive, node)
              || (move == null && mustLeave(primitive, Role.STARTED, node));
      addLeaving(primitive, Task.STOP, node, isDue, isKept && isTarget);
    }
    if (nodes.isEmpty()) {
      addIdle(primitive, Task.STOP, null);
      if (isPromotable) {
        addIdle(primitive, Task.DEMOTE, null);
      }
    }
    String node = target == null ? state.currentNode() : target;
    if (move == null) {
      addTaking(primitive, Task.START, Role.STARTED, node, isKept);
    } else {
      addMigration(primitive, move);
    }
    if (isPromotable) {
      boolean staysPromoted = isKept && state.roles().get(target) == Role.PROMOTED;
      addTaking(primitive, Task.PROMOTE, Role.PROMOTED, node, staysPromoted);
    }
  }

  private static boolean isInPromotableClone(ScheduledResource primitive) {
    ScheduledResource clone = primitive.enclosingClone();
    return clone != null && clone.cloneOptions() != null && clone.cloneOptions().promotable();
  }

  private List<String> nodesToLeave(ScheduledResource primitive, PrimitiveState state) {
    List<UnconditionalStop> further = unconditionalStops.get(primitive.id());
    return further == null
        ? state.activeNodes()
        : Stream.concat(
                state.activeNodes().stream(),
                further.stream().map(UnconditionalStop::node).sorted())
            .distinct()
            .toList();
  }

  private boolean mustLeave(ScheduledResource primitive, Role role, String node) {
    return outcomes.interruption(primitive, role) != null
        || stoppedByFencing.contains(primitive.id(), node)
        || recoveries.contains(new RecoveryTask(primitive.id(), node, Task.STOP.text()))
        || hasUnconditionalStop(primitive, node);
  }

  private boolean hasUnconditionalStop(ScheduledResource primitive, String node) {
    return unconditionalStops.getOrDefault(primitive.id(), List.of()).stream()
        .anyMatch(stop -> stop.node().equals(node));
  }

  private void addLeaving(
      ScheduledResource primitive, Task task, String node, boolean isDue, boolean isKept) {
    if (!isDue) {
      addIdle(primitive, task, node);
      return;
    }
    boolean isByFencing = stoppedByFencing.contains(primitive.id(), node);
    Role leftRole = task == Task.STOP ? Role.STARTED : Role.PROMOTED;
    Cause pin = isByFencing ? null : outcomes.pin(primitive, leftRole);
    boolean isPossible =
        isByFencing ? !outcomes.isFencingBlocked(node) : pin == null && outcomes.isReachable(node);
    Status status;
    if (outcomes.isLeftAsIs(primitive)) {
      status = Status.WITHHELD;
    } else if (isPossible) {
      status = Status.EXECUTED;
    } else {
      status = Status.BLOCKED;
    }
    boolean isUnplaced = task == Task.STOP && input.placementOf(primitive).node() == null;
    ExecutorKind kind = isByFencing || isKept ? ExecutorKind.PSEUDO : ExecutorKind.RESOURCE;
    Map<String, String> lock = task == Task.STOP ? outcomes.lockOn(primitive, node) : Map.of();
    String reason = isUnplaced ? ActionReasons.NO_NODE : ActionReasons.of(pin, input);
    steps.addOperation(kind, primitive, task, node, status, lock, reason);
  }

  private void addTaking(
      ScheduledResource primitive, Task task, Role role, @Nullable String node, boolean isKept) {
    Status status = outcomes.statusOfTaking(primitive, role);
    if (task == Task.START && continuesStart(primitive)) {
      status = Status.CONTINUED;
    }
    Cause cause =
        switch (status) {
          case BLOCKED -> outcomes.block(primitive, role);
          case EXECUTED -> outcomes.interruption(primitive, role);
          default -> null;
        };
    // A reason that names only the primitive itself adds nothing to its blocked stop or probe.
    boolean isOwn = cause != null && cause.subject().equals(primitive.id());
    Cause shownCause = isOwn ? null : cause;
    ExecutorKind kind = isKept ? ExecutorKind.PSEUDO : ExecutorKind.RESOURCE;
    String reason = isKept ? ActionReasons.MULTIPLY_ACTIVE : ActionReasons.of(shownCause, input);
    steps.addOperation(kind, primitive, task, node, status, Map.of(), reason);
  }

  /** Returns whether an earlier transition has begun the start, and nothing speaks against it. */
  private boolean continuesStart(ScheduledResource primitive) {
    PrimitiveState state = input.stateOf(primitive);
    return state.startPending()
        && state.isActiveOn(input.placementOf(primitive).node())
        && outcomes.interruption(primitive, Role.STARTED) == null
        && !outcomes.isLeftAsIs(primitive);
  }

  /**
   * Adds a live migration. It ends with the stop on the source, and a start that calls no agent.
   */
  private void addMigration(ScheduledResource primitive, MovesLive move) {
    CompletesMigrationFirst earlier = earlierMigrations.get(primitive.id());
    if (earlier != null) {
      addEarlierArrival(primitive, earlier);
    }
    Map<String, String> nodes = migrationParameters(move.source(), move.target());
    if (!move.alreadyBegun()) {
      steps.addExecuted(primitive, Task.MIGRATE_TO, move.source(), nodes, null);
    }
    Step arrival = steps.addExecuted(primitive, Task.MIGRATE_FROM, move.target(), nodes, null);
    Step start =
        steps.addOperation(
            ExecutorKind.PSEUDO,
            primitive,
            Task.START,
            move.target(),
            Status.EXECUTED,
            Map.of(),
            null);
    List<Step> departure = steps.of(primitive, Task.MIGRATE_TO);
    steps.graph.order(departure, List.of(arrival), true);
    steps.graph.order(arrival, start, true);
    for (Step stop : steps.executed(primitive, Task.STOP)) {
      if (move.source().equals(stop.node())) {
        steps.graph.order(arrival, stop, true);
      } else {
        // What an earlier migration has left on another node goes first.
        steps.graph.order(stop, departure.isEmpty() ? arrival : departure.get(0), true);
      }
    }
  }

  /** Adds the second half of an earlier migration. The next one follows the stop on its source. */
  private void addEarlierArrival(ScheduledResource primitive, CompletesMigrationFirst earlier) {
    Map<String, String> nodes = migrationParameters(earlier.source(), earlier.target());
    Step arrival = steps.addExecuted(primitive, Task.MIGRATE_FROM, earlier.target(), nodes, null);
    steps.graph.order(
        List.of(arrival), steps.executedOn(primitive, earlier.source(), Task.STOP), true);
  }

  private Map<String, String> migrationParameters(String source, String target) {
    return new TreeMap<>(
        Map.of("migrate_source", input.nodeName(source), "migrate_target", input.nodeName(target)));
  }

  private void addIdle(ScheduledResource primitive, Task task, @Nullable String node) {
    steps.addOperation(ExecutorKind.RESOURCE, primitive, task, node, Status.IDLE, Map.of(), null);
  }
}
