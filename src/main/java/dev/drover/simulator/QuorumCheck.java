package dev.drover.simulator;

import dev.drover.model.NodeKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.ConfigurationChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks that a partition without quorum neither fences a lost member nor starts a stopped
 * resource, unless the configuration allows that. It reads the options itself, because it checks
 * the rules that read them.
 */
final class QuorumCheck {
  private QuorumCheck() {}

  static List<Violation> findViolations(StepReport step) {
    // The report has only the last configuration of the step.
    if (step.appliedEvents().stream()
        .anyMatch(applied ->
            applied.time().isAfter(step.startTime())
                && applied.event() instanceof ConfigurationChange.ClusterOptions)) {
      return List.of();
    }
    Violation.Kind kind = Violation.Kind.ACTION_WITHOUT_QUORUM;
    List<Violation> violations = new ArrayList<>();
    for (DecisionRound round : step.rounds()) {
      if (!round.decision().assessment().quorate() && !isQuorumIgnored(step, round)) {
        // Fencing counts although its partition is fenced first, and never gets a result.
        for (Action action : round.decision().transition().executedActions()) {
          if (fencesLostMember(round, action)) {
            violations.add(new Violation(kind, "", List.of(), describe(round, action)));
          }
        }
        round.performedActions().stream()
            .filter(performed -> startsStoppedResource(round, performed))
            .map(PerformedAction::action)
            .map(action -> Violation.ofResource(kind, action.resource(), describe(round, action)))
            .forEach(violations::add);
      }
    }
    return List.copyOf(violations);
  }

  private static boolean isQuorumIgnored(StepReport step, DecisionRound round) {
    Map<String, String> options =
        SettingResolver.resolve(
            step.configuration().options(), ConditionContext.atTime(round.time()));
    return options.getOrDefault("no-quorum-policy", "").strip().equalsIgnoreCase("ignore");
  }

  private static boolean fencesLostMember(DecisionRound round, Action action) {
    return action.kind() == ExecutorKind.FENCE
        && round.decision().assessment().nodes().stream()
            .anyMatch(node ->
                node.name().equals(action.node())
                    && node.kind() == NodeKind.MEMBER
                    && !node.online()
                    && !round.members().contains(node.name()));
  }

  private static boolean startsStoppedResource(DecisionRound round, PerformedAction performed) {
    Action action = performed.action();
    return action.kind() == ExecutorKind.RESOURCE
        && action.task() == Task.START
        && !performed.meta().getOrDefault("requires", "").equalsIgnoreCase("nothing")
        && round
            .decision()
            .assessment()
            .primitives()
            .anyMatch(resource ->
                resource.id().equals(action.resource()) && resource.activeOn().isEmpty());
  }

  private static String describe(DecisionRound round, Action action) {
    return "the partition of %s decided to %s, although it has no quorum"
        .formatted(String.join(" and ", round.members()), PerformedActionLog.describe(action));
  }
}
