package dev.drover.simulator.warning;

import dev.drover.model.Role;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import dev.drover.simulator.signer.chain.ChainSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Finds events that change nothing, because what they act on does not exist. */
final class IdleEventWarnings {
  private IdleEventWarnings() {}

  static List<ScenarioWarning> find(Scenario scenario, List<StepReport> steps) {
    List<ScenarioWarning> warnings = new ArrayList<>();
    List<ScenarioEvent> earlier = new ArrayList<>();
    for (StepReport step : steps) {
      for (AppliedEvent applied : step.appliedEvents()) {
        ScenarioEvent event = applied.event();
        if (event instanceof ChainEvent && !hasChain(scenario, steps)) {
          warnings.add(
              warn(
                  event,
                  step,
                  "no resource follows a chain",
                  "give the follower a `block-time` check"));
        } else if (lacksFault(event, earlier, scenario)) {
          warnings.add(
              warn(
                  event,
                  step,
                  "no earlier event has caused the fault that it ends",
                  "cause that fault first"));
        } else if (event instanceof ScenarioEvent.Switchover move
            && servesOnTarget(move, step, applied.time())) {
          warnings.add(warn(event, step, "it serves there already", "name another node"));
        }
        earlier.add(event);
      }
    }
    return warnings;
  }

  private static boolean servesOnTarget(
      ScenarioEvent.Switchover move, StepReport step, Instant time) {
    return ServiceNames.primitivesOf(step.configuration(), move.resource())
        .map(part -> SimulatedMachines.rolesByMachine(step.servicesAt(time), part).get(move.node()))
        .allMatch(role -> role != null && role != Role.UNPROMOTED);
  }

  /** The check for double votes assumes a chain even if the configuration has none. */
  private static boolean hasChain(Scenario scenario, List<StepReport> steps) {
    return scenario.allExpectations().anyMatch(Expectation.NeverSignedTwice.class::isInstance)
        || steps.stream().anyMatch(step -> !ChainSource.allOf(step.configuration()).isEmpty());
  }

  private static boolean lacksFault(
      ScenarioEvent event, List<ScenarioEvent> earlier, Scenario scenario) {
    if (event instanceof ScenarioEvent.NetworkHeals) {
      return earlier.stream()
          .noneMatch(each ->
              each instanceof ScenarioEvent.NetworkSplits
                  || each instanceof ScenarioEvent.ClientNetworkChanged
                  || each instanceof ScenarioEvent.LinkBreaks);
    } else if (event instanceof AgentEvent.FencingDeviceRepaired
        || event instanceof AgentEvent.AgentRepaired) {
      return earlier.stream()
          .noneMatch(each ->
              each instanceof AgentEvent fault
                  && !(fault instanceof AgentEvent.OperationTakes)
                  && overlap(fault, (AgentEvent) event, scenario));
    } else if (scenario.beginsWithHistory()) {
      // A recorded status can contain the remaining faults.
      return false;
    } else if (event instanceof ChainEvent.Resumes) {
      return !earlier.contains(new ChainEvent.Halts());
    } else if (event instanceof ChainEvent.NodeLags end
        && end.lag() != null
        && end.lag().isZero()) {
      return earlier.stream()
          .noneMatch(
              each -> each instanceof ChainEvent.NodeLags lag && lag.node().equals(end.node()));
    }
    return event instanceof NodeEvent.AnswersAgain back
        && earlier.stream()
            .noneMatch(each -> each instanceof NodeEvent loss && loss.node().equals(back.node()));
  }

  private static boolean overlap(AgentEvent fault, AgentEvent repair, Scenario scenario) {
    return (fault.node() == null
            || repair.node() == null
            || Objects.equals(fault.node(), repair.node()))
        && !Collections.disjoint(primitivesOf(fault, scenario), primitivesOf(repair, scenario));
  }

  private static List<String> primitivesOf(AgentEvent event, Scenario scenario) {
    return ServiceNames.primitivesOf(scenario.cluster().configuration(), event.resource())
        .map(InstanceName::primitiveOf)
        .toList();
  }

  private static ScenarioWarning warn(
      ScenarioEvent event, StepReport step, String cause, String advice) {
    return ScenarioWarning.of(
        step.step().lines().of(event),
        Kind.IDLE_EVENT,
        "`%s` changes nothing, because %s".formatted(event.description(), cause),
        advice + ", or remove this event");
  }
}
