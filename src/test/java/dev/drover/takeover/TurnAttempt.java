package dev.drover.takeover;

import dev.drover.takeover.TurnDelay.Status;
import org.jspecify.annotations.Nullable;

/**
 * The queries of release 0.7.0 during its wait, as in {@code FencingDelay}: the status, and after a
 * failure the monitor. {@code priority-fencing-power-check} is set, as in the starters.
 *
 * @param askIn the ticks until the next query, while none is running
 * @param next the running query, or else the next one
 */
record TurnAttempt(TurnDelay delay, Query query, int askIn, Effect next) {
  /** The state after a tick, and the query that it begins. */
  record Ticked(TurnAttempt attempt, @Nullable Effect effect) {}

  static TurnAttempt of(int wait) {
    return new TurnAttempt(TurnDelay.of(wait), Query.NONE.asked(), 0, Effect.ASK_STATUS);
  }

  boolean isOver(boolean hasStatus) {
    return delay.isDue() && (!hasStatus || !delay.checksNetwork() || delay.isAnswering(query));
  }

  /** A device whose monitor fails after the wait is not called. */
  boolean endsWithFailedQuery() {
    return next == Effect.ASK_MONITOR && delay.isDue() && delay.checksNetwork();
  }

  Ticked tick(boolean hasStatus) {
    TurnDelay later = delay.tick();
    if (!hasStatus) {
      return new Ticked(new TurnAttempt(later, query, askIn, next), null);
    }
    if (later.isDue() && !delay.isDue() && delay.status() == Status.SILENT) {
      return ask(later, Effect.ASK_STATUS);
    }
    if (query.isRunning()) {
      return new Ticked(new TurnAttempt(later, query.older(), 0, next), null);
    }
    if (askIn > 0) {
      return new Ticked(new TurnAttempt(later, query, askIn - 1, next), null);
    }
    return ask(later, next);
  }

  private Ticked ask(TurnDelay later, Effect effect) {
    return new Ticked(new TurnAttempt(later, query.asked(), 0, effect), effect);
  }

  TurnAttempt answered(boolean hasHeadStart, boolean hadSilence) {
    if (next == Effect.ASK_MONITOR) {
      return new TurnAttempt(delay, query.ended(), 0, Effect.ASK_STATUS);
    }
    TurnDelay after = delay.answered(query, hasHeadStart, hadSilence);
    return new TurnAttempt(after, query.answered(), TurnDelay.PAUSE, Effect.ASK_STATUS);
  }

  TurnAttempt queryFailed() {
    if (next == Effect.ASK_MONITOR || !delay.checksNetwork()) {
      return new TurnAttempt(delay, query.ended(), TurnDelay.PAUSE, Effect.ASK_STATUS);
    }
    return new TurnAttempt(delay.silent(), query.ended(), 0, Effect.ASK_MONITOR);
  }
}
