package dev.drover.scheduler.review;

import dev.drover.model.Role;
import dev.drover.model.fact.ClassifiedResult;
import dev.drover.model.fact.FailureResponse;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.ToleratedFailure;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.StageNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Responds to the failures for which edited rules conclude no response. These would otherwise be
 * forgotten, and a dead service would count as running. The fallback never asks for fencing.
 */
public final class FailureFallback {
  /** If such a failure were ignored, the service could start or be promoted a second time. */
  private static final List<Task> GIVING_UP_A_ROLE =
      List.of(Task.STOP, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final RuleSession session;
  private final List<FailureResponse> inserted = new ArrayList<>();

  public FailureFallback(RuleSession session) {
    this.session = session;
  }

  /** Returns the responses that no rule has concluded. */
  public List<FailureResponse> responses() {
    return List.copyOf(inserted);
  }

  /** Inserts the missing responses, and lets the rules conclude their consequences. */
  public void insertMissing() {
    for (List<FailureResponse> missing = findMissing();
        !missing.isEmpty();
        missing = findMissing()) {
      inserted.addAll(missing);
      session.insertAll(missing);
      session.fireStage(StageNames.ASSESS);
    }
  }

  private List<FailureResponse> findMissing() {
    Set<RecordedResult> answered = session.values(FailureResponse.class, FailureResponse::result);
    return session.facts(ClassifiedResult.class).stream()
        .filter(each -> each.isFailure() && !answered.contains(each.result()))
        .sorted(Comparator.comparingInt(each -> each.result().number()))
        .map(failure -> new FailureResponse(failure.result(), chooseResponse(failure)))
        .distinct()
        .toList();
  }

  private OnFail chooseResponse(ClassifiedResult failure) {
    RecordedResult result = failure.result();
    if (Task.STOP.matches(result.operation())) {
      return OnFail.BLOCK;
    }
    if (result.interrupted()
        || session.facts(ToleratedFailure.class).contains(new ToleratedFailure(result))) {
      return OnFail.RESTART;
    }
    OnFail configured = findConfigured(result);
    return switch (configured) {
      case BLOCK, STOP -> configured;
      case IGNORE -> canBeIgnored(failure) ? OnFail.IGNORE : OnFail.RESTART;
      default -> OnFail.RESTART;
    };
  }

  private static boolean canBeIgnored(ClassifiedResult failure) {
    return failure.outcome() != ClassifiedResult.Outcome.NOT_INSTALLED
        && GIVING_UP_A_ROLE.stream().noneMatch(task -> task.matches(failure.result().operation()));
  }

  /** A demotion without the option inherits it from the monitor of the promoted role. */
  private OnFail findConfigured(RecordedResult result) {
    List<Operation> operations =
        session.facts(Operation.class).stream()
            .filter(each -> each.resource().equals(result.resource()))
            .sorted(Comparator.comparingLong(Operation::intervalMs))
            .toList();
    Stream<Operation> own =
        operations.stream()
            .filter(each -> each.name().equals(result.operation()))
            .filter(each -> each.intervalMs() == result.intervalMs());
    Stream<Operation> inherited =
        operations.stream()
            .filter(each -> Task.DEMOTE.matches(result.operation()))
            .filter(each -> each.recurs() && each.role() == Role.PROMOTED)
            .filter(each -> !each.isOff("enabled"));
    return Stream.concat(own, inherited)
        .flatMap(each -> Stream.ofNullable(each.onFail()))
        .findFirst()
        .orElse(OnFail.RESTART);
  }
}
