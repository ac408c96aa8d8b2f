package dev.drover.scheduler.actions;

import dev.drover.model.fact.Operation;
import dev.drover.model.fact.StartDelay;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Adds the timeout and start delay of its operation, and a timer's variables, to the parameters of
 * a step.
 */
final class ActionParameters {
  private record Combination(Map<String, String> parameters, long timeoutMs, long delayMs) {
    Map<String, String> toMap() {
      Map<String, String> all = new LinkedHashMap<>(parameters);
      all.put(Action.TIMEOUT, Long.toString(timeoutMs));
      if (delayMs != 0) {
        all.put(Action.START_DELAY, Long.toString(delayMs));
      }
      return Collections.unmodifiableMap(all);
    }
  }

  private final DecisionInput decisionInput;
  private final Map<Operation, Long> startDelays;
  private final TimerParameters timers;

  /** Most steps have the same parameters, and share one map. */
  private final Map<Combination, Map<String, String>> shared = new HashMap<>();

  ActionParameters(DecisionInput decisionInput, RuleSession session) {
    this.decisionInput = decisionInput;
    startDelays =
        session.index(StartDelay.class, StartDelay::operation, StartDelay::millis, Math::max);
    timers = new TimerParameters(session);
  }

  /** Returns the parameters of the action for a step. */
  Map<String, String> of(Step step, Map<String, String> parameters) {
    ScheduledResource resource = step.resource();
    PrimitiveDefinition primitive =
        resource != null && step.kind() == ExecutorKind.RESOURCE && step.isExecuted()
            ? decisionInput.resources().primitiveOf(resource)
            : null;
    if (resource == null || primitive == null) {
      return parameters;
    }
    String node = step.node();
    Map<String, String> all =
        node == null ? parameters : merge(parameters, timers.of(step.task(), resource.id(), node));
    Operation operation =
        decisionInput.operations().findOrCreate(primitive, step.task(), step.intervalMs());
    return shared.computeIfAbsent(
        new Combination(all, operation.timeoutMs(), startDelays.getOrDefault(operation, 0L)),
        Combination::toMap);
  }

  /** Returns the entries of two maps in their order. */
  static Map<String, String> merge(Map<String, String> parameters, Map<String, String> added) {
    if (added.isEmpty()) {
      return parameters;
    }
    Map<String, String> all = new LinkedHashMap<>(parameters);
    all.putAll(added);
    return Collections.unmodifiableMap(all);
  }
}
