package dev.drover.simulator.warning;

import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.List;

/**
 * An expectation that has passed, with the simulation around it.
 *
 * @param steps the reports of all steps of the scenario
 * @param index that of the step in which it has passed
 */
record PassedExpectation(
    Expectation expectation, Scenario scenario, List<StepReport> steps, int index) {
  StepReport step() {
    return steps.get(index);
  }

  StepReport lastStep() {
    return steps.get(steps.size() - 1);
  }

  List<StepReport> stepsSoFar() {
    return steps.subList(0, index + 1);
  }

  /** Returns the names of the primitives in a resource. */
  List<String> services(String resource) {
    return ServiceNames.primitivesOf(scenario.cluster().configuration(), resource).toList();
  }

  boolean isPermanent() {
    return scenario.permanentExpectations().contains(expectation);
  }

  ScenarioWarning warn(Kind kind, String problem, String advice) {
    return ScenarioWarning.of(step().step().lines().of(expectation), kind, problem, advice);
  }
}
