package dev.drover.simulator.page;

import dev.drover.model.DurationFormat;
import dev.drover.model.ElapsedTime;
import dev.drover.model.signer.HandoverWait;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * A time in which a signer waits on a node for a block.
 *
 * @param awaited the time after which that block must have been made
 */
record WaitPeriod(HandoverWait handover, Instant awaited, Instant from, Instant to) {

  /** Returns the waits of a step. One that has not ended lasts until the end of the step. */
  static List<WaitPeriod> allIn(StepReport step) {
    List<WaitPeriod> periods = new ArrayList<>();
    for (StepReport.DecisionRound round : step.rounds()) {
      for (HandoverWait wait : HandoverPreview.waitsOf(round.decision())) {
        Instant awaited = wait.awaitedTime();
        if (awaited != null
            && periods.stream()
                .noneMatch(
                    known -> isSame(known.handover, wait) && !known.to.isBefore(round.time()))) {
          periods.add(new WaitPeriod(wait, awaited, round.time(), findEnd(step, round, wait)));
        }
      }
    }
    return periods;
  }

  private static Instant findEnd(
      StepReport step, StepReport.DecisionRound first, HandoverWait wait) {
    return step.rounds().stream()
        .filter(round -> round.time().isAfter(first.time()))
        .filter(round -> !Collections.disjoint(round.members(), first.members()))
        .filter(round ->
            HandoverPreview.waitsOf(round.decision()).stream()
                .noneMatch(other -> isSame(wait, other)))
        .map(StepReport.DecisionRound::time)
        .findFirst()
        .orElse(step.endTime());
  }

  private static boolean isSame(HandoverWait one, HandoverWait other) {
    return one.resource().equals(other.resource())
        && one.node().equals(other.node())
        && Objects.equals(one.awaitedTime(), other.awaitedTime());
  }

  String text() {
    return handover.resource() + " waits";
  }

  /** Returns the reason, with its time counted from the start of the scenario. */
  String reason(Instant start) {
    String time = awaited.isBefore(start) ? awaited.toString() : ElapsedTime.format(start, awaited);
    return "the handover needs a block made after %s (margin %s)"
        .formatted(time, DurationFormat.format(handover.margin()));
  }
}
