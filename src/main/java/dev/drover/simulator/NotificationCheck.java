package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that each operation of a clone with notifications is followed by its post-notification,
 * with the same variables, on every instance that survives it. As in Pacemaker, no agent is called
 * for a blocked or unmanaged instance.
 */
final class NotificationCheck {
  private final StepReport step;
  private final List<PerformedAction> actions;

  private NotificationCheck(StepReport step) {
    this.step = step;
    actions =
        step.performedActions().stream()
            .filter(performed -> performed.action().kind() == ExecutorKind.RESOURCE)
            .filter(performed -> !Notification.variables(performed.meta()).isEmpty())
            .toList();
  }

  static List<Violation> findViolations(StepReport step) {
    NotificationCheck check = new NotificationCheck(step);
    List<Violation> violations = new ArrayList<>();
    for (PerformedAction operation : check.actions) {
      Action action = operation.action();
      if (!Notification.TASKS.contains(action.task())) {
        continue;
      }
      Notification expected = new Notification(true, action.task());
      for (String node : recipients(operation)) {
        if (check.survives(operation, node) && !check.isNotified(operation, expected, node)) {
          violations.add(
              Violation.ofResource(
                  Violation.Kind.MISSING_NOTIFICATION,
                  action.resource(),
                  "%s on %s got no %s notification after %s"
                      .formatted(
                          operation.service(),
                          node,
                          expected.label(),
                          PerformedActionLog.describe(action))));
        }
      }
    }
    return violations;
  }

  /** Returns the nodes that had an instance after the operation, according to its variables. */
  private static Set<String> recipients(PerformedAction operation) {
    TaskName task = operation.action().task();
    Set<String> nodes = nodes(operation, "active");
    if (task != Task.DEMOTE) {
      nodes.removeAll(nodes(operation, Task.STOP.text()));
    }
    if (task.isStartOrPromote()) {
      nodes.addAll(nodes(operation, Task.START.text()));
    }
    return nodes;
  }

  private static Set<String> nodes(PerformedAction operation, String list) {
    String names = operation.meta().getOrDefault("notify_" + list + "_uname", "");
    return new LinkedHashSet<>(names.isBlank() ? List.of() : List.of(names.trim().split(" ")));
  }

  /**
   * Whether an instance ran from the end of an operation to the end of the step, on a healthy
   * member that never left the partition with the operation's node, or else its deciders.
   */
  private boolean survives(PerformedAction operation, String node) {
    boolean staysInPartition =
        operation.members().contains(node)
            && step.rounds().stream()
                .filter(round -> !round.time().isBefore(operation.startTime()))
                .filter(round -> round.members().stream().anyMatch(operation.members()::contains))
                .allMatch(round -> round.members().contains(node));
    boolean isHealthy =
        step.views().stream()
            .filter(view -> view.members().contains(node))
            .flatMap(view -> view.assessment().nodes().stream())
            .anyMatch(each -> each.name().equals(node) && each.uncleanReason() == null);
    Map<String, Map<String, Role>> atEnd = step.servicesBefore();
    for (StateChange change : step.stateChanges()) {
      if (!change.time().isAfter(operation.endTime())) {
        atEnd = change.runningServices();
      } else if (!runs(change.runningServices(), operation, node)) {
        return false;
      }
    }
    return staysInPartition
        && isHealthy
        && runs(atEnd, operation, node)
        && isManaged(operation, node);
  }

  /** Whether the decision of an operation, and all later ones, may call an instance's agent. */
  private boolean isManaged(PerformedAction operation, String node) {
    return step.rounds().stream()
        .dropWhile(round -> !round.performedActions().contains(operation))
        .filter(round -> round.members().contains(node))
        .flatMap(round -> round.decision().assessment().primitives())
        .filter(instance -> instance.activeOn().contains(node))
        .filter(instance ->
            instance.baseName().equals(operation.service())
                || instance.id().equals(operation.service()))
        .allMatch(instance -> instance.managed() && !instance.blocked());
  }

  private static boolean runs(
      Map<String, Map<String, Role>> services, PerformedAction operation, String node) {
    return services.getOrDefault(node, Map.of()).containsKey(operation.service());
  }

  private boolean isNotified(PerformedAction operation, Notification expected, String node) {
    Map<String, String> variables = Notification.variables(operation.meta());
    return actions.stream()
        .anyMatch(candidate ->
            node.equals(candidate.action().node())
                && expected.equals(Notification.of(candidate.meta()))
                && (operation.isResultLost()
                    || !candidate.startTime().isBefore(operation.endTime()))
                && variables.equals(Notification.variables(candidate.meta())));
  }
}
