package dev.drover.executor.check;

import dev.drover.model.config.CheckConfig;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the value of a check is more than {@code max-behind} behind that of another
 * node. A check uses the result in its next run, so that it never waits for a leader.
 */
final class Lag {
  private final CheckHost host;
  private final CheckConfig check;
  private boolean isAsking;

  /** The highest value of the other nodes when this one was first seen to be far behind. */
  private @Nullable BigDecimal firstAhead;

  private boolean hasLeadingValueRisen;

  Lag(CheckHost host, CheckConfig check) {
    this.host = host;
    this.check = check;
  }

  /** Whether this node is far behind another one. */
  boolean isBehind() {
    return firstAhead != null;
  }

  /** Whether that node also advances, so that it could do better. */
  boolean isBehindAdvancingNode() {
    return hasLeadingValueRisen;
  }

  /** Asks for the values of the other nodes, and compares them with the latest own value. */
  void update(Supplier<BigDecimal> ownValue) {
    String attribute = check.attribute();
    if (attribute == null || check.maxBehind().isEmpty()) {
      return;
    }
    if (isAsking) {
      compare(ownValue.get(), Optional.empty());
      return;
    }
    isAsking = true;
    host.readOtherNodes(
        attribute,
        others -> {
          isAsking = false;
          compare(ownValue.get(), others.flatMap(this::findHighest));
        });
  }

  /** Disregards block times in the future. Half of the limit allows for clocks that differ. */
  private Optional<BigDecimal> findHighest(OtherNodes others) {
    if (!check.readsBlockTime()) {
      return others.highest();
    }
    long latest = host.currentTimeMillis() + check.maxBehind().orElseThrow() / 2;
    return others.highestUpTo(BigDecimal.valueOf(latest));
  }

  private void compare(BigDecimal own, Optional<BigDecimal> highest) {
    BigDecimal limit = own.add(BigDecimal.valueOf(check.maxBehind().orElseThrow()));
    if (highest.isEmpty() || highest.get().compareTo(limit) <= 0) {
      firstAhead = null;
      hasLeadingValueRisen = false;
    } else if (firstAhead == null) {
      firstAhead = highest.get();
    } else {
      hasLeadingValueRisen = highest.get().compareTo(firstAhead) > 0;
    }
  }
}
