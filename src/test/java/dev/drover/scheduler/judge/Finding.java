package dev.drover.scheduler.judge;

import org.jspecify.annotations.Nullable;

/**
 * Something wrong with a step of a scenario.
 *
 * @param better a placement that proves it; null if none is needed
 */
record Finding(Kind kind, String text, @Nullable Placement better) {
  enum Kind {
    /** Goal 1. */
    CONSTRAINT_BROKEN,
    /** Goal 2. */
    PRIMARY_KEPT_DOWN,
    /** Goal 3. */
    EVICTED,
    /** Goal 4. */
    NEEDLESS_MOVE,
    /** Goal 5. */
    COULD_RUN,
    NEVER_SETTLES,
    SECOND_DECISION_ACTS,
    FILE_ORDER_MATTERS,
    INTERRUPTION_MATTERS
  }

  Finding(Kind kind, String text) {
    this(kind, text, null);
  }
}
