package dev.drover.takeover;

import dev.drover.fencing.slots.SlotEvent;
import dev.drover.fencing.slots.SlotWait;
import java.util.List;

/**
 * Lets the daemon's {@link SlotWait} act in the model, in place of a {@link SlotMember} with all
 * rules.
 *
 * @param time of the next tick, as the timetable counts
 * @param queryAge of the running query, or else zero
 */
record ProductMember(
    int time, Timetable timetable, SlotWait step, int queryAge, boolean isAsking, boolean hasStatus)
    implements Member {
  private static final int SPREAD = 0x9E3779B1;

  static ProductMember atLoss(Timetable timetable, boolean hasStatus) {
    return begin(timetable, hasStatus, 0, 0);
  }

  private static ProductMember begin(Timetable timetable, boolean hasStatus, int time, int grace) {
    SlotWait step = SlotWait.begin(timetable.ofProduct(), millis(time), millis(grace));
    return new ProductMember(time, timetable, step, 0, false, hasStatus);
  }

  private static long millis(int ticks) {
    return ticks * Times.TICK_MILLIS;
  }

  /** A new daemon gives up its partner only after the time to connect. */
  @Override
  public Member restartedAfter(int ticks) {
    int resumed = time;
    for (int i = 0; i < ticks; i++) {
      resumed = timetable.after(resumed);
    }
    return begin(timetable, hasStatus, resumed, Times.CONNECT);
  }

  @Override
  public Member awaitingRestart(int ticks) {
    return timetable.isFavoured() ? this : begin(timetable, hasStatus, time, ticks + Times.CONNECT);
  }

  @Override
  public Reaction on(Event event) {
    return switch (event) {
      case TICK -> tick(true);
      case TICK_WITHOUT_NETWORK -> tick(false);
      case DEVICE_ANSWERED ->
          Reaction.of(after(new SlotEvent.Answered(millis(queryAge + 1), false)));
      case PARTNER_IS_OFF -> Reaction.of(after(new SlotEvent.Answered(millis(queryAge + 1), true)));
      case QUERY_FAILED -> Reaction.of(after(new SlotEvent.QueryFailed(millis(time))));
      case CALL_SUCCEEDED -> Reaction.of(after(new SlotEvent.CallEnded()), Effect.TAKE_OVER);
      case CALL_FAILED -> Reaction.of(after(new SlotEvent.CallEnded()));
    };
  }

  /** The usual hash lets the times of the two members cancel each other out. */
  @Override
  public int hashCode() {
    return Integer.rotateLeft((step.hashCode() + time * SPREAD) * SPREAD, time);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ProductMember that
        && time == that.time
        && queryAge == that.queryAge
        && isAsking == that.isAsking
        && step.equals(that.step);
  }

  private ProductMember after(SlotEvent event) {
    return new ProductMember(time, timetable, step.on(event).next(), 0, false, hasStatus);
  }

  private Reaction tick(boolean hasNetwork) {
    SlotWait.Step result =
        step.on(new SlotEvent.Tick(millis(time), Times.TICK_MILLIS, hasNetwork, true));
    List<Effect> effects =
        switch (result.effect()) {
          case NONE -> List.of();
          case ASK -> List.of(hasStatus ? Effect.ASK_STATUS : Effect.ASK_MONITOR);
          case CALL -> List.of(Effect.CALL_OFF);
          case KILL_AGENT -> List.of(Effect.KILL_AGENT);
        };
    boolean keepsAsking = isAsking && effects.isEmpty();
    return new Reaction(
        new ProductMember(
            timetable.after(time),
            timetable,
            result.next(),
            keepsAsking ? queryAge + 1 : 0,
            keepsAsking || result.effect() == SlotWait.Effect.ASK,
            hasStatus),
        effects);
  }
}
