package dev.drover.simulator.page;

import dev.drover.model.DurationFormat;
import dev.drover.model.ElapsedTime;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.model.signer.HandoverWait;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A time in which a signer waits for a block, or a rule makes a resource wait or bans it.
 *
 * @param node null if the resource may start nowhere
 */
record WaitPeriod(
    String resource, @Nullable String node, String text, String reason, Instant from, Instant to) {

  /**
   * Returns the waits of a step. One that has not ended lasts until the end of the step.
   *
   * @param start the time from which the scenario counts
   * @param previous the step before; null for the first
   */
  static List<WaitPeriod> allIn(StepReport step, @Nullable StepReport previous, Instant start) {
    List<WaitPeriod> periods = findHandovers(step, start);
    List<Wait> known =
        previous == null
            ? List.of()
            : previous.views().stream()
                .flatMap(view -> view.decision().executionPolicy().timedWaits().waits().stream())
                .toList();
    for (DecisionRound round : step.rounds()) {
      for (Wait wait : waitsOf(round)) {
        if (known.stream().noneMatch(wait::isContinuedBy)) {
          periods.add(ofRule(step, round, wait, start));
        }
      }
      known = waitsOf(round);
    }
    return periods;
  }

  private static List<Wait> waitsOf(DecisionRound round) {
    return round.decision().executionPolicy().timedWaits().waits();
  }

  private static WaitPeriod ofRule(StepReport step, DecisionRound round, Wait wait, Instant start) {
    String rule = round.decision().explanation().findWaitRule(wait).orElse(null);
    return new WaitPeriod(
        wait.resource(),
        wait.node(),
        wait.resource() + (wait.node() == null ? " waits" : " is banned"),
        wait.describe(ElapsedTime.format(start, wait.until()), rule),
        round.time(),
        findEnd(step, round, later -> waitsOf(later).stream().anyMatch(wait::isContinuedBy)));
  }

  private static List<WaitPeriod> findHandovers(StepReport step, Instant start) {
    List<WaitPeriod> periods = new ArrayList<>();
    for (DecisionRound round : step.rounds()) {
      for (HandoverWait wait : HandoverPreview.waitsOf(round.decision())) {
        Instant awaited = wait.awaitedTime();
        if (awaited != null) {
          WaitPeriod found = ofHandover(step, round, wait, explain(wait, awaited, start));
          if (periods.stream().noneMatch(known -> known.covers(found))) {
            periods.add(found);
          }
        }
      }
    }
    return periods;
  }

  private static WaitPeriod ofHandover(
      StepReport step, DecisionRound round, HandoverWait wait, String reason) {
    Predicate<DecisionRound> continues =
        later ->
            HandoverPreview.waitsOf(later.decision()).stream()
                .anyMatch(other -> isSame(wait, other));
    return new WaitPeriod(
        wait.resource(),
        wait.node(),
        wait.resource() + " waits",
        reason,
        round.time(),
        findEnd(step, round, continues));
  }

  private boolean covers(WaitPeriod later) {
    return resource.equals(later.resource)
        && Objects.equals(node, later.node)
        && reason.equals(later.reason)
        && !to.isBefore(later.from);
  }

  private static Instant findEnd(
      StepReport step, DecisionRound first, Predicate<DecisionRound> continues) {
    return step.rounds().stream()
        .filter(round -> round.time().isAfter(first.time()))
        .filter(round -> !Collections.disjoint(round.members(), first.members()))
        .filter(continues.negate())
        .map(DecisionRound::time)
        .findFirst()
        .orElse(step.endTime());
  }

  private static boolean isSame(HandoverWait one, HandoverWait other) {
    return one.resource().equals(other.resource())
        && one.node().equals(other.node())
        && Objects.equals(one.awaitedTime(), other.awaitedTime());
  }

  private static String explain(HandoverWait handover, Instant awaited, Instant start) {
    String time = awaited.isBefore(start) ? awaited.toString() : ElapsedTime.format(start, awaited);
    return "the handover needs a block made after %s (margin %s)"
        .formatted(time, DurationFormat.format(handover.margin()));
  }
}
