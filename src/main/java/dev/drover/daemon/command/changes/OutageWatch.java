package dev.drover.daemon.command.changes;

import dev.drover.daemon.examination.ExaminationCoordinator;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.NoticeKind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks the agents on the target of one switchover or restart whether they serve. A switchover does
 * so during its watch, so that a healthy one waits for no answer. On the event loop only.
 */
final class OutageWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  /** A new primary may wait for its standby, which needs some seconds to follow it. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final ExaminationCoordinator examinations;
  private final InstantSource monotonicClock;
  private final String node;
  private final List<String> parts;
  private Instant nextQuestion = Instant.MIN;
  private Instant endOfWait;
  private boolean hasAnswer;
  private @Nullable ExaminationFault outage;

  OutageWatch(
      ExaminationCoordinator examinations,
      InstantSource monotonicClock,
      String node,
      List<String> parts) {
    this.examinations = examinations;
    this.monotonicClock = monotonicClock;
    this.node = node;
    this.parts = parts;
    endOfWait = monotonicClock.instant().plus(MAX_WAIT);
  }

  /** Asks again, unless a question is open or has just been answered. */
  void ask() {
    if (monotonicClock.instant().isBefore(nextQuestion)) {
      return;
    }
    nextQuestion = Instant.MAX;
    examinations.validate(
        node,
        parts,
        answer -> {
          nextQuestion = monotonicClock.instant().plus(answer.isEmpty() ? Duration.ZERO : INTERVAL);
          answer.ifPresent(this::record);
        });
  }

  private void record(List<ExaminationFault> faults) {
    ExaminationFault found =
        faults.stream().filter(each -> each.is(NoticeKind.OUTAGE)).findFirst().orElse(null);
    if (found != null && outage == null) {
      endOfWait = monotonicClock.instant().plus(MAX_WAIT);
    }
    outage = found;
    hasAnswer = true;
  }

  /**
   * Returns the step that takes the place of a success: that success, a further wait, or a failure.
   *
   * @param isOverdue whether the timeout of the command has passed
   */
  <S> S confirm(S success, S wait, Function<ExaminationFault, S> toFailure, boolean isOverdue) {
    boolean mayWait = !isOverdue && monotonicClock.instant().isBefore(endOfWait);
    if (outage != null && !mayWait) {
      return toFailure.apply(outage);
    }
    return (outage != null || !hasAnswer) && mayWait ? wait : success;
  }
}
