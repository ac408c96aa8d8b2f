package dev.drover.takeover;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A member that takes turns like release 0.7.0, as in {@code TwoMemberFailover} and {@code
 * TwoMemberFencing}. The new release does the same while its log says so.
 *
 * @param attempt null unless it is waiting for its turn
 * @param silenceLeft the ticks for which it remembers a failed query
 */
record TurnMember(
    TurnChoice choice,
    boolean hasStatus,
    Progress progress,
    @Nullable TurnAttempt attempt,
    int silenceLeft)
    implements Member {
  enum Phase {
    PAUSING,
    WITHOUT_NETWORK,
    WAITING,
    CALLING
  }

  /**
   * The place in the loop of attempts.
   *
   * @param pauseLeft the ticks until the network is checked
   * @param retryPause the pause after the next failure
   */
  record Progress(Phase phase, int pauseLeft, int retryPause) {
    static Progress first(int pause) {
      return new Progress(Phase.PAUSING, pause, 1);
    }

    Progress enter(Phase next) {
      return new Progress(next, 0, retryPause);
    }

    Progress pause(int ticks) {
      return new Progress(Phase.PAUSING, ticks, retryPause);
    }

    Progress failed() {
      return new Progress(Phase.PAUSING, retryPause, Math.min(2 * retryPause, MAX_RETRY_PAUSE));
    }
  }

  private static final int MAX_RETRY_PAUSE = 16;
  private static final int SILENCE_MEMORY = 60;

  static TurnMember atLoss(TurnChoice choice, boolean hasStatus) {
    return new TurnMember(choice, hasStatus, Progress.first(0), null, 0);
  }

  @Override
  public Member restartedAfter(int ticks) {
    return new TurnMember(choice.ofNewDaemon(), hasStatus, Progress.first(Times.CONNECT), null, 0);
  }

  @Override
  public Member awaitingRestart(int ticks) {
    return atLoss(choice.awaitingRestart(ticks), hasStatus);
  }

  @Override
  public Reaction on(Event event) {
    return switch (event) {
      case TICK -> older().tick(true);
      case TICK_WITHOUT_NETWORK -> older().tick(false);
      case DEVICE_ANSWERED -> Reaction.of(answered());
      case PARTNER_IS_OFF -> call();
      case QUERY_FAILED -> Reaction.of(queryFailed());
      case CALL_SUCCEEDED -> Reaction.of(this, Effect.TAKE_OVER);
      case CALL_FAILED -> Reaction.of(with(progress.failed(), null));
    };
  }

  private TurnMember older() {
    return new TurnMember(
        choice.tick(), hasStatus, progress, attempt, Math.max(0, silenceLeft - 1));
  }

  /** The network is checked before an attempt, but not during one. */
  private Reaction tick(boolean hasNetwork) {
    return switch (progress.phase()) {
      case PAUSING -> pause(hasNetwork);
      case WITHOUT_NETWORK ->
          Reaction.of(hasNetwork ? with(progress.pause(Times.RECONNECT - 1), null) : this);
      case WAITING -> keepWaiting();
      case CALLING -> Reaction.of(this);
    };
  }

  private Reaction pause(boolean hasNetwork) {
    if (progress.pauseLeft() > 0) {
      return Reaction.of(with(progress.pause(progress.pauseLeft() - 1), null));
    }
    if (!hasNetwork) {
      return Reaction.of(with(progress.enter(Phase.WITHOUT_NETWORK), null));
    }
    TurnAttempt begun = TurnAttempt.of(choice.findWait());
    if (begun.isOver(hasStatus)) {
      return call();
    }
    TurnMember waiting = with(progress.enter(Phase.WAITING), begun);
    return hasStatus ? Reaction.of(waiting, Effect.ASK_STATUS) : Reaction.of(waiting);
  }

  private Reaction keepWaiting() {
    TurnAttempt.Ticked ticked = Objects.requireNonNull(attempt).tick(hasStatus);
    if (ticked.attempt().isOver(hasStatus)) {
      return call();
    }
    TurnMember next = with(progress, ticked.attempt());
    Effect query = ticked.effect();
    return query == null ? Reaction.of(next) : Reaction.of(next, query);
  }

  private TurnMember answered() {
    TurnAttempt running = Objects.requireNonNull(attempt);
    boolean hasHeadStart = choice.hasHeadStart(running.delay().total());
    return with(progress, running.answered(hasHeadStart, silenceLeft > 0));
  }

  private TurnMember queryFailed() {
    TurnAttempt running = Objects.requireNonNull(attempt);
    if (running.endsWithFailedQuery()) {
      return new TurnMember(choice, hasStatus, progress.failed(), null, SILENCE_MEMORY);
    }
    return new TurnMember(choice, hasStatus, progress, running.queryFailed(), SILENCE_MEMORY);
  }

  /** What counts for the race is when the power is cut, which is the same for a reboot. */
  private Reaction call() {
    return Reaction.of(with(progress.enter(Phase.CALLING), null), Effect.CALL_OFF);
  }

  private TurnMember with(Progress next, @Nullable TurnAttempt nextAttempt) {
    return new TurnMember(choice, hasStatus, next, nextAttempt, silenceLeft);
  }
}
