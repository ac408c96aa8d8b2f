package dev.drover.simulator;

import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.ActionsInOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the actions of a step that keep an expected order, and says where that order breaks. */
public final class ExpectedOrder {
  private final List<ActionPattern> patterns;
  private final PerformedActionLog actionLog;
  private final List<PerformedAction> matches = new ArrayList<>();

  public ExpectedOrder(ActionsInOrder order, StepReport step) {
    patterns = order.actions();
    actionLog = new PerformedActionLog(step);
    for (ActionPattern pattern : patterns) {
      Optional<PerformedAction> next =
          findSuccesses(pattern).stream().filter(this::followsMatches).findFirst();
      if (next.isEmpty()) {
        break;
      }
      matches.add(next.get());
    }
  }

  /** Returns an action for each part of the order, as far as it holds. */
  public List<PerformedAction> matches() {
    return List.copyOf(matches);
  }

  /** Returns the action that has succeeded, but began before its predecessor had ended. */
  public Optional<PerformedAction> findEarlyAction() {
    return findUnmatched().stream()
        .flatMap(pattern -> findSuccesses(pattern).stream())
        .filter(action -> !matches.contains(action))
        .reduce((earlier, later) -> later);
  }

  /** Describes what is true instead; empty if the order holds. */
  Optional<String> findMismatch() {
    return findEarlyAction()
        .map(early ->
            "%s began before %s ended"
                .formatted(
                    PerformedActionLog.describe(early), PerformedActionLog.describe(lastMatch())))
        .or(() -> findUnmatched().map(this::describeAbsence));
  }

  private String describeAbsence(ActionPattern pattern) {
    int successes = findSuccesses(pattern).size();
    String absence = "is missing";
    if (successes > 0) {
      absence = "succeeded only " + successes + (successes == 1 ? " time" : " times");
    } else if (!actionLog.find(pattern).isEmpty()) {
      absence = "did not succeed";
    }
    return "%s %s; %s".formatted(pattern.description(), absence, actionLog.describe());
  }

  private Optional<ActionPattern> findUnmatched() {
    return patterns.stream().skip(matches.size()).findFirst();
  }

  private List<PerformedAction> findSuccesses(ActionPattern pattern) {
    return actionLog.find(pattern).stream().filter(PerformedAction::succeeded).toList();
  }

  private boolean followsMatches(PerformedAction action) {
    return matches.isEmpty() || !action.startTime().isBefore(lastMatch().endTime());
  }

  private PerformedAction lastMatch() {
    return matches.get(matches.size() - 1);
  }
}
