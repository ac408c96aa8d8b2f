package dev.drover.simulator;

import dev.drover.controller.TransitionPlanner;
import dev.drover.scheduler.DecisionDetail;
import dev.drover.scheduler.Scheduler;

/** Creates the planners with which tests simulate scenarios. */
public final class TestPlanners {
  private TestPlanners() {}

  public static TransitionPlanner withScores(Scheduler scheduler) {
    return (state, now) -> scheduler.decideWithAgentCalls(state, now, DecisionDetail.SCORES);
  }

  public static TransitionPlanner explaining(Scheduler scheduler) {
    return (state, now) -> scheduler.decideWithAgentCalls(state, now, DecisionDetail.DERIVATIONS);
  }
}
