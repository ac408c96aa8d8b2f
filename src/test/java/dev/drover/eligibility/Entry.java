package dev.drover.eligibility;

import dev.drover.eligibility.State.Node;
import org.jspecify.annotations.Nullable;

/**
 * The record of eligibility.
 *
 * @param primary the node that was promoted last; null if the record is void
 * @param standby which run of the other node's server that primary has confirmed
 * @param needsCommit whether the least position includes the commit
 * @param isFinal whether the primary has shut down at that position
 */
record Entry(@Nullable Node primary, Run standby, boolean needsCommit, boolean isFinal) {
  static final Entry VOID = new Entry(null, Run.NONE, false, false);

  /** Each start of a standby draws a new name, so all earlier runs are alike. */
  enum Run {
    NONE,
    PRESENT,
    EARLIER;

    Run afterRestart() {
      return this == PRESENT ? EARLIER : this;
    }
  }

  boolean isVoid() {
    return primary == null;
  }

  /** Whether the record vouches for a node other than the primary of a former one. */
  boolean admitsOthersThan(Entry former) {
    return standby != Run.NONE || isFinal || (!former.isVoid() && primary != former.primary);
  }

  Entry withOnlyPrimary() {
    return new Entry(primary, Run.NONE, needsCommit, false);
  }

  Entry afterRestartOf(Node node) {
    return node == primary
        ? this
        : new Entry(primary, standby.afterRestart(), needsCommit, isFinal);
  }
}
