package dev.drover.simulator;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.Decision;
import dev.drover.simulator.scenario.Scenario;

/** Runs scenarios with connections in place of worker nodes, because rules serve both. */
public final class WithoutWorkers {
  private WithoutWorkers() {}

  /** Lets a planner make all decisions of a scenario. */
  public static void run(TransitionPlanner planner, Scenario scenario) {
    ScenarioSimulator simulator =
        new ScenarioSimulator(planner, scenario, /* allowsWorkers= */ false);
    scenario.steps().forEach(simulator::runUnchecked);
  }

  /** Whether a scenario usually runs with worker nodes. */
  public static boolean differs(Scenario scenario, Decision first) {
    return ConnectionModel.hasWorkerNodes(scenario, first);
  }
}
