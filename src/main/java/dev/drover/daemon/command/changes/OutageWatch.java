package dev.drover.daemon.command.changes;

import dev.drover.daemon.examination.ExaminationCoordinator;
import dev.drover.daemon.switchover.SwitchoverStep;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.NoticeKind;
import dev.drover.protocol.SwitchoverId;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks the agents on the target of one switchover whether they serve. It does so during the watch,
 * so that a healthy switchover waits for no answer. On the event loop only.
 */
final class OutageWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  /** A new primary may wait for its standby, which needs some seconds to follow it. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final ExaminationCoordinator examinations;
  private final InstantSource monotonicClock;
  private final SwitchoverRecord record;
  private Instant nextQuestion = Instant.MIN;
  private Instant endOfWait;
  private boolean hasAnswer;
  private @Nullable ExaminationFault outage;

  OutageWatch(
      ExaminationCoordinator examinations, InstantSource monotonicClock, SwitchoverRecord record) {
    this.examinations = examinations;
    this.monotonicClock = monotonicClock;
    this.record = record;
    endOfWait = monotonicClock.instant().plus(MAX_WAIT);
  }

  /** Asks again, unless a question is open or has just been answered. */
  void ask() {
    if (monotonicClock.instant().isBefore(nextQuestion)) {
      return;
    }
    nextQuestion = Instant.MAX;
    examinations.validate(
        record.target(),
        record.parts(),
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
   * @param isOverdue whether the timeout of the switchover has passed
   */
  SwitchoverStep confirm(SwitchoverId id, SwitchoverStep success, boolean isOverdue) {
    boolean mayWait = !isOverdue && monotonicClock.instant().isBefore(endOfWait);
    if (outage != null && !mayWait) {
      return SwitchoverStep.withoutService(id, outage);
    }
    return (outage != null || !hasAnswer) && mayWait ? SwitchoverStep.awaitingService(id) : success;
  }
}
