package dev.drover.simulator.warning;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.simulator.ExpectedOrder;
import dev.drover.simulator.PerformedActionLog;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedAgents;
import dev.drover.simulator.scenario.Expectation.ActionsInOrder;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds an expected order that holds only because simulated actions are quick. Where the plan does
 * not order two actions, the step is simulated again with a slower first one.
 */
final class UnenforcedOrderWarnings {
  /** An operation ends at its timeout, but a stated fencing has no such limit. */
  private static final Duration LONGEST_FENCING = Duration.ofMinutes(1);

  private UnenforcedOrderWarnings() {}

  static Optional<ScenarioWarning> find(
      ActionsInOrder order, PassedExpectation passed, TransitionPlanner planner) {
    List<PerformedAction> actions = new ExpectedOrder(order, passed.step()).matches();
    return IntStream.range(1, actions.size())
        .filter(next -> !isPlannedOrder(actions.get(next - 1), actions.get(next), passed.step()))
        .mapToObj(next -> slowDown(actions.get(next - 1), actions.get(next)))
        .flatMap(Optional::stream)
        .flatMap(slowdown -> tryOut(slowdown, order, passed, planner).stream())
        .findFirst();
  }

  private static boolean isPlannedOrder(
      PerformedAction first, PerformedAction next, StepReport step) {
    return step.rounds().stream()
        .filter(round -> round.performedActions().containsAll(List.of(first, next)))
        .anyMatch(round -> round.decision().transition().waitsFor(next.action(), first.action()));
  }

  /** Returns the event that lets an action last until another one has begun. */
  private static Optional<ScenarioEvent> slowDown(PerformedAction first, PerformedAction next) {
    Duration time =
        Duration.ofSeconds(Duration.between(first.startTime(), next.startTime()).toSeconds() + 1);
    Action action = first.action();
    if (action.kind() == ExecutorKind.FENCE) {
      return time.compareTo(LONGEST_FENCING) > 0
          ? Optional.empty()
          : Optional.of(
              new ScenarioEvent.FencingTakes(Objects.requireNonNull(action.node()), time));
    }
    return Optional.ofNullable(first.service())
        .map(service ->
            new AgentEvent.OperationTakes(
                service, SimulatedAgents.operationName(action), action.node(), time));
  }

  private static Optional<ScenarioWarning> tryOut(
      ScenarioEvent slowdown,
      ActionsInOrder order,
      PassedExpectation passed,
      TransitionPlanner planner) {
    ScenarioSimulator simulator = new ScenarioSimulator(planner, passed.scenario());
    passed.scenario().steps().subList(0, passed.index()).forEach(simulator::runUnchecked);
    List<ScenarioEvent> events =
        Stream.concat(Stream.of(slowdown), passed.step().step().events().stream()).toList();
    StepReport slower = simulator.runUnchecked(new Step(null, events, List.of()));
    if (countFailures(slower) > countFailures(passed.step())) {
      return Optional.empty();
    }
    ExpectedOrder found = new ExpectedOrder(order, slower);
    return found
        .findEarlyAction()
        .map(early ->
            passed.warn(
                Kind.UNENFORCED_ORDER,
                "nothing enforces this order: if the %s, %s does not wait for it"
                    .formatted(slowdown.description(), PerformedActionLog.describe(early)),
                "add an order constraint or a rule, or expect the actions separately"));
  }

  /** An action that needs more than its timeout fails, which says nothing about the order. */
  private static long countFailures(StepReport step) {
    return step.performedActions().stream().filter(action -> !action.succeeded()).count();
  }
}
