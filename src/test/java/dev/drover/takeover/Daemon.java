package dev.drover.takeover;

import dev.drover.takeover.Member.Reaction;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a machine. This carries out the effects of a member.
 *
 * @param member null if nothing here fences any more
 * @param startsIn the ticks until the member runs
 */
record Daemon(@Nullable Member member, int startsIn, @Nullable Job job, boolean hasTakenOver) {
  static final Daemon IDLE = new Daemon(null, 0, null, false);

  static Daemon of(Member member, int startsIn) {
    return new Daemon(member, startsIn, null, false);
  }

  boolean isCalling() {
    return job != null && job.isCall();
  }

  Daemon with(@Nullable Job next) {
    return new Daemon(member, startsIn, next, hasTakenOver);
  }

  Daemon restarted(int downTime, boolean keepsCall) {
    if (member == null) {
      return this;
    }
    Job orphan = keepsCall && isCalling() ? job : null;
    return new Daemon(member.restartedAfter(downTime), startsIn + downTime, orphan, false);
  }

  /** Lets the agent work for a tick, and reports its result. */
  Daemon runJob(Device device, boolean reachesDevice, boolean isPartnerOff) {
    if (job == null) {
      return this;
    }
    Job later = job.tick(reachesDevice);
    if (later.hasSucceeded()) {
      return with(null).handle(successOf(later, isPartnerOff), device);
    }
    if (later.hasTimedOut(device)) {
      return with(null).handle(later.isCall() ? Event.CALL_FAILED : Event.QUERY_FAILED, device);
    }
    return with(later);
  }

  private static Event successOf(Job ended, boolean isPartnerOff) {
    if (ended.isCall()) {
      return Event.CALL_SUCCEEDED;
    }
    boolean reportsOff = isPartnerOff && ended.action() == Effect.ASK_STATUS;
    return reportsOff ? Event.PARTNER_IS_OFF : Event.DEVICE_ANSWERED;
  }

  Daemon tick(Device device, boolean hasNetwork) {
    if (startsIn > 0) {
      return new Daemon(member, startsIn - 1, job, hasTakenOver);
    }
    return handle(hasNetwork ? Event.TICK : Event.TICK_WITHOUT_NETWORK, device);
  }

  Daemon handle(Event event, Device device) {
    if (member == null || startsIn > 0) {
      return this;
    }
    Reaction reaction = member.on(event);
    Daemon next = new Daemon(reaction.next(), 0, job, false);
    for (Effect effect : reaction.effects()) {
      next = next.carryOut(effect, device);
    }
    return next;
  }

  private Daemon carryOut(Effect effect, Device device) {
    return switch (effect) {
      case ASK_STATUS, ASK_MONITOR -> with(Job.query(effect, device));
      case CALL_OFF, CALL_REBOOT -> with(Job.call(effect, device));
      case KILL_AGENT -> with(null);
      case TAKE_OVER -> new Daemon(null, 0, null, true);
    };
  }
}
