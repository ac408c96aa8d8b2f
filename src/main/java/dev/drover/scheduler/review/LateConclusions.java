package dev.drover.scheduler.review;

import dev.drover.model.fact.ClassifiedResult;
import dev.drover.model.fact.FailureResponse;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RoleAfterResult;
import dev.drover.model.fact.ToleratedFailure;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Finds conclusions about results that came only after their history had been evaluated. */
public final class LateConclusions {
  private final RuleSession session;
  private final Set<String> evaluatedHistories = new HashSet<>();
  private final Set<Object> inTime = new HashSet<>();

  public LateConclusions(RuleSession session) {
    this.session = session;
  }

  /** Notes which conclusions the latest evaluation has seen. */
  public void noteEvaluation(EvaluatedHistories histories) {
    readConclusions()
        .forEach((fact, history) -> {
          if (!evaluatedHistories.contains(history)) {
            inTime.add(fact);
          }
        });
    histories.entries().forEach(entry -> evaluatedHistories.add(entry.history().id()));
  }

  /** Returns the facts that no evaluation has seen. */
  public Set<Object> find() {
    Map<Object, String> late = readConclusions();
    late.keySet().removeAll(inTime);
    late.values().retainAll(evaluatedHistories);
    return late.keySet();
  }

  /** Returns the conclusions about results, each with the id of its history. */
  private Map<Object, String> readConclusions() {
    Map<Object, String> histories = new HashMap<>();
    read(ClassifiedResult.class, ClassifiedResult::result, histories);
    read(FailureResponse.class, FailureResponse::result, histories);
    read(RoleAfterResult.class, RoleAfterResult::result, histories);
    read(ToleratedFailure.class, ToleratedFailure::result, histories);
    return histories;
  }

  private <T> void read(
      Class<T> type, Function<T, RecordedResult> result, Map<Object, String> histories) {
    session.facts(type).forEach(fact -> histories.put(fact, result.apply(fact).historyId()));
  }
}
