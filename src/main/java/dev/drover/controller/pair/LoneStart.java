package dev.drover.controller.pair;

import dev.drover.controller.PairVerdict;
import dev.drover.controller.pair.PairEffect.Order;
import dev.drover.controller.pair.PairState.Loss;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a member takes over that cannot know what the other one has done, as after a boot.
 * Every service must be safe to run twice. If the other member has continued meanwhile, its log
 * wins when the two meet.
 */
final class LoneStart {
  private LoneStart() {}

  static void tick(StepDraft draft, @Nullable String dispensableMember) {
    if (dispensableMember != null && isStuckWithout(draft, dispensableMember)) {
      draft.add(new PairEffect.LookFor(dispensableMember));
    } else {
      draft.awaitedMember = null;
    }
  }

  /** Whether this member has no leader, and the ordinary failover will not give it one. */
  private static boolean isStuckWithout(StepDraft draft, String member) {
    if (draft.facts.isShutdownRequested()
        || draft.facts.leader() != null
        || draft.reachableNodes.contains(member)) {
      return false;
    }
    if (draft.state() instanceof PairState.Waiting waiting) {
      return waiting.verdict() == PairVerdict.WAIT_STATE_IN_DOUBT;
    }
    return draft.state() instanceof PairState.Together
        && !(draft.facts.isPartner(member) && draft.decidedNodes.contains(member));
  }

  static void lookedFor(StepDraft draft, PairEvent.LookedFor result) {
    String member = result.member();
    if (!isStuckWithout(draft, member)) {
      return;
    }
    // A daemon that listens but sends nothing may reject this member, as after its removal.
    draft.awaitedMember = result.isAbsent() ? member : null;
    draft.networkWithoutPartner =
        draft.networkWithoutPartner.afterCheck(
            result.isAbsent() && result.hasNetwork(), result.now());
    if (result.hadTimeToBoot()
        && draft.networkWithoutPartner.hasLasted(draft.facts.reconnectTime())) {
      draft.awaitedMember = null;
      draft.networkWithoutPartner = LastingCondition.UNCHECKED;
      draft.add(new PairEffect.OpenLogAlone(member));
    }
  }

  static void logOpened(StepDraft draft, PairEvent.LogOpenedAlone log) {
    String member = log.member();
    if (!log.needsNoFencing()) {
      draft.enter(new PairState.Restarting());
      draft.add(new PairEffect.RestartAndWait("the log permits no start without " + member));
      return;
    }
    String reason =
        "%s starts without %s, which does not answer: every service is safe to run twice"
            .formatted(draft.facts.node(), member);
    draft.warn(reason);
    if (log.isOnlyVoter()) {
      // The log elects this member, and keeps its rank.
      draft.enter(new PairState.Together());
    } else {
      switchLog(draft, member, reason, new NextLog.AfterLoneStart());
    }
  }

  static void rivalFound(StepDraft draft, PairEvent.OutdatedRivalFound rival) {
    PairState state = draft.state();
    if (!(state instanceof PairState.Together
        || state instanceof PairState.Waiting
        || state instanceof PairState.CheckingNetwork)) {
      return;
    }
    String reason =
        "%s has started alone with an earlier state: the history of %s is kept"
            .formatted(rival.member(), draft.facts.node());
    draft.warn(reason);
    draft.add(Order.STOP_DECIDING);
    switchLog(draft, rival.member(), reason, new NextLog.Outranking(rival.epoch()));
  }

  private static void switchLog(StepDraft draft, String member, String reason, NextLog next) {
    Takeover.switchLog(
        draft, Loss.ofUnreachable(member), Departure.unfenced(member, reason), next, true);
  }
}
