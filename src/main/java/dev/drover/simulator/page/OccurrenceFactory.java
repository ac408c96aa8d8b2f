package dev.drover.simulator.page;

import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes events and actions as a page lists them. */
final class OccurrenceFactory {
  /** The tasks that change no service. */
  static final Set<TaskName> ROUTINE_TASKS = Set.of(Task.MONITOR, Task.NOTIFY, Task.CANCEL);

  private OccurrenceFactory() {}

  static Occurrence ofEvent(int period, long time, ScenarioEvent event) {
    String node = null;
    String resource = null;
    if (event instanceof NodeEvent nodeEvent) {
      node = nodeEvent.node();
    } else if (event instanceof ChainEvent.NodeLags lags) {
      node = lags.node();
    } else if (event instanceof AgentEvent agentEvent) {
      node = agentEvent.node();
      resource = agentEvent.resource();
    }
    return new Occurrence(
        period,
        time,
        time,
        OccurrenceKind.EVENT,
        node,
        resource,
        EventText.of(event),
        null,
        false,
        false,
        null);
  }

  /**
   * Describes an action that was carried out.
   *
   * @param service the name under which nodes know the resource; null if there is none
   * @param outcome what a failure is called; null if the action succeeded
   * @param decision the decision that led to it; null if the page gets its explanations later
   */
  static Occurrence ofAction(
      int period,
      long from,
      long to,
      Action action,
      @Nullable String service,
      @Nullable String outcome,
      @Nullable Decision decision) {
    boolean isFencing = isFencing(action);
    return new Occurrence(
        period,
        from,
        to,
        isFencing ? OccurrenceKind.FENCING : OccurrenceKind.ACTION,
        action.node(),
        service,
        describeTask(action, service)
            + describeFencing(action)
            + (outcome == null ? "" : ": " + outcome),
        findReason(action, decision),
        outcome != null,
        outcome == null && ROUTINE_TASKS.contains(action.task()),
        isFencing ? decision : null);
  }

  /** Describes an action of a scenario. */
  static Occurrence ofAction(
      int period, long from, long to, PerformedAction performed, Decision decision) {
    return ofAction(
        period,
        from,
        to,
        performed.action(),
        performed.service(),
        describeOutcome(performed),
        decision);
  }

  /** Returns why the cluster carries out an action; null if that is unknown. */
  static @Nullable String findReason(Action action, @Nullable Decision decision) {
    return decision == null || ROUTINE_TASKS.contains(action.task())
        ? action.reason()
        : decision.explanation().explainAction(action).orElse(action.reason());
  }

  /** Returns how an action has failed; null if it succeeded. */
  static @Nullable String describeOutcome(PerformedAction performed) {
    if (performed.succeeded()) {
      return null;
    }
    return performed.isResultLost() ? "no answer" : describeFailure(performed.executed());
  }

  /** Returns whether an action switches a node off. */
  static boolean isFencing(Action action) {
    return action.kind() == ExecutorKind.FENCE && !FencingEffects.isUnfencing(action);
  }

  /** Returns the exit code of an action that failed, or that it timed out. */
  static String describeFailure(Action.ExecutedAction executed) {
    if (executed.timedOut()) {
      return "timed out";
    }
    return "failed"
        + (executed.action().kind() == ExecutorKind.RESOURCE
            ? " (exit code %d)".formatted(executed.exitCode())
            : "");
  }

  /** Returns how a node is fenced, in parentheses; empty for any other action. */
  static String describeFencing(Action action) {
    if (!isFencing(action)) {
      return "";
    }
    FencingActionDetails details = FencingActionDetails.of(action);
    String limit = details.skippableDelay().isZero() ? "" : "up to ";
    String delay = ", after a delay of %s%d s".formatted(limit, details.delay().toSeconds());
    return " (%s%s)".formatted(details.action(), details.delay().isZero() ? "" : delay);
  }

  static String describeTask(Action action, @Nullable String service) {
    if (action.kind() == ExecutorKind.FENCE) {
      return isFencing(action) ? "fence" : "unfence";
    }
    return describeTask(action.isProbe() ? Task.PROBE : action.task(), service);
  }

  static String describeTask(TaskName name, @Nullable String service) {
    String task =
        switch (name.known()) {
          case SHUT_DOWN -> "leave the cluster";
          case CLEAR_FAIL_COUNT -> "clear failures of";
          case DELETE_HISTORY -> "delete the history of";
          default -> name.text().replace('_', ' ');
        };
    return service == null ? task : task + " " + service;
  }
}
