package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds stops and demotions underneath a service that must stop first, but is blocked or unmanaged
 * and still runs. Pacemaker plans these too, so they fail a scenario only if it asks for strict
 * safety.
 */
final class StopUnderneathCheck {
  private StopUnderneathCheck() {}

  static List<Violation> findViolations(StepReport step) {
    List<Violation> violations = new ArrayList<>();
    for (DecisionRound round : step.rounds()) {
      List<ResourceAssessment> stuck =
          round
              .decision()
              .assessment()
              .primitives()
              .filter(resource -> !resource.activeOn().isEmpty())
              .filter(resource -> resource.blocked() || !resource.managed())
              .toList();
      if (stuck.isEmpty()) {
        continue;
      }
      for (OrderCheck.Order order : OrderCheck.mandatoryOrders(round).toList()) {
        if (order.first().task().isStopOrDemote() && order.next().task().isStopOrDemote()) {
          stuck.stream()
              .filter(resource -> resource.baseName().equals(order.first().resource()))
              .flatMap(resource ->
                  round.performedActions().stream()
                      .flatMap(performed -> check(step, order, resource, performed).stream()))
              .forEach(violations::add);
        }
      }
    }
    return violations.stream().distinct().toList();
  }

  private static Optional<Violation> check(
      StepReport step,
      OrderCheck.Order order,
      ResourceAssessment dependent,
      PerformedAction performed) {
    Action action = performed.action();
    String service = performed.service();
    String base = order.next().resource();
    if (action.kind() != ExecutorKind.RESOURCE
        || !action.task().equals(order.next().task())
        || service == null
        || !ServiceNames.isInstanceOf(service, base)) {
      return Optional.empty();
    }
    Map<String, Map<String, Role>> running = step.servicesAt(performed.startTime());
    // Another instance, or the target of a live migration, can serve dependents on other nodes.
    boolean isLast =
        !order.isOnSameNode()
            && nodesInRole(running, order.next()).equals(Collections.singletonList(action.node()));
    return nodesInRole(running, order.first()).stream()
        .filter(dependent.activeOn()::contains)
        .filter(node -> isLast || node.equals(action.node()))
        .findFirst()
        .map(node ->
            new Violation(
                Violation.Kind.STOPPED_UNDERNEATH,
                base,
                List.of(base, dependent.baseName()),
                "%s began although %s must %s first and still runs on %s"
                    .formatted(
                        PerformedActionLog.describe(action),
                        dependent.baseName(),
                        order.first().task() == Task.STOP ? "stop" : "be demoted",
                        node)));
  }

  /** Returns the nodes on which a stop or demotion has yet to happen. */
  private static List<String> nodesInRole(
      Map<String, Map<String, Role>> running, OrderCheck.ResourceTask down) {
    return SimulatedMachines.rolesByMachine(running, down.resource()).entrySet().stream()
        .filter(place -> down.task() == Task.STOP || place.getValue() == Role.PROMOTED)
        .map(Map.Entry::getKey)
        .toList();
  }
}
