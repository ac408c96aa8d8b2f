package dev.drover.simulator.exploration;

import java.util.Comparator;
import java.util.Locale;

/**
 * How bad an outcome is for one service or node.
 *
 * @param amount tells harms of one level apart: milliseconds of downtime, or a number of primitives
 */
public record Harm(Level level, long amount) implements Comparable<Harm> {
  static final Harm NONE = of(Level.NONE);

  private static final Comparator<Harm> ORDER =
      Comparator.comparing(Harm::level).thenComparingLong(Harm::amount);

  /** The levels of harm, the worst last. */
  public enum Level {
    NONE,
    /** An outage that ends. */
    DOWNTIME,
    /** A service keeps serving, but is impaired, or has fewer instances. */
    DEGRADED,
    FENCING,
    /** A service does not serve again without an operator. */
    LASTING_OUTAGE,
    UNSAFE;

    /** Returns the name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  static Harm of(Level level) {
    return new Harm(level, 0);
  }

  @Override
  public int compareTo(Harm other) {
    return ORDER.compare(this, other);
  }
}
