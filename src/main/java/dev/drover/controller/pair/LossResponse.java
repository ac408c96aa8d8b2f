package dev.drover.controller.pair;

import dev.drover.controller.PairSituation;
import dev.drover.controller.PairSituation.Circumstance;
import dev.drover.controller.PairVerdict;
import dev.drover.controller.pair.PairEffect.Order;
import dev.drover.controller.pair.PairState.Cause;
import dev.drover.controller.pair.PairState.Loss;
import dev.drover.controller.pair.PairState.Waiting;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member that has given up the other one waits, fences it or takes over. It
 * examines its log, its network and its services, in this order.
 */
final class LossResponse {
  private LossResponse() {}

  static void begin(StepDraft draft, Loss loss) {
    if (draft.facts.isPartner(loss.member())) {
      draft.add(Order.EXAMINE_LOG);
    } else {
      draft.add(Order.END_RECOVERY);
      draft.enter(new PairState.Together());
    }
  }

  static void logExamined(StepDraft draft, @Nullable String problem) {
    if (!(draft.state() instanceof Waiting waiting)) {
      return;
    }
    boolean needsLeaderToShutDown =
        waiting.loss().cause() == Cause.NO_LOG && draft.isShutdownBlocked;
    PairVerdict verdict =
        PairSituation.PARTNER_LOST
            .with(
                Circumstance.SHUTTING_DOWN,
                draft.facts.isShutdownRequested() && !needsLeaderToShutDown)
            .with(Circumstance.STATE_IN_DOUBT, problem != null)
            .verdict();
    switch (verdict) {
      case WAIT_SHUTTING_DOWN -> refuseToContinue(draft, waiting, verdict, "it is shutting down");
      case WAIT_STATE_IN_DOUBT ->
          refuseToContinue(draft, waiting, verdict, Objects.requireNonNull(problem));
      case FENCE_FIRST -> checkNetwork(draft, waiting);
      default -> throw new IllegalStateException(verdict + " before the check of the network");
    }
  }

  private static void refuseToContinue(
      StepDraft draft, Waiting waiting, PairVerdict verdict, String reason) {
    keepWaiting(
        draft,
        waiting,
        verdict,
        "`%s` is lost, and this member does not continue alone: %s"
            .formatted(waiting.loss().member(), reason));
  }

  private static void checkNetwork(StepDraft draft, Waiting waiting) {
    draft.add(Order.STOP_DECIDING);
    if (draft.facts.reach().isEmpty()) {
      startFencing(draft, waiting.loss());
    } else {
      draft.enter(new PairState.CheckingNetwork(waiting));
      draft.add(new PairEffect.CheckNetwork(draft.stateNumber()));
    }
  }

  static void networkChecked(StepDraft draft, PairEvent.NetworkChecked check) {
    if (check.stateNumber() != draft.stateNumber()
        || !(draft.state() instanceof PairState.CheckingNetwork checking)) {
      return;
    }
    Waiting waiting = checking.before();
    Loss loss = waiting.loss();
    if (!check.hasNetwork()) {
      draft.add(Order.COUNT_IMPOSSIBLE_FENCING);
      keepWaiting(
          draft,
          waiting,
          PairVerdict.WAIT_NO_NETWORK,
          "none of %s answers: this node has no network, and fences no member"
              .formatted(draft.facts.reach()));
      draft.add(new PairEffect.BeginRecovery(loss.member()));
    } else if (waiting.isWithoutNetwork() && loss.cause() == Cause.UNREACHABLE) {
      // Without a network, this node could not tell whether the other one was well.
      draft.add(Order.END_RECOVERY);
      draft.enter(new PairState.Together());
      draft.add(new PairEffect.AwaitReconnection(loss.member()));
    } else {
      draft.add(new PairEffect.ExamineServices(loss.member()));
    }
  }

  static void servicesExamined(StepDraft draft, PairEvent.ServicesExamined services) {
    if (!(draft.state() instanceof PairState.CheckingNetwork checking)) {
      return;
    }
    Loss loss = checking.before().loss();
    PairVerdict verdict =
        PairSituation.PARTNER_LOST
            .with(
                Circumstance.SAFE_TO_RUN_TWICE,
                loss.cause() == Cause.UNREACHABLE && services.needNoFencing())
            .with(Circumstance.PARTNER_ANSWERS, services.doesPartnerAnswer())
            .verdict();
    switch (verdict) {
      case FENCE_FIRST -> startFencing(draft, loss);
      case TAKE_OVER -> Takeover.beginWithoutFencing(draft, loss, services);
      case WAIT_PARTNER_ANSWERS ->
          keepWaiting(
              draft,
              checking.before(),
              verdict,
              "`%s` cannot work, but still answers: this member does not take over"
                  .formatted(loss.member()));
      default -> throw new IllegalStateException(verdict + " after the check of the network");
    }
  }

  private static void keepWaiting(
      StepDraft draft, Waiting before, PairVerdict verdict, String obstacle) {
    if (!obstacle.equals(before.obstacle())) {
      draft.warn(obstacle);
    }
    draft.enter(new Waiting(before.loss(), verdict, obstacle));
  }

  private static void startFencing(StepDraft draft, Loss loss) {
    draft.enter(new PairState.Fencing(loss));
    draft.add(new PairEffect.StartFencing(loss));
  }

  static void fencingStarted(StepDraft draft, PairEvent.FencingStarted fencing) {
    if (fencing.isPlanned() && draft.state().isFencing(fencing.member())) {
      draft.add(new PairEffect.BeginRecovery(fencing.member()));
    }
  }
}
