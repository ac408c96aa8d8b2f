package dev.drover.fencing.slots;

import dev.drover.fencing.slots.DeviceQueries.Pace;
import dev.drover.fencing.slots.DeviceQueries.Result;
import dev.drover.fencing.slots.SlotReadiness.Overrun;
import dev.drover.fencing.slots.SlotTimetable.Phase;
import java.util.Objects;

/**
 * The state of a member that fences its lost partner with one fencing level, and the step from an
 * event to the next state. The daemon, the simulator and the tests' model share it.
 */
public final class SlotWait {
  /** What the member does next. */
  public enum Effect {
    NONE,

    /** Asks the device for the power status. */
    ASK,

    /** Turns the partner off. This replaces a running query. */
    CALL,

    KILL_AGENT
  }

  /** The result of a step. */
  public record Step(SlotWait next, Effect effect) {}

  /** The running call, by what makes the member kill its agent. */
  private enum Call {
    NONE,
    UNTIL_DEADLINE,

    /** The device needs longer than a slot, and would otherwise never succeed. */
    WHILE_NETWORK_ANSWERS,

    /** The partner is off already, so a late command does no harm. */
    UNLIMITED
  }

  private final SlotTimetable timetable;
  private final Call call;
  private final SlotReadiness readiness;
  private final DeviceQueries queries;

  private SlotWait(
      SlotTimetable timetable, Call call, SlotReadiness readiness, DeviceQueries queries) {
    this.timetable = timetable;
    this.call = call;
    this.readiness = readiness;
    this.queries = queries;
  }

  /**
   * Returns the state of a member that begins to wait.
   *
   * @param timeMs when it has given up its partner, as the timetable counts
   * @param graceMs for how long its partner may be unable to fence, through no fault of its own
   */
  public static SlotWait begin(SlotTimetable timetable, long timeMs, long graceMs) {
    long waitMs = timetable.holdMs() + graceMs;
    FencingSlot first = timetable.plan().first();
    // Both have had their network until now, so the first cycle needs no earlier answer. But a
    // partner that is as late as this member must still have had time to ask and call.
    boolean hasGivenTurn = waitMs == 0 && timeMs + first.statusMs() <= first.lastCallMs();
    return new SlotWait(
        timetable,
        Call.NONE,
        new SlotReadiness(false, waitMs, hasGivenTurn, Overrun.NOT_NEEDED),
        DeviceQueries.NONE);
  }

  /** Returns the next state, and what to do. */
  public Step on(SlotEvent event) {
    if (event instanceof SlotEvent.Tick tick) {
      return with(queries.after(tick.elapsedMs())).observe(tick).act(tick);
    }
    return new Step(learn(event), Effect.NONE);
  }

  /** Whether the latest answer says that the partner is off. */
  public boolean isPartnerOff() {
    return queries.latest() == Result.PARTNER_IS_OFF;
  }

  /** Whether the latest query has failed, or the running one is overdue. */
  public boolean isDeviceSilent() {
    return queries.latest() == Result.FAILURE || queries.isOverdue(expectedAnswerMs(), 0);
  }

  /** Whether the time is in a slot of this member, but too late to call. */
  public boolean isSlotMissed(long timeMs) {
    Phase phase = timetable.phaseAt(timeMs);
    return phase == Phase.MAY_CONTINUE || phase == Phase.SETTLING;
  }

  /** Whether the device would be called now, if that were wanted. */
  public boolean mayCall(long timeMs) {
    boolean isFair =
        (timetable.isFavoured() || readiness.hasGivenTurn())
            && readiness.overrun() != Overrun.PARTNERS_CYCLE;
    return isPartnerOff()
        || (readiness.isReady() && isFair && timetable.phaseAt(timeMs) == Phase.MAY_CALL);
  }

  private SlotWait learn(SlotEvent event) {
    if (event instanceof SlotEvent.Answered answer) {
      return answered(answer);
    }
    if (event instanceof SlotEvent.QueryFailed failure) {
      return with(queries.failed()).deviceSilent(failure.timeMs());
    }
    return with(Call.NONE);
  }

  private SlotWait answered(SlotEvent.Answered answer) {
    Result result = answer.isPartnerOff() ? Result.PARTNER_IS_OFF : Result.ANSWER;
    long limitMs = timetable.plan().later().promptAnswerMs();
    boolean isPrompt = answer.durationMs() <= limitMs;
    // The partner's first slot had to hold a query too, and this member's need not.
    boolean keepsTurn = isPrompt || queries.slowestMs() > limitMs;
    return with(queries.answered(result, answer.durationMs(), isPrompt))
        .with(keepsTurn ? readiness.answered() : readiness.answered().withoutTurn());
  }

  private SlotWait observe(SlotEvent.Tick tick) {
    return noteSilence(tick).noteCycle(tick).notePace(tick);
  }

  private SlotWait noteCycle(SlotEvent.Tick tick) {
    if (!timetable.hasCycleBegun(tick.timeMs(), tick.elapsedMs())) {
      return this;
    }
    SlotReadiness next = readiness.inNextCycle();
    return with(hasWaited() ? next.givingTurn() : next);
  }

  /** A call has several commands, so it cannot end in time if each query is slow. */
  private SlotWait notePace(SlotEvent.Tick tick) {
    return queries.pace() == Pace.ALWAYS_SLOW && readiness.overrun() == Overrun.NOT_NEEDED
        ? with(readiness.withSlowDevice(timetable.ownsCycleAt(tick.timeMs())))
        : this;
  }

  private boolean hasWaited() {
    return readiness.isReady() || (queries.isUnsteady() && readiness.waitMs() == 0);
  }

  private SlotWait noteSilence(SlotEvent.Tick tick) {
    if (!tick.hasNetwork()) {
      return silent(tick.timeMs());
    }
    if (queries.isOverdue(expectedAnswerMs(), timetable.toleranceMs())) {
      return deviceSilent(tick.timeMs());
    }
    return with(readiness.after(tick.elapsedMs()));
  }

  private long expectedAnswerMs() {
    return timetable.plan().first().statusMs();
  }

  private SlotWait deviceSilent(long timeMs) {
    return queries.isUnsteady() ? with(readiness.unanswered()) : silent(timeMs);
  }

  private SlotWait silent(long timeMs) {
    long reconnectMs = timeMs < timetable.toleranceMs() ? 0 : timetable.reconnectMs();
    return with(readiness.silent(reconnectMs + timetable.holdMs()));
  }

  private Step act(SlotEvent.Tick tick) {
    if (call != Call.NONE) {
      return mustKill(tick) ? kill(tick) : new Step(this, Effect.NONE);
    }
    // No query runs during a call, because some devices accept only one session.
    if (tick.isWanted() && mayCall(tick.timeMs())) {
      return new Step(with(nextCall()).with(queries.abandoned()), Effect.CALL);
    }
    return queries.isNextDue()
        ? new Step(with(queries.asked()), Effect.ASK)
        : new Step(this, Effect.NONE);
  }

  private Call nextCall() {
    if (isPartnerOff()) {
      return Call.UNLIMITED;
    }
    return readiness.overrun() == Overrun.OWN_CYCLE
        ? Call.WHILE_NETWORK_ANSWERS
        : Call.UNTIL_DEADLINE;
  }

  private boolean mustKill(SlotEvent.Tick tick) {
    Phase phase = timetable.phaseAt(tick.timeMs());
    return switch (call) {
      case NONE, UNLIMITED -> false;
      case UNTIL_DEADLINE -> phase == Phase.SETTLING || phase == Phase.OUTSIDE;
      case WHILE_NETWORK_ANSWERS -> !tick.hasNetwork();
    };
  }

  private Step kill(SlotEvent.Tick tick) {
    SlotReadiness after =
        tick.hasNetwork()
            ? readiness.withSlowDevice(timetable.ownsCycleAt(tick.timeMs()))
            : readiness;
    return new Step(with(Call.NONE).with(after), Effect.KILL_AGENT);
  }

  private SlotWait with(Call next) {
    return new SlotWait(timetable, next, readiness, queries);
  }

  private SlotWait with(SlotReadiness next) {
    return new SlotWait(timetable, call, next, queries);
  }

  private SlotWait with(DeviceQueries next) {
    return new SlotWait(timetable, call, readiness, next);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SlotWait that
        && call == that.call
        && readiness.equals(that.readiness)
        && queries.equals(that.queries)
        && timetable.equals(that.timetable);
  }

  @Override
  public int hashCode() {
    return Objects.hash(call, readiness, queries);
  }
}
