package dev.drover.simulator.cluster;

import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.status.OperationResult;
import dev.drover.simulator.cluster.SimulationLog.LoggedDecision;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An action that a controller has started.
 *
 * @param service the name under which nodes know the resource; null if the action has none
 * @param meta the meta variables that the agent gets; empty without an agent
 */
public record StartedAction(
    LoggedDecision decision,
    Action action,
    @Nullable String service,
    Map<String, String> meta,
    Instant startTime) {
  /** Returns this fencing with the delay that its member really waits, so that reports show it. */
  StartedAction withFencingDelay(Duration delay) {
    FencingActionDetails planned = FencingActionDetails.of(action);
    if (planned.delay().toSeconds() == delay.toSeconds() && planned.skippableDelay().isZero()) {
      return this;
    }
    Map<String, String> parameters = new LinkedHashMap<>(action.parameters());
    parameters.remove(Action.SKIPPABLE_FENCING_DELAY);
    parameters.put(Action.FENCING_DELAY, Long.toString(delay.toSeconds()));
    Action delayed =
        new Action(
            action.id(),
            action.kind(),
            action.key(),
            action.resource(),
            action.task(),
            action.intervalMs(),
            action.node(),
            action.required(),
            action.runnable(),
            action.isInGraph(),
            parameters,
            action.reason());
    return new StartedAction(decision, delayed, service, meta, startTime);
  }

  /** Adds the action with its result to the actions of its decision. */
  void finish(ExecutedAction executed, Instant now) {
    record(executed, now, false);
  }

  /** Adds an operation with the result of its agent. */
  void finish(boolean failed, OperationResult result, Instant now) {
    boolean timedOut = result.status() == OperationResult.TIMEOUT;
    finish(new ExecutedAction(action, failed, result.exitCode(), timedOut), now);
  }

  /** Adds the action to those of its decision, as one whose result nobody has received. */
  void lose(Instant now) {
    record(new ExecutedAction(action, true, 1), now, true);
  }

  private void record(ExecutedAction executed, Instant now, boolean isResultLost) {
    decision
        .performedActions()
        .add(
            new PerformedAction(
                decision.members(), executed, service, meta, startTime, now, isResultLost));
  }
}
