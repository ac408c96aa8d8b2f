package dev.drover.controller.pair;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a condition that is checked about once a second has held for a time.
 *
 * @param heldSince null if the last check has failed
 */
public record LastingCondition(@Nullable Instant heldSince, Instant lastCheck) {
  static final LastingCondition UNCHECKED = new LastingCondition(null, Instant.MIN);

  /** After a longer gap between two checks, the condition may not have held in between. */
  private static final Duration MAX_GAP = Duration.ofSeconds(3);

  LastingCondition afterCheck(boolean holds, Instant now) {
    if (!holds) {
      return new LastingCondition(null, now);
    }
    boolean continues = heldSince != null && !now.isAfter(lastCheck.plus(MAX_GAP));
    return new LastingCondition(continues ? heldSince : now, now);
  }

  /** Returns whether all checks in a time up to the last one have succeeded. */
  boolean hasLasted(Duration time) {
    return heldSince != null && !lastCheck.isBefore(heldSince.plus(time));
  }
}
