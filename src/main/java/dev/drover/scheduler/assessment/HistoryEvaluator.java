package dev.drover.scheduler.assessment;

import dev.drover.model.Role;
import dev.drover.model.fact.ClassifiedResult;
import dev.drover.model.fact.FailureResponse;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.fact.RoleAfterOutcome;
import dev.drover.model.fact.RoleAfterResult;
import dev.drover.model.fact.RoleAfterResult.Clears;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.digest.DemotionRecord;
import dev.drover.scheduler.facts.SortedHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a history, oldest result first, to the role of the resource and the response to its
 * failures.
 */
final class HistoryEvaluator {
  private static final Map<Role, HistoryState> ROUTINE_STATES = new EnumMap<>(Role.class);

  /** An operation that changes the resource says more about it than a monitor. */
  private static final Comparator<TaskName> CHANGES_FIRST =
      Comparator.comparing(task -> task == Task.MONITOR);

  static {
    for (Role role : Role.values()) {
      ROUTINE_STATES.put(role, new HistoryState(role, OnFail.IGNORE, Set.of(), false, null));
    }
  }

  // by result number
  private final @Nullable RoleAfterResult[] effects;
  private final Map<Integer, Set<OnFail>> responses = new HashMap<>();
  private final ClassifiedResult.@Nullable Outcome[] outcomes;

  private final List<RoleAfterOutcome> afterOutcomes;
  private final Set<String> delayedReconnects;

  /**
   * Creates an evaluator from the rules' conclusions.
   *
   * @param resultCount the number of all recorded results
   */
  HistoryEvaluator(int resultCount, RuleSession session) {
    this.afterOutcomes = session.facts(RoleAfterOutcome.class);
    this.delayedReconnects =
        session.facts(RemoteConnection.class).stream()
            .filter(connection -> connection.reconnectMs() > 0)
            .map(RemoteConnection::resource)
            .collect(Collectors.toSet());
    this.outcomes = new ClassifiedResult.Outcome[resultCount];
    this.effects = new RoleAfterResult[resultCount];
    for (ClassifiedResult classifiedResult : session.facts(ClassifiedResult.class)) {
      this.outcomes[classifiedResult.result().number()] = classifiedResult.outcome();
    }
    for (RoleAfterResult effect : session.facts(RoleAfterResult.class)) {
      this.effects[effect.result().number()] = effect;
    }
    for (FailureResponse response : session.facts(FailureResponse.class)) {
      this.responses
          .computeIfAbsent(response.result().number(), number -> EnumSet.noneOf(OnFail.class))
          .add(response.onFail());
    }
  }

  /**
   * Evaluates a history that is routine, see {@link
   * dev.drover.scheduler.facts.DecisionInput#isRoutine}.
   */
  HistoryState evaluateRoutine(SortedHistory history) {
    Role role = Role.UNKNOWN;
    for (OperationResultCodes outcome : history.outcomes()) {
      RoleAfterOutcome effect = findOutcomeEffect(outcome);
      if (effect != null) {
        role = effect.role();
      }
    }
    return Objects.requireNonNull(ROUTINE_STATES.get(role));
  }

  private @Nullable RoleAfterOutcome findOutcomeEffect(OperationResultCodes outcome) {
    for (RoleAfterOutcome afterOutcome : afterOutcomes) {
      if (afterOutcome.outcome().equals(outcome)) {
        return afterOutcome;
      }
    }
    return null;
  }

  /** Evaluates a history whose results the rules have classified one by one. */
  HistoryState evaluate(SortedHistory history) {
    Role role = Role.UNKNOWN;
    OpenResponses open = new OpenResponses(delayedReconnects.contains(history.primitive().name()));
    for (RecordedResult result : history.facts()) {
      RoleAfterResult effect = findEffect(result, history.outcomes().get(result.order()));
      if (effect != null) {
        if (DemotionRecord.followsRecovery(history.records().get(result.order()))) {
          // This is the effect of the record that the demotion has replaced.
          open.removeEndedBy(RoleAfterResult.exactly(result, Role.PROMOTED, Clears.ALL));
        }
        role = effect.applyTo(role);
        open.removeEndedBy(effect);
      }
      open.addAll(responses.getOrDefault(result.number(), Set.of()));
    }
    List<TaskName> running = findRunningTasks(history);
    return new HistoryState(
        role,
        open.prevailing(),
        open.overruled(),
        running.contains(Task.START),
        running.stream().min(CHANGES_FIRST).orElse(null));
  }

  /** Returns the tasks in progress, newest first. Probes are left out, as they are in reports. */
  private List<TaskName> findRunningTasks(SortedHistory history) {
    List<TaskName> running = new ArrayList<>();
    for (RecordedResult result : history.facts()) {
      if (outcomes[result.number()] == ClassifiedResult.Outcome.PENDING && !result.isProbe()) {
        running.add(0, TaskName.of(result.operation()));
      } else if (result.changesState() && !result.isMonitor()) {
        // A node runs one operation of a resource at a time, so all earlier ones have ended.
        running.clear();
      }
    }
    return running;
  }

  private @Nullable RoleAfterResult findEffect(
      RecordedResult result, OperationResultCodes outcome) {
    RoleAfterResult afterResult = effects[result.number()];
    if (afterResult == null) {
      RoleAfterOutcome afterOutcome = findOutcomeEffect(outcome);
      return afterOutcome == null
          ? null
          : new RoleAfterResult(result, afterOutcome.role(), false, afterOutcome.clears());
    }
    return afterResult;
  }
}
