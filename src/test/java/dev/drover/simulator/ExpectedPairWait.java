package dev.drover.simulator;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The expectation that a member of a pair waits for an operator at the end of a step. It follows
 * from the events and actions so far, so a simulator that waits without a reason is not excused.
 *
 * @param view the partition of the member that must wait
 * @param partner the other member
 */
record ExpectedPairWait(StepReport step, PartitionView view, String partner) {
  /** Returns the wait of a partition after some steps; empty if the partition must continue. */
  static Optional<ExpectedPairWait> find(
      Scenario scenario, List<StepReport> steps, PartitionView view) {
    List<String> members =
        scenario.cluster().configuration().memberNodes().stream().map(NodeConfig::name).toList();
    if (scenario.quorumRule() != QuorumRule.PAIR
        || members.size() != 2
        || view.members().size() != 1) {
      return Optional.empty();
    }
    String partner = members.get(1 - members.indexOf(view.members().get(0)));
    boolean needsNoFencing =
        view.state().status().quorate()
            && hasReach(view.members().get(0), steps)
            && SafeToRunTwice.permitsTakeover(view.state().configuration());
    return needsNoFencing || isKnownToBeOff(partner, scenario, steps)
        ? Optional.empty()
        : Optional.of(new ExpectedPairWait(steps.get(steps.size() - 1), view, partner));
  }

  /** Checks that the member has taken nothing over, and that its explanations name the wait. */
  List<String> findViolations() {
    List<String> problems = new ArrayList<>();
    actionsSinceContact(step).stream()
        .filter(performed -> performed.members().equals(view.members()))
        .map(PerformedAction::action)
        .filter(action -> action.kind() == ExecutorKind.RESOURCE)
        .filter(action -> action.task().isStartOrPromote())
        .forEach(
            action -> problems.add("did not wait with " + PerformedActionLog.describe(action)));
    if (!(view.decision().explanation() instanceof WaitingPairExplanation)) {
      problems.add("does not explain the wait for " + partner);
    }
    return problems;
  }

  private static boolean hasReach(String node, List<StepReport> steps) {
    boolean hasReach = true;
    for (StepReport step : steps) {
      for (var applied : step.appliedEvents()) {
        if (applied.event() instanceof ScenarioEvent.NetworkSplits split) {
          hasReach = !split.withoutReach().contains(node);
        } else if (applied.event() instanceof ScenarioEvent.NetworkHeals) {
          hasReach = true;
        }
      }
    }
    return hasReach;
  }

  private static boolean isKnownToBeOff(String node, Scenario scenario, List<StepReport> steps) {
    for (int i = steps.size() - 1; i >= 0; i--) {
      StepReport step = steps.get(i);
      if (isConfirmedOff(node, step) || hasLeftOrWasPoweredOff(node, step)) {
        return true;
      }
      if (lastContact(step).isPresent()) {
        return false;
      }
    }
    ReportedClusterStatus initial = scenario.cluster().status();
    return initial.quorate()
        && initial.findNode(node).stream()
            .noneMatch(state -> state.belongsToCluster() || state.shouldBeUp());
  }

  private static boolean isConfirmedOff(String node, StepReport step) {
    Instant since = lastContact(step).orElse(step.startTime());
    return step.appliedEvents().stream()
        .filter(applied -> !applied.time().isBefore(since))
        .anyMatch(applied -> applied.event().equals(new NodeEvent.ConfirmedOff(node)));
  }

  private static boolean hasLeftOrWasPoweredOff(String node, StepReport step) {
    return actionsSinceContact(step).stream()
        .filter(PerformedAction::succeeded)
        .map(PerformedAction::action)
        .filter(action -> node.equals(action.node()))
        .anyMatch(action -> action.task() == Task.SHUT_DOWN || cutsPower(action, step));
  }

  /** Reports do not name the devices, so this assumes that a device for storage is always used. */
  private static boolean cutsPower(Action action, StepReport step) {
    return action.kind() == ExecutorKind.FENCE
        && !FencingEffects.isUnfencing(action)
        && FencingTargetOptions.isolating(step.configuration()).isEmpty();
  }

  private static List<PerformedAction> actionsSinceContact(StepReport step) {
    Instant since = lastContact(step).orElse(step.startTime());
    return step.performedActions().stream()
        .filter(performed -> !performed.endTime().isBefore(since))
        .toList();
  }

  /** Returns the time of the last decision that both members made together in a step. */
  private static Optional<Instant> lastContact(StepReport step) {
    return step.rounds().stream()
        .filter(round -> round.members().size() == 2)
        .map(DecisionRound::time)
        .max(Comparator.naturalOrder());
  }
}
