package dev.drover.daemon.examination;

import dev.drover.model.status.ExaminationFault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Decides which results of one examination are recorded, so that an unsteady one writes little. */
final class FaultDamper {
  /** From this many faults in a row of relapses, a repair needs as many passes. */
  private static final int FLAPPING_COUNT = 3;

  private static final Duration RELAPSE_TIME = Duration.ofMinutes(30);

  private List<ExaminationFault> recorded;
  private List<ExaminationFault> previous;
  private int contradictions;
  private int relapses;
  private Instant lastFault = Instant.MIN;

  FaultDamper(List<ExaminationFault> recorded) {
    this.recorded = recorded;
    this.previous = recorded;
  }

  List<ExaminationFault> recorded() {
    return recorded;
  }

  /** Whether the latest run has found a fault that another one has to confirm. */
  boolean awaitsConfirmation() {
    return recorded.isEmpty() && !previous.isEmpty();
  }

  /** Takes a result for which an operator has asked, and which therefore counts at once. */
  void accept(List<ExaminationFault> found) {
    if (!withoutNumbers(found).equals(withoutNumbers(recorded)) || found.equals(previous)) {
      recorded = found;
    }
    previous = found;
    contradictions = 0;
    relapses = 0;
  }

  /**
   * Takes the result of a periodic run.
   *
   * @param failures how many runs in a row must fail
   * @param passes how many runs in a row must pass afterwards
   */
  void offer(List<ExaminationFault> found, int failures, int passes, Instant now) {
    if (now.isAfter(lastFault.plus(RELAPSE_TIME))) {
      relapses = 0;
    }
    int neededPasses = relapses < FLAPPING_COUNT ? passes : Math.max(passes, FLAPPING_COUNT);
    if (found.isEmpty() == recorded.isEmpty()) {
      contradictions = 0;
      recorded = hasChanged(found) ? found : recorded;
    } else if (++contradictions >= (found.isEmpty() ? neededPasses : failures)) {
      contradictions = 0;
      relapses += found.isEmpty() ? 0 : 1;
      recorded = found;
    }
    lastFault = found.isEmpty() ? lastFault : now;
    previous = found;
  }

  /** A new text counts once it is repeated, because many contain a time or a process id. */
  private boolean hasChanged(List<ExaminationFault> found) {
    List<String> words = withoutNumbers(found);
    return !withoutTexts(found).equals(withoutTexts(recorded))
        || found.equals(previous)
        || (words.equals(withoutNumbers(previous)) && !words.equals(withoutNumbers(recorded)));
  }

  private static List<String> withoutNumbers(List<ExaminationFault> faults) {
    return faults.stream().map(fault -> fault.toString().replaceAll("\\d+", "")).toList();
  }

  private static List<ExaminationFault> withoutTexts(List<ExaminationFault> faults) {
    return faults.stream()
        .map(each ->
            new ExaminationFault(
                each.subject(), "", each.isNotice(), each.provider(), each.noticeKind()))
        .toList();
  }
}
