package dev.drover.scheduler;

import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.rules.Conclusion;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.placement.ScoreHistory;
import java.util.List;
import java.util.function.Function;

/**
 * A decision, with what is needed to explain it and to carry it out.
 *
 * @param conclusions what the rules concluded, and from what; empty unless the decision is traced
 * @param execution adds the agent calls to a decision
 */
record FinishedDecision(
    Decision decision,
    DecisionInput input,
    List<Conclusion> conclusions,
    ScoreHistory scoreHistory,
    ClockDependence clockDependence,
    Function<Decision, ExecutableDecision> execution) {
  FinishedDecision withDecision(Decision other) {
    return new FinishedDecision(
        other, input, conclusions, scoreHistory, clockDependence, execution);
  }

  ExecutableDecision makeExecutable() {
    return execution.apply(decision);
  }
}
