package dev.drover.simulator.warning;

import dev.drover.simulator.PerformedActionLog;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds expected actions and orders that hold only for a part of what they name. */
final class ActionWarnings {
  private ActionWarnings() {}

  /** Warns of an action that has succeeded in the step, but was never complete. */
  static Optional<ScenarioWarning> findPartial(ActionPattern action, PassedExpectation passed) {
    StepReport step = passed.step();
    if (!CompleteAction.find(action, step).isEmpty()) {
      return Optional.empty();
    }
    if (action.type() == ActionType.FENCE) {
      return Optional.of(
          passed
              .warn(
                  Kind.PARTIAL_ACTION,
                  action.target() + " was only unfenced",
                  "if that is intended, write")
              .withStep(
                  SuggestedSteps.happened(
                      new ActionPattern(ActionType.UNFENCE, action.target(), null))));
    }
    List<PerformedAction> parts =
        CompleteAction.attempts(action, step).stream().filter(PerformedAction::succeeded).toList();
    ActionPattern done = patternOf(action, parts.get(parts.size() - 1));
    String missing =
        new CompleteAction(parts).findMissingMember(action, step).orElse("all members on one node");
    return Optional.of(
        passed
            .warn(
                Kind.PARTIAL_ACTION,
                "`%s` is true for the member %s, but not for %s"
                    .formatted(action.description(), done.target(), missing),
                "if that is intended, name the member, as in")
            .withStep(SuggestedSteps.happened(done)));
  }

  static Optional<ScenarioWarning> find(
      Expectation.ActionsInOrder order, PassedExpectation passed) {
    List<ActionPattern> actions = order.actions();
    if (actions.isEmpty()) {
      return Optional.of(
          passed.warn(Kind.CANNOT_FAIL, "the order has no actions", "list at least two"));
    }
    return actions.stream()
        .flatMap(action -> findPartial(action, passed).stream())
        .findFirst()
        .or(() -> findOverlap(actions, passed))
        .or(() -> findHeadStart(actions, passed));
  }

  /** Compares the last member of each action with the first member of the next one. */
  private static Optional<ScenarioWarning> findOverlap(
      List<ActionPattern> actions, PassedExpectation passed) {
    CompleteAction previous = findFrom(Instant.MIN, actions.get(0), passed.step()).orElseThrow();
    for (int i = 1; i < actions.size(); i++) {
      ActionPattern earlier = actions.get(i - 1);
      ActionPattern later = actions.get(i);
      Optional<CompleteAction> next = findFrom(previous.end(), later, passed.step());
      if (next.isEmpty()) {
        List<PerformedAction> attempts = CompleteAction.attempts(later, passed.step());
        return Optional.of(
            passed
                .warn(
                    Kind.AMBIGUOUS_ORDER,
                    "`%s` began before `%s` was complete"
                        .formatted(later.description(), earlier.description()),
                    "add an order constraint, or name the members that you mean, as in")
                .withStep(
                    SuggestedSteps.inOrder(
                        List.of(
                            patternOf(earlier, previous.parts().get(0)),
                            patternOf(later, attempts.get(attempts.size() - 1))))));
      }
      previous = next.get();
    }
    return Optional.empty();
  }

  private static Optional<CompleteAction> findFrom(
      Instant time, ActionPattern action, StepReport step) {
    return CompleteAction.find(action, step).stream()
        .filter(each -> !each.firstStart().isBefore(time))
        .findFirst();
  }

  /** Finds an action that keeps the order only when it is repeated, or on another node. */
  private static Optional<ScenarioWarning> findHeadStart(
      List<ActionPattern> actions, PassedExpectation passed) {
    StepReport step = passed.step();
    List<PerformedAction> listed = new ArrayList<>();
    for (int i = 1; i < actions.size(); i++) {
      ActionPattern earlier = actions.get(i - 1);
      ActionPattern later = actions.get(i);
      listed.addAll(CompleteAction.attempts(earlier, step));
      CompleteAction first = CompleteAction.find(later, step).get(0);
      // A stop always follows a start, so that a restart says nothing against one before it.
      boolean isRestart =
          earlier.target().equals(later.target()) && Objects.equals(earlier.node(), later.node());
      if (!isRestart
          && !listed.containsAll(first.parts())
          && first.firstStart().isBefore(CompleteAction.find(earlier, step).get(0).end())) {
        String problem =
            "`%s` also succeeded without waiting for `%s`"
                .formatted(
                    PerformedActionLog.describe(first.parts().get(0)), earlier.description());
        return Optional.of(
            passed
                .warn(
                    Kind.AMBIGUOUS_ORDER,
                    problem,
                    "if that is intended, name the nodes, or list both occurrences, as in")
                .withStep(SuggestedSteps.inOrder(List.of(later, earlier, later))));
      }
    }
    return Optional.empty();
  }

  /** Narrows a pattern to the primitive and the node of an action. */
  private static ActionPattern patternOf(ActionPattern pattern, PerformedAction action) {
    String service = action.service();
    return service == null
        ? pattern
        : new ActionPattern(pattern.type(), service, action.action().node());
  }
}
