package dev.drover.daemon.pair;

import dev.drover.controller.PairSlots;
import dev.drover.controller.pair.PairEffect;
import dev.drover.controller.pair.PairEvent;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.util.function.Consumer;

/**
 * Carries out the effects of a failover's steps. On the event loop only.
 *
 * @param onAbsentMember begins the time in which an unreachable member may return
 * @param events receives the answers, at once or later
 */
record FailoverEffects(
    NodeContext context,
    FailoverFacts facts,
    ContactRecorder contact,
    FailoverFencing fencing,
    LogSwitch logSwitch,
    LoneStarter loneStarter,
    InPlaceRecovery recovery,
    NetworkCheck networkCheck,
    NodeWorker nodeWorker,
    PausableLeadership leadership,
    Consumer<PeerIdentity> onAbsentMember,
    Consumer<PairEvent> events) {

  void carryOut(PairEffect effect) {
    if (effect instanceof PairEffect.Order order) {
      obey(order);
    } else if (effect instanceof PairEffect.Warn warning) {
      context.logger().warn(warning.text());
    } else if (effect instanceof PairEffect.CheckNetwork check) {
      networkCheck.check(
          answers -> events.accept(new PairEvent.NetworkChecked(check.stateNumber(), answers)));
    } else if (effect instanceof PairEffect.ExamineServices examination) {
      events.accept(facts.examineServices(examination.member()));
    } else if (effect instanceof PairEffect.LookFor search) {
      loneStarter.lookFor(search.member());
    } else if (effect instanceof PairEffect.OpenLogAlone open) {
      loneStarter.openLog(open.member());
    } else if (effect instanceof PairEffect.RestartAndWait restart) {
      loneStarter.restartAndWait(restart.reason());
    } else if (effect instanceof PairEffect.AwaitReconnection wait) {
      PairEvent overdue = new PairEvent.ReconnectionOverdue(wait.member());
      context.loop().schedule(PairSlots.RECONNECT_TIME, () -> events.accept(overdue));
    } else if (effect instanceof PairEffect.ReportAbsent absent) {
      onAbsentMember.accept(
          new PeerIdentity(context.site().cluster(), PeerRole.MEMBER, absent.member()));
    } else if (effect instanceof PairEffect.ReportTo report) {
      nodeWorker.reportTo(report.leader());
    } else if (effect instanceof PairEffect.StartFencing start) {
      fencing.start(start.loss());
    } else if (effect instanceof PairEffect.CancelFencing cancel) {
      fencing.cancel(cancel.member());
    } else if (effect instanceof PairEffect.BeginRecovery begin) {
      recovery.begin(begin.member());
    } else if (effect instanceof PairEffect.SwitchLog change) {
      logSwitch.begin(change);
    } else if (effect instanceof PairEffect.TakeVote vote) {
      logSwitch.takeVote(vote.member());
    } else {
      throw new IllegalArgumentException("nothing carries out " + effect);
    }
  }

  private void obey(PairEffect.Order order) {
    switch (order) {
      case EXAMINE_LOG -> events.accept(facts.examineLog());
      case STORE_CONTACT -> contact.store();
      case STOP_DECIDING -> leadership.stopDeciding();
      case RESUME_DECIDING -> leadership.resumeDeciding();
      case END_FENCING -> fencing.end();
      case COUNT_IMPOSSIBLE_FENCING -> context.statistics().fencingWasImpossible();
      case END_RECOVERY -> recovery.end();
      case HAND_OVER_RECOVERY -> recovery.handOver();
    }
  }
}
