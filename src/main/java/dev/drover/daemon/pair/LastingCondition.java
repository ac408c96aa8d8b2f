package dev.drover.daemon.pair;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Tells whether a condition that is checked about once a second has held for a time. */
final class LastingCondition {
  /** After a longer gap between two checks, the condition may not have held in between. */
  private static final Duration MAX_GAP = Duration.ofSeconds(3);

  private final Duration time;
  private @Nullable Instant heldSince;
  private Instant lastCheck = Instant.MIN;

  LastingCondition(Duration time) {
    this.time = time;
  }

  /** Notes the result of a check, and returns whether all checks in the time have succeeded. */
  boolean hasLasted(boolean holds, Instant now) {
    if (!holds || now.isAfter(lastCheck.plus(MAX_GAP))) {
      reset();
    }
    lastCheck = now;
    if (holds && heldSince == null) {
      heldSince = now;
    }
    return heldSince != null && !now.isBefore(heldSince.plus(time));
  }

  void reset() {
    heldSince = null;
  }
}
