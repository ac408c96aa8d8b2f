package dev.drover.controller.pair;

import java.util.List;

/**
 * One step of a pair's failover. It depends on nothing but its arguments.
 *
 * @param member what the member remembers afterwards, which counts before any effect does
 * @param effects to be carried out in this order
 */
public record PairStep(PairMember member, List<PairEffect> effects) {

  /** Returns what a member does about an event. */
  public static PairStep of(PairMember member, PairEvent event, PairFacts facts) {
    StepDraft draft = new StepDraft(member, facts);
    if (event instanceof PairEvent.Signal signal) {
      handle(draft, signal);
    } else if (event instanceof PairEvent.Tick tick) {
      PartnerContact.tick(draft, tick);
      LoneStart.tick(draft, tick.dispensableMember());
    } else if (event instanceof PairEvent.LookedFor result) {
      LoneStart.lookedFor(draft, result);
    } else if (event instanceof PairEvent.LogOpenedAlone log) {
      LoneStart.logOpened(draft, log);
    } else if (event instanceof PairEvent.OutdatedRivalFound rival) {
      LoneStart.rivalFound(draft, rival);
    } else if (event instanceof PairEvent.NodeReachable reachable) {
      PartnerContact.nodeReachable(draft, reachable.node());
    } else if (event instanceof PairEvent.MemberLost lost) {
      PartnerContact.memberLost(draft, lost.member());
    } else if (event instanceof PairEvent.LogStatusReceived status) {
      PartnerContact.logStatusReceived(draft, status);
    } else if (event instanceof PairEvent.ReconnectionOverdue overdue) {
      PartnerContact.reconnectionOverdue(draft, overdue.member());
    } else if (event instanceof PairEvent.FencingCancelled cancelled) {
      PartnerContact.reunite(draft, cancelled.member());
    } else if (event instanceof PairEvent.ShutdownBlocked shutdown) {
      draft.isShutdownBlocked = shutdown.isBlocked();
    } else if (event instanceof PairEvent.LogExamined log) {
      LossResponse.logExamined(draft, log.problem());
    } else if (event instanceof PairEvent.NetworkChecked network) {
      LossResponse.networkChecked(draft, network);
    } else if (event instanceof PairEvent.ServicesExamined services) {
      LossResponse.servicesExamined(draft, services);
    } else if (event instanceof PairEvent.FencingStarted fencing) {
      LossResponse.fencingStarted(draft, fencing);
    } else if (event instanceof PairEvent.PartnerOff off) {
      Takeover.partnerOff(draft, off);
    } else if (event instanceof PairEvent.VoteGranted grant) {
      Takeover.voteGranted(draft, grant);
    } else if (event instanceof PairEvent.RivalFailed rival) {
      Takeover.rivalFailed(draft, rival);
    } else if (event instanceof PairEvent.PreviousLogOpened previous) {
      Takeover.previousLogOpened(draft, previous);
    } else if (event instanceof PairEvent.LogNotSwitched failure) {
      Takeover.logNotSwitched(draft, failure);
    } else if (event instanceof PairEvent.VoteNotTaken failure) {
      Takeover.voteNotTaken(draft, failure);
    } else if (event instanceof PairEvent.LeadershipGained leadership) {
      Takeover.leadershipGained(draft, leadership.epoch());
    } else {
      throw new IllegalArgumentException("no step handles " + event);
    }
    return draft.toStep();
  }

  private static void handle(StepDraft draft, PairEvent.Signal signal) {
    switch (signal) {
      case NODES_CHANGED -> PartnerContact.nodesChanged(draft);
      case MEMBER_ADDED -> draft.noLogReports = NoLogReports.NONE;
      case LEADER_ELECTED -> PartnerContact.leaderElected(draft);
      case SPLIT_LOST -> Takeover.splitLost(draft);
    }
  }
}
