package dev.drover.controller.pair;

import dev.drover.controller.pair.PairEffect.Order;
import dev.drover.controller.pair.PairState.Cause;
import dev.drover.controller.pair.PairState.Loss;

/** Decides when the other member is given up, and when it is back. */
final class PartnerContact {
  private static final String LOST_WITHOUT_VOTE =
      "`%s` is lost, and this member cannot continue alone: it has no vote; see `drover status`";

  private PartnerContact() {}

  static void tick(StepDraft draft, PairEvent.Tick tick) {
    if (draft.state() instanceof PairState.Waiting waiting) {
      LossResponse.begin(draft, waiting.loss());
    } else if (draft.state() instanceof PairState.Together) {
      draft.add(Order.STORE_CONTACT);
      if (tick.isPartnerOverdue()) {
        giveUpAbsentPartner(draft);
      }
      if (draft.facts.isPair() && !draft.wasPair) {
        nodesChanged(draft);
      }
      draft.wasPair = draft.facts.isPair();
      draft.add(Order.RESUME_DECIDING);
    }
  }

  /** Gives up the other member if it was never reachable since this process started. */
  private static void giveUpAbsentPartner(StepDraft draft) {
    String partner = draft.facts.partner();
    if (partner != null
        && !draft.facts.isShutdownRequested()
        && draft.facts.leader() == null
        && draft.decidedNodes.add(partner)) {
      draft.add(new PairEffect.ReportAbsent(partner));
    }
  }

  /** Gives up a member that was lost before this one learned that the two are a pair. */
  static void nodesChanged(StepDraft draft) {
    String partner = draft.facts.partner();
    if (partner != null && draft.member().isLost(partner)) {
      draft.add(new PairEffect.ReportAbsent(partner));
    }
  }

  static void reconnectionOverdue(StepDraft draft, String member) {
    if (draft.state() instanceof PairState.Together && !draft.reachableNodes.contains(member)) {
      draft.add(new PairEffect.ReportAbsent(member));
    }
  }

  static void memberLost(StepDraft draft, String member) {
    draft.reachableNodes.remove(member);
    if (draft.facts.isPartner(member)) {
      giveUp(draft, Loss.ofUnreachable(member));
    } else if (draft.facts.lacksVote()) {
      draft.warn(LOST_WITHOUT_VOTE.formatted(member));
    }
  }

  static void logStatusReceived(StepDraft draft, PairEvent.LogStatusReceived status) {
    if (draft.facts.isPair() && !draft.facts.isPartner(status.member())) {
      return;
    }
    boolean isVoterWithoutLog = status.asksToJoin() && draft.facts.isPair();
    int count = isVoterWithoutLog ? draft.noLogReports.count() + 1 : 0;
    draft.noLogReports = new NoLogReports(count, status.isBeingAdded());
    if (draft.noLogReports.exceedLimit() && draft.state() instanceof PairState.Together) {
      draft.warn("`%s` has lost its log and cannot vote".formatted(status.member()));
      giveUp(draft, new Loss(status.member(), Cause.NO_LOG));
    }
  }

  private static void giveUp(StepDraft draft, Loss loss) {
    if (draft.state() instanceof PairState.Together) {
      draft.enter(new PairState.Waiting(loss, null, ""));
      LossResponse.begin(draft, loss);
    }
  }

  static void nodeReachable(StepDraft draft, String node) {
    draft.decidedNodes.add(node);
    draft.reachableNodes.add(node);
    draft.networkWithoutPartner = LastingCondition.UNCHECKED;
    draft.awaitedMember = null;
    if (Loss.ofUnreachable(node).equals(draft.state().currentLoss())
        && !(draft.state() instanceof PairState.SwitchingLog)) {
      endFailover(draft, node);
    }
  }

  static void leaderElected(StepDraft draft) {
    draft.noLogReports = NoLogReports.NONE;
    Loss loss = draft.state().currentLoss();
    if (loss != null
        && loss.cause() == Cause.NO_LOG
        && !(draft.state() instanceof PairState.SwitchingLog)) {
      endFailover(draft, loss.member());
    }
  }

  /**
   * Ends the failover, but only after a device that was called already has finished or was killed.
   */
  static void endFailover(StepDraft draft, String member) {
    draft.add(Order.END_RECOVERY);
    if (draft.state() instanceof PairState.Fencing) {
      draft.add(new PairEffect.CancelFencing(member));
    } else {
      reunite(draft, member);
    }
  }

  static void reunite(StepDraft draft, String member) {
    draft.enter(new PairState.Together());
    if (!draft.reachableNodes.contains(member)) {
      memberLost(draft, member); // it was lost again while the device worked
      return;
    }
    draft.add(Order.RESUME_DECIDING);
    if (member.equals(draft.facts.leader())) {
      // It may have led all the time, and not know what was stopped or restarted here.
      draft.add(new PairEffect.ReportTo(member));
    }
  }
}
