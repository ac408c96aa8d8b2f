package dev.drover.simulator.warning;

import dev.drover.format.Prose;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.cluster.FaultLog;
import dev.drover.simulator.cluster.FaultLog.LoggedFault;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.ArrayList;
import java.util.List;

/** Finds the faults that the cluster has not met by the end of a scenario. */
final class FaultWarnings {
  private FaultWarnings() {}

  static List<ScenarioWarning> find(List<StepReport> steps) {
    List<LoggedFault> faults = steps.get(steps.size() - 1).trace().faults();
    List<ScenarioWarning> warnings = new ArrayList<>();
    int earlierFaults = 0;
    for (int index = 0; index < steps.size(); index++) {
      StepReport step = steps.get(index);
      int faultsSoFar = step.trace().faults().size();
      for (LoggedFault fault : faults.subList(earlierFaults, faultsSoFar)) {
        if (!fault.isNoticed() && !isExpectedUnnoticed(fault, steps.subList(index, steps.size()))) {
          warnings.add(warn(fault, step.step().lines().of(fault.event())));
        }
      }
      earlierFaults = faultsSoFar;
    }
    return warnings;
  }

  private static boolean isExpectedUnnoticed(LoggedFault fault, List<StepReport> steps) {
    return steps.stream()
        .flatMap(step -> step.expectationResults().stream())
        .map(ExpectationResult::expectation)
        .anyMatch(new Expectation.FaultUnnoticed(fault.subject())::equals);
  }

  private static ScenarioWarning warn(LoggedFault fault, int line) {
    String event = fault.event().description();
    String problem =
        fault.occurrences() == 0
            ? "the cluster never noticed `%s`".formatted(event)
            : "the cluster met `%s` only %s"
                .formatted(event, Prose.count(fault.occurrences(), "time"));
    return ScenarioWarning.of(
            line,
            Kind.UNNOTICED_FAULT,
            problem,
            adviceFor(fault.event()) + "; if this is what you test, add")
        .withStep("a fault of %s went unnoticed".formatted(SuggestedSteps.quote(fault.subject())));
  }

  private static String adviceFor(ScenarioEvent event) {
    if (event instanceof ScenarioEvent.CheckReturns) {
      return "name a node on which the check runs, and let time pass for as many runs as its `failures` tolerates";
    } else if (event instanceof AgentEvent.ServiceDies) {
      return "let it die where it runs, and let time pass until its next monitor";
    } else if (event instanceof AgentEvent.ServiceStartedManually) {
      return "start it where it does not run, and let time pass until a monitor or probe finds it";
    } else if (event instanceof NodeEvent) {
      return "the node is off already, so let it come up first";
    } else if (event instanceof ScenarioEvent.FencingTakes) {
      return "let a fencing of that node begin afterwards";
    } else if (FaultLog.breaksDevice(event)) {
      return "let a fencing with that device begin afterwards";
    }
    return "name a node on which the operation runs, or add an event that causes it";
  }
}
