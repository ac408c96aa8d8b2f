package dev.drover.executor.check;

import dev.drover.model.config.CheckConfig;
import java.math.BigDecimal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tells a service that has stalled from a source that has halted for all nodes, such as a chain.
 * One instance lasts until the value rises again.
 *
 * <p>A halt does not leave all nodes at the same value, so a small lead proves nothing. The stall
 * is the service's own only if another node keeps advancing, or is far ahead, or was far ahead when
 * its service failed.
 */
final class Stall {
  /** A lead that is too large to be left by a halt. */
  private static final BigDecimal FAR_AHEAD = BigDecimal.valueOf(100);

  /** The same for block times, in which a single block is a lead of thousands. */
  private static final Duration FAR_AHEAD_IN_TIME = Duration.ofMinutes(10);

  private final BigDecimal farAhead;
  private final boolean readsBlockTime;

  /** The first value of another node that was seen to be ahead. */
  private @Nullable BigDecimal firstAhead;

  /** Whether no other node was ahead at some time during this stall. */
  private boolean wasLevel;

  Stall(CheckConfig check) {
    readsBlockTime = check.readsBlockTime();
    farAhead =
        check.readsBlockTime() ? BigDecimal.valueOf(FAR_AHEAD_IN_TIME.toMillis()) : FAR_AHEAD;
  }

  boolean isOwn(BigDecimal value, OtherNodes others) {
    if (!others.isShared()) {
      return true;
    }
    if (others.values().isEmpty()) {
      return isFarAhead(others.highestFormer().orElse(value), value);
    }
    BigDecimal highest = others.highest().orElse(value);
    if (highest.compareTo(value) <= 0) {
      wasLevel = true;
      return false;
    }
    if (firstAhead == null) {
      firstAhead = highest;
    }
    // After a long halt, a single block is far ahead in time.
    boolean mayBeOneBlock = readsBlockTime && wasLevel;
    return highest.compareTo(firstAhead) > 0 || (isFarAhead(highest, value) && !mayBeOneBlock);
  }

  private boolean isFarAhead(BigDecimal other, BigDecimal value) {
    return other.subtract(value).compareTo(farAhead) > 0;
  }
}
