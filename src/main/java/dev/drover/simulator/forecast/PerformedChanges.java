package dev.drover.simulator.forecast;

import dev.drover.format.report.transition.ChangeReport;
import dev.drover.model.Grouping;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.PlannedChange.ResourceChangeKind;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the actions of several decisions. A later decision may repeat or abandon a part of an
 * earlier one, so a planned change is listed only if its actions were performed, and only once.
 */
final class PerformedChanges {
  private static final Set<TaskName> TASKS =
      Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.RELOAD_AGENT);

  /** Identifies an action across decisions, which may number a clone's instances differently. */
  private record Call(String primitive, TaskName task, @Nullable String node) {
    static Call of(Action action) {
      return new Call(InstanceName.primitiveOf(resourceOf(action)), action.task(), action.node());
    }
  }

  /** How often each call was performed that no listed change accounts for yet. */
  private final Map<Call, Integer> unlisted = new HashMap<>();

  private final List<PlannedChange> changes = new ArrayList<>();

  /** The position of the latest listed change of each resource. */
  private final Map<String, Integer> positions = new HashMap<>();

  private PerformedChanges() {}

  static List<PlannedChange> of(List<DecisionRound> rounds) {
    PerformedChanges summary = new PerformedChanges();
    rounds.stream()
        .flatMap(PerformedChanges::performedIn)
        .forEach(action -> summary.unlisted.merge(Call.of(action), 1, Integer::sum));
    rounds.forEach(summary::addRound);
    return summary.changes;
  }

  private static Stream<Action> performedIn(DecisionRound round) {
    return round.performedActions().stream()
        .map(PerformedAction::action)
        .filter(PerformedChanges::changesResource);
  }

  private static boolean changesResource(Action action) {
    return action.resource() != null && action.node() != null && TASKS.contains(action.task());
  }

  private static String resourceOf(Action action) {
    return Objects.requireNonNull(action.resource());
  }

  private void addRound(DecisionRound round) {
    Decision decision = round.decision();
    Map<String, List<Action>> planned =
        decision.transition().executedActions().stream()
            .filter(PerformedChanges::changesResource)
            .collect(Grouping.by(PerformedChanges::resourceOf));
    Map<String, List<Action>> performed =
        performedIn(round).collect(Grouping.by(PerformedChanges::resourceOf));
    Map<String, List<ResourceAssessment>> primitives =
        decision.assessment().primitives().collect(Grouping.by(ResourceAssessment::displayName));
    for (PlannedChange change : ChangeReport.changesOf(decision)) {
      if (change instanceof ResourceChange line) {
        List<ResourceAssessment> named = primitives.getOrDefault(line.resource(), List.of());
        addLine(line, actionsOf(line, named, planned), actionsOf(line, named, performed));
      } else {
        changes.add(change);
      }
    }
  }

  /** A resource that only stops has a line for each of its nodes. */
  private static List<Action> actionsOf(
      ResourceChange line, List<ResourceAssessment> primitives, Map<String, List<Action>> actions) {
    return primitives.stream()
        .flatMap(primitive -> actions.getOrDefault(primitive.id(), List.of()).stream())
        .filter(action -> line.to() != null || Objects.equals(line.from(), action.node()))
        .toList();
  }

  private void addLine(ResourceChange line, List<Action> planned, List<Action> performed) {
    if (!planned.isEmpty()
        && isPlannedWhole(line, planned)
        && planned.stream().allMatch(this::isUnlisted)) {
      add(line, planned);
      return;
    }
    for (Action action : performed) {
      if (isUnlisted(action)) {
        add(partOf(line, action), List.of(action));
      }
    }
  }

  /** The line of an instance that restarts or moves does not show that its promotion is blocked. */
  private static boolean isPlannedWhole(ResourceChange line, List<Action> planned) {
    boolean needsPromotion =
        line.nextRole() == Role.PROMOTED
            && planned.stream().anyMatch(action -> action.task() == Task.START);
    return !line.blocked()
        && (!needsPromotion || planned.stream().anyMatch(action -> action.task() == Task.PROMOTE));
  }

  private boolean isUnlisted(Action action) {
    return unlisted.getOrDefault(Call.of(action), 0) > 0;
  }

  private void add(ResourceChange change, List<Action> actions) {
    actions.forEach(action -> unlisted.merge(Call.of(action), -1, Integer::sum));
    Integer position = positions.get(change.resource());
    if (position != null
        && changes.get(position) instanceof ResourceChange stop
        && stop.kind() == ResourceChangeKind.STOP
        && change.kind() == ResourceChangeKind.START) {
      changes.set(position, join(stop, change));
    } else {
      positions.put(change.resource(), changes.size());
      changes.add(change);
    }
  }

  private static ResourceChange join(ResourceChange stop, ResourceChange start) {
    ResourceChangeKind kind =
        Objects.equals(stop.from(), start.to())
            ? ResourceChangeKind.RESTART
            : ResourceChangeKind.MOVE;
    return new ResourceChange(
        kind, stop.resource(), stop.role(), start.nextRole(), stop.from(), start.to(), false, null);
  }

  private static ResourceChange partOf(ResourceChange line, Action action) {
    Role active =
        line.role().compareTo(Role.STARTED) > 0 || line.nextRole().compareTo(Role.STARTED) > 0
            ? Role.UNPROMOTED
            : Role.STARTED;
    return switch (action.task().known()) {
      case START -> part(line, action, ResourceChangeKind.START, Role.STOPPED, active);
      case STOP -> part(line, action, ResourceChangeKind.STOP, active, Role.STOPPED);
      case PROMOTE -> part(line, action, ResourceChangeKind.PROMOTE, active, Role.PROMOTED);
      case DEMOTE -> part(line, action, ResourceChangeKind.DEMOTE, Role.PROMOTED, active);
      default -> line;
    };
  }

  private static ResourceChange part(
      ResourceChange line, Action action, ResourceChangeKind kind, Role role, Role nextRole) {
    String from = role.isActive() ? action.node() : null;
    String to = nextRole.isActive() ? action.node() : null;
    return new ResourceChange(kind, line.resource(), role, nextRole, from, to, false, null);
  }
}
