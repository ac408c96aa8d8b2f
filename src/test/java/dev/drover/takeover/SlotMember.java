package dev.drover.takeover;

import dev.drover.takeover.Timetable.Position;

/**
 * A member that fences its lost partner in fixed slots.
 *
 * <p>The counters lie far apart among the fields, which keeps the hashes of states distinct.
 *
 * @param time of the next tick, as the timetable counts
 * @param hasStatus whether the agent has the action {@code status}
 */
record SlotMember(
    int time, Timetable timetable, boolean hasStatus, Call call, Readiness readiness, Query query)
    implements Member {
  /** The running call, by what makes the member kill its agent. */
  enum Call {
    NONE,
    UNTIL_DEADLINE,
    WHILE_NETWORK_ANSWERS,

    /** The partner is off already, so a late command does no harm. */
    UNLIMITED
  }

  static SlotMember atLoss(Timetable timetable, boolean hasStatus) {
    Readiness waiting = Readiness.after(timetable.hold());
    // Both members have had their network until now, so the first cycle needs no earlier answer.
    Readiness readiness = timetable.hold() == 0 ? waiting.givingTurn() : waiting;
    return new SlotMember(0, timetable, hasStatus, Call.NONE, readiness, Query.NONE);
  }

  @Override
  public Member restartedAfter(int ticks) {
    int resumed = time;
    for (int i = 0; i < ticks; i++) {
      resumed = timetable.after(resumed);
    }
    return new SlotMember(
        has(Rule.RESTART_KEEPS_SLOTS) ? resumed : 0,
        timetable,
        hasStatus,
        Call.NONE,
        Readiness.after(Times.CONNECT + timetable.hold()),
        Query.NONE);
  }

  @Override
  public Member awaitingRestart(int ticks) {
    boolean goesAhead = timetable.isFavoured() && has(Rule.FAVOURED_GIVES_NO_GRACE);
    if (goesAhead || !has(Rule.GRACE_FOR_RESTART)) {
      return this;
    }
    return with(Readiness.after(ticks + Times.CONNECT + timetable.hold()));
  }

  @Override
  public Reaction on(Event event) {
    return switch (event) {
      case TICK -> tick(true);
      case TICK_WITHOUT_NETWORK -> tick(!has(Rule.CHECK_REACH));
      case DEVICE_ANSWERED -> Reaction.of(answered());
      case PARTNER_IS_OFF ->
          has(Rule.OFF_ENDS_WAIT) ? answered().call(Call.UNLIMITED) : Reaction.of(answered());
      case QUERY_FAILED -> Reaction.of(with(query.ended()).silent());
      case CALL_SUCCEEDED -> Reaction.of(with(Call.NONE), Effect.TAKE_OVER);
      case CALL_FAILED -> callFailed();
    };
  }

  private SlotMember answered() {
    return with(query.answered()).with(readiness.answered());
  }

  private SlotMember silent() {
    boolean isIgnored = time < tolerance() || !has(Rule.TIME_TO_RECONNECT);
    int reconnect = isIgnored ? 0 : Times.RECONNECT;
    return with(readiness.silent(reconnect + timetable.hold()));
  }

  /** The favoured member must not lose its slot to a silence that its partner could not see yet. */
  private int tolerance() {
    return timetable.isFavoured() && has(Rule.FAVOURED_ALLOWS_FOR_SKEW) ? Times.SKEW : 0;
  }

  private Reaction callFailed() {
    if (has(Rule.TAKEOVER_NEEDS_SUCCESS)) {
      return Reaction.of(with(Call.NONE));
    }
    return Reaction.of(with(Call.NONE), Effect.TAKE_OVER);
  }

  private Reaction tick(boolean hasNetwork) {
    SlotMember observed = with(query.older()).observe(hasNetwork).noteTurn();
    SlotMember next = observed.withTime(timetable.after(time));
    if (call != Call.NONE) {
      return mustKill(hasNetwork) ? next.kill(hasNetwork) : Reaction.of(next);
    }
    if (observed.mayCall()) {
      boolean mayOverrun = readiness.isDeviceSlow() && has(Rule.SLOW_DEVICE_MAY_OVERRUN);
      return next.call(mayOverrun ? Call.WHILE_NETWORK_ANSWERS : Call.UNTIL_DEADLINE);
    }
    return next.keepAsking();
  }

  private SlotMember observe(boolean hasNetwork) {
    if (!hasNetwork || isQueryOverdue()) {
      return silent();
    }
    Readiness older = readiness.tick();
    return with(checksDevice() ? older : older.answered());
  }

  /** The last answer counts too, or a device that is always slow would never be called. */
  private boolean isQueryOverdue() {
    int expected = Math.max(timetable.statusTime(), query.lastAnswerTime());
    return query.age() >= 2 * expected + tolerance();
  }

  private boolean checksDevice() {
    return has(Rule.CHECK_DEVICE) && (hasStatus || has(Rule.MONITOR_REPLACES_STATUS));
  }

  private SlotMember noteTurn() {
    boolean isReady =
        has(Rule.RECONNECT_BEFORE_FAIR_TURN) ? readiness.isReady() : readiness.isAnswering();
    return isReady && timetable.beginsCycle(time) ? with(readiness.givingTurn()) : this;
  }

  private boolean mayCall() {
    boolean isFair = timetable.isFavoured() || readiness.hasGivenTurn() || !has(Rule.FAIR_TURN);
    if (!readiness.isReady() || !isFair) {
      return false;
    }
    if (!has(Rule.MISSED_SLOT_IS_LOST)) {
      return timetable.hasFirstSlotBegun(time);
    }
    Position position = timetable.find(time);
    return position != null
        && (position.offset() <= position.slot().lastCall() || !has(Rule.CALL_EARLY));
  }

  private boolean mustKill(boolean hasNetwork) {
    return switch (call) {
      case NONE, UNLIMITED -> false;
      case UNTIL_DEADLINE -> has(Rule.KILL_AGENT) && isPastDeadline();
      case WHILE_NETWORK_ANSWERS -> !hasNetwork;
    };
  }

  private boolean isPastDeadline() {
    Position position = timetable.find(time);
    return position == null
        || (position.offset() >= position.slot().deadline() && has(Rule.KILL_BEFORE_SLOT_ENDS));
  }

  private Reaction kill(boolean hasNetwork) {
    Readiness after = hasNetwork ? readiness.withSlowDevice() : readiness;
    return Reaction.of(with(Call.NONE).with(after), Effect.KILL_AGENT);
  }

  /** No query runs during a call, because some devices accept only one session. */
  private Reaction call(Call kind) {
    Effect effect = has(Rule.SEPARATE_ON) ? Effect.CALL_OFF : Effect.CALL_REBOOT;
    return Reaction.of(with(query.ended()).with(kind), effect);
  }

  private Reaction keepAsking() {
    if (query.isRunning() || !checksDevice()) {
      return Reaction.of(this);
    }
    return Reaction.of(with(query.asked()), hasStatus ? Effect.ASK_STATUS : Effect.ASK_MONITOR);
  }

  private boolean has(Rule rule) {
    return timetable.has(rule);
  }

  private SlotMember withTime(int next) {
    return new SlotMember(next, timetable, hasStatus, call, readiness, query);
  }

  private SlotMember with(Query next) {
    return new SlotMember(time, timetable, hasStatus, call, readiness, next);
  }

  private SlotMember with(Readiness next) {
    return new SlotMember(time, timetable, hasStatus, call, next, query);
  }

  private SlotMember with(Call next) {
    return new SlotMember(time, timetable, hasStatus, next, readiness, query);
  }
}
