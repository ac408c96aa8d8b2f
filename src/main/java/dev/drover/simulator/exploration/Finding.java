package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.Violation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A short way to violate guarantees.
 *
 * @param setupSteps the indexes of the explored scenario's steps that must come first
 * @param saved null unless a scenario file reproduces it
 */
public record Finding(
    List<Integer> setupSteps,
    FaultSequence faults,
    List<Violation> violations,
    @Nullable Saved saved) {
  /** A scenario file, and the command that runs it. */
  public record Saved(String file, String command) {}

  public Finding savedAs(String file, String command) {
    return new Finding(setupSteps, faults, violations, new Saved(file, command));
  }

  /** Describes the faults in their order. */
  public String title() {
    return faults.faults().isEmpty()
        ? "without any fault"
        : faults.steps().stream().map(Step::description).collect(Collectors.joining("; then "));
  }

  /** Says what is at stake, in sentences without a full stop. */
  public List<String> risks() {
    return violations.stream().map(violation -> violation.kind().risk()).distinct().toList();
  }

  /** Returns the number of steps in its scenario. */
  public int stepCount() {
    return setupSteps.size() + faults.steps().size();
  }

  /** Whether a scenario has one of the violations. */
  public boolean isReproducedBy(Scenario scenario, TransitionPlanner planner) {
    return ScenarioSimulator.run(planner, scenario).stream()
        .flatMap(step -> Violation.findAll(step, scenario.permanentExpectations()).stream())
        .anyMatch(found ->
            violations.stream().anyMatch(violation -> violation.key().equals(found.key())));
  }
}
