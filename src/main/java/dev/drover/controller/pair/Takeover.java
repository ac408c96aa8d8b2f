package dev.drover.controller.pair;

import dev.drover.controller.pair.PairEffect.Order;
import dev.drover.controller.pair.PairState.Loss;
import java.util.Objects;

/** Decides with which log a member continues alone, and when it has done so. */
final class Takeover {
  private Takeover() {}

  static void partnerOff(StepDraft draft, PairEvent.PartnerOff off) {
    if (draft.facts.epoch() == 0 || draft.state() instanceof PairState.Restarting) {
      return; // no log can be continued
    }
    Loss loss =
        Objects.requireNonNullElse(
            draft.state().currentLoss(), Loss.ofUnreachable(off.departure().member()));
    endFencing(draft);
    switchLog(draft, loss, off.departure(), new NextLog.AfterPowerOff(off.mayLoseChanges()), true);
  }

  static void beginWithoutFencing(StepDraft draft, Loss loss, PairEvent.ServicesExamined services) {
    String reason =
        loss.member() + " is lost and not fenced, but every service is safe to run twice";
    draft.warn(reason);
    // This node would reject a leader of a lower epoch than the one that it has worked for.
    Long rivalEpoch = services.rivalEpoch();
    NextLog next =
        rivalEpoch != null
            ? new NextLog.Overtaking(rivalEpoch)
            : new NextLog.WithoutFencing(services.runOnlyHere());
    switchLog(draft, loss, Departure.unfenced(loss.member(), reason), next, true);
  }

  /** Takes over from a member that has taken over and failed. Otherwise neither could lead. */
  static void rivalFailed(StepDraft draft, PairEvent.RivalFailed rival) {
    // A member that had no network cannot tell yet whether the other one is well.
    draft.networkWithoutPartner =
        draft.networkWithoutPartner.afterCheck(rival.hasNetwork(), rival.now());
    if (!draft.networkWithoutPartner.hasLasted(draft.facts.reconnectTime())
        || rival.stateNumber() != draft.stateNumber()
        || !draft.member().isFreeToOvertake(draft.facts)
        || !rival.mayOvertake()) {
      return;
    }
    String reason =
        "%s takes over without fencing: %s".formatted(draft.facts.node(), rival.failure());
    draft.warn(reason);
    draft.add(Order.STOP_DECIDING);
    switchLog(
        draft,
        Loss.ofUnreachable(rival.member()),
        Departure.unfenced(rival.member(), reason),
        new NextLog.Overtaking(rival.epoch()),
        false);
  }

  static void switchLog(
      StepDraft draft, Loss loss, Departure departure, NextLog next, boolean keepsRestarts) {
    draft.enter(new PairState.SwitchingLog(loss, draft.facts.epoch()));
    draft.add(new PairEffect.SwitchLog(loss, departure, next, keepsRestarts));
  }

  static void previousLogOpened(StepDraft draft, PairEvent.PreviousLogOpened previous) {
    draft.enter(
        new PairState.SwitchingLog(Loss.ofUnreachable(previous.member()), previous.lastEpoch()));
  }

  static void logNotSwitched(StepDraft draft, PairEvent.LogNotSwitched failure) {
    String member = failure.loss().member();
    draft.add(Order.END_RECOVERY);
    draft.warn(failure.problem());
    draft.enter(new PairState.Waiting(failure.loss(), null, failure.problem()));
    if (draft.reachableNodes.contains(member)) {
      PartnerContact.nodeReachable(draft, member);
    }
  }

  static void voteGranted(StepDraft draft, PairEvent.VoteGranted grant) {
    draft.warn(
        "%s continues without the vote of %s: %s"
            .formatted(draft.facts.node(), grant.member(), grant.reason()));
    draft.add(Order.STOP_DECIDING);
    endFencing(draft);
    draft.enter(new PairState.TakingVote(grant.member(), draft.facts.epoch()));
    draft.add(new PairEffect.TakeVote(grant.member()));
  }

  static void voteNotTaken(StepDraft draft, PairEvent.VoteNotTaken failure) {
    draft.warn(failure.problem());
    PartnerContact.endFailover(draft, failure.member());
  }

  private static void endFencing(StepDraft draft) {
    if (draft.state() instanceof PairState.Fencing) {
      draft.add(Order.END_FENCING);
    }
  }

  static void leadershipGained(StepDraft draft, long epoch) {
    if (draft.state() instanceof PairState.TakingVote taking && epoch > taking.epoch()) {
      draft.enter(new PairState.Together());
    } else if (draft.state() instanceof PairState.SwitchingLog switching
        && epoch > switching.epoch()) {
      draft.enter(new PairState.Together());
      draft.add(Order.HAND_OVER_RECOVERY);
    }
  }

  /** Stops deciding, unless this member is amid a fencing or a switch of its log. */
  static void splitLost(StepDraft draft) {
    PairState state = draft.state();
    if (state instanceof PairState.Together
        || state instanceof PairState.Waiting
        || state instanceof PairState.CheckingNetwork) {
      draft.add(Order.END_RECOVERY);
      draft.enter(new PairState.Superseded());
      draft.add(Order.STOP_DECIDING);
    }
  }
}
