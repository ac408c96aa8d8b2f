package dev.drover.daemon.examination;

import dev.drover.daemon.core.NodeContext;
import dev.drover.format.PrintableText;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.plan.JudgedExaminations.JudgedFault;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationState;
import dev.drover.model.status.ExaminationState.Verdict;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NoticeKind;
import dev.drover.scheduler.AbsentProviders;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One examination of one node: when it is due, and what it has found. */
final class RecurringExamination {
  private static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(2);

  /** Outlasts the session that another member's monitor may have with the device. */
  private static final Duration DEVICE_CONFIRMATION_DELAY = Duration.ofSeconds(15);

  private static final Duration MAX_DEVICE_INTERVAL = Duration.ofMinutes(30);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  /** An outage often ends by itself, and must then leave the status soon. */
  private static final Duration OUTAGE_INTERVAL = Duration.ofSeconds(3);

  /** So does an obstacle to a switchover, for whose end an operator may wait. */
  private static final Duration OBSTACLE_INTERVAL = Duration.ofSeconds(15);

  private static final int DEFAULT_FAILURES = 2;
  private static final int MAX_ATTEMPTS = 3;
  private static final int MAX_DEVICE_ATTEMPTS = 10;
  private static final int MAX_FAULTS = 6;
  private static final int MAX_TEXT_LENGTH = 500;

  private final NodeContext context;
  private final Examination examination;
  private final AbsentProviders providers;
  private final FaultDamper damper;

  private Duration interval;
  private Instant due = Instant.MIN;
  private @Nullable Instant endedAt;
  private String assumption = "";
  private int vainAttempts;
  private boolean isRunning;
  private boolean hasFailedTest;

  /** Whether an operator waits for a run that has not begun. */
  private boolean isRequested;

  private boolean isRunRequested;

  RecurringExamination(
      NodeContext context,
      Examination examination,
      AbsentProviders providers,
      List<ExaminationFault> known) {
    this.context = context;
    this.examination = examination;
    this.providers = providers;
    this.interval = examination.interval();
    this.damper = new FaultDamper(known);
  }

  Examination examination() {
    return examination;
  }

  ExaminationSubject subject() {
    return examination.subject();
  }

  List<ExaminationFault> faults() {
    return damper.recorded();
  }

  boolean isSameAs(Examination other, AbsentProviders otherProviders) {
    return examination.equals(other) && providers.equals(otherProviders);
  }

  boolean isRunning() {
    return isRunning;
  }

  boolean isAwaited() {
    return isRequested || isRunRequested;
  }

  Instant due() {
    return due;
  }

  void makeDue() {
    due = Instant.MIN;
  }

  void request() {
    isRequested = true;
    makeDue();
  }

  void begin() {
    isRunning = true;
    isRunRequested = isRequested;
    isRequested = false;
    due = now().plus(examination.interval());
  }

  /** Ends a run that says nothing. The faults that are known stay. */
  void endWithoutResult(String reason) {
    if (++vainAttempts < (asksDevice() ? MAX_DEVICE_ATTEMPTS : MAX_ATTEMPTS)) {
      isRequested |= isRunRequested;
      repeatWithin(CONFIRMATION_DELAY);
    } else {
      assumption = reason;
      repeatWithin(RETRY_INTERVAL);
    }
    isRunning = false;
    isRunRequested = false;
  }

  void end(ExaminationResult result, UnaryOperator<String> mask) {
    // An assumption does not refute a test.
    if (!hasFailedTest || result.assumption().isEmpty()) {
      record(result, isRunRequested || (isRequested && !result.defects().isEmpty()), mask);
    }
    isRunning = false;
    isRunRequested = false;
  }

  void testPassed() {
    hasFailedTest = false;
  }

  void testFailed(String reason, UnaryOperator<String> mask) {
    hasFailedTest = true;
    record(ExaminationResult.failed(reason), true, mask);
  }

  private void record(ExaminationResult result, boolean countsAtOnce, UnaryOperator<String> mask) {
    List<ExaminationFault> found = toFaults(result, mask);
    Optional<CheckConfig> check = examination.check();
    if (asksDevice()) {
      backOff(!countsAtOnce && !found.isEmpty() && !faults().isEmpty());
    }
    if (countsAtOnce) {
      damper.accept(found);
    } else {
      damper.offer(
          found,
          check.map(CheckConfig::failures).orElse(DEFAULT_FAILURES),
          check.map(CheckConfig::passes).orElse(1),
          now());
    }
    vainAttempts = 0;
    if (faults().stream().anyMatch(fault -> fault.is(NoticeKind.OUTAGE))) {
      repeatWithin(OUTAGE_INTERVAL);
    } else if (faults().stream().anyMatch(fault -> fault.is(NoticeKind.SWITCHOVER_OBSTACLE))) {
      repeatWithin(OBSTACLE_INTERVAL);
    }
    if (damper.awaitsConfirmation()) {
      repeatWithin(asksDevice() ? DEVICE_CONFIRMATION_DELAY : CONFIRMATION_DELAY);
      return;
    }
    endedAt = context.clock().instant();
    assumption = toLine(result.assumption());
  }

  private boolean asksDevice() {
    return subject().kind() == ExaminationKind.FENCING;
  }

  /** Asks a failing device less and less often, because failed logins can lock its account. */
  private void backOff(boolean keepsFailing) {
    interval =
        keepsFailing
            ? Collections.min(List.of(interval.multipliedBy(2), MAX_DEVICE_INTERVAL))
            : examination.interval();
    if (!isRequested) {
      due = now().plus(interval);
    }
  }

  private List<ExaminationFault> toFaults(ExaminationResult result, UnaryOperator<String> mask) {
    boolean affectsOnlyStatus =
        examination.check().filter(CheckConfig::affectsOnlyStatus).isPresent();
    return result.defects().stream()
        .map(defect ->
            new ExaminationFault(
                subject(),
                toLine(mask.apply(defect.reason())),
                defect.notice() || affectsOnlyStatus,
                providers.findFor(examination, defect),
                defect.noticeKind()))
        .distinct()
        // The limit must not drop a real fault for one that a disk would remove, or for a notice.
        .sorted(
            Comparator.comparing(ExaminationFault::provider)
                .thenComparing(fault -> fault.is(NoticeKind.PLAIN)))
        .limit(MAX_FAULTS)
        .toList();
  }

  private static String toLine(String text) {
    return PrintableText.inShortLine(text, MAX_TEXT_LENGTH);
  }

  private void repeatWithin(Duration time) {
    due = Collections.min(List.of(due, now().plus(time)));
  }

  private Instant now() {
    return context.monotonicClock().instant();
  }

  /** Returns one state for each fault, or else one for the examination. */
  Stream<ExaminationState> states(String node, JudgedExaminations judged) {
    if (!faults().isEmpty()) {
      return faults().stream()
          .map(fault ->
              judged
                  .find(node, fault)
                  .map(this::stateOf)
                  .orElseGet(() -> state(node, Verdict.PENDING, "")));
    } else if (!assumption.isEmpty()) {
      return Stream.of(state(node, Verdict.ASSUMED, assumption));
    }
    return Stream.of(state(node, endedAt == null ? Verdict.PENDING : Verdict.PASSED, ""));
  }

  private ExaminationState stateOf(JudgedFault judged) {
    String reason = judged.fault().reason();
    if (judged.fault().comesWithoutFailure() && !judged.isObstacle()) {
      return state(judged.node(), Verdict.PASSED, "notice: " + reason);
    } else if (judged.isObstacle() || judged.isProblem()) {
      return state(judged.node(), Verdict.FAILED, reason);
    }
    return judged.excuse() == null
        ? state(judged.node(), Verdict.UNJUDGED, reason)
        : state(judged.node(), Verdict.ASSUMED, reason + ", but " + judged.excuse());
  }

  private ExaminationState state(String node, Verdict verdict, String detail) {
    return new ExaminationState(node, subject(), verdict, endedAt, detail);
  }
}
