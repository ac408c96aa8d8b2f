package dev.drover.simulator;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds starts and live migrations that take a member of a group to one node while another member
 * remains on a different one.
 *
 * <p>A member does not count as remaining if it is about to leave too, if its node is lost, or if
 * the cluster does not know that it runs there. Cloned groups run on several nodes anyway.
 */
final class SplitGroupCheck {
  private SplitGroupCheck() {}

  static List<Violation> findViolations(StepReport step) {
    List<Violation> violations = new ArrayList<>();
    for (DecisionRound round : step.rounds()) {
      for (ResourceAssessment group : round.decision().assessment().resources()) {
        if (group.kind() == ResourceKind.GROUP && !round.looseGroups().contains(group.id())) {
          round.performedActions().stream()
              .filter(performed -> isArrival(performed, group))
              .flatMap(arrival -> check(step, round.decision(), group, arrival).stream())
              .findFirst()
              .ifPresent(violations::add);
        }
      }
    }
    return violations;
  }

  private static boolean isArrival(PerformedAction performed, ResourceAssessment group) {
    Action action = performed.action();
    return action.kind() == Action.ExecutorKind.RESOURCE
        && (action.task() == Task.START || action.task() == Task.MIGRATE_FROM)
        && performed.succeeded()
        && group.members().stream().anyMatch(member -> member.id().equals(action.resource()));
  }

  private static Optional<Violation> check(
      StepReport step, Decision decision, ResourceAssessment group, PerformedAction arrival) {
    Action action = arrival.action();
    Map<String, Map<String, Role>> running = step.servicesAt(arrival.endTime());
    for (ResourceAssessment other : group.members()) {
      Map<String, Role> machines = SimulatedMachines.rolesByMachine(running, other.id());
      if (machines.containsKey(action.node()) || other.id().equals(action.resource())) {
        continue;
      }
      for (String node : machines.keySet()) {
        if (remainsOn(decision, other, node)) {
          return Optional.of(
              Violation.ofResource(
                  Violation.Kind.SPLIT_GROUP,
                  group.id(),
                  "after %s the group %s is split: %s runs on %s"
                      .formatted(
                          PerformedActionLog.describe(action), group.id(), other.id(), node)));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean remainsOn(Decision decision, ResourceAssessment member, String node) {
    ResourcePlacement placement = decision.placements().get(member.id());
    boolean isStopped =
        decision.transition().executedActions().stream()
            .filter(action -> action.task() == Task.STOP && node.equals(action.node()))
            .anyMatch(action -> member.id().equals(action.resource()));
    boolean isLost =
        decision
            .assessment()
            .findNode(node)
            .filter(host -> host.uncleanReason() == null)
            .filter(host -> host.online() || !member.activeOn().contains(node))
            .isEmpty();
    boolean isPlacedThere = placement != null && node.equals(placement.node());
    return !isLost && (isPlacedThere || (member.activeOn().contains(node) && !isStopped));
  }
}
