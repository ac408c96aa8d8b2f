package dev.drover.model.plan;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * The order of all actions of a decision, including those that it does not carry out. A decision
 * made during a promotion does not promote again, but its order still says what follows a
 * promotion.
 */
public final class ActionOrder {
  /** The order in which no action follows another. */
  public static final ActionOrder NONE = new Builder().build();

  /**
   * The number of the earlier action in the high half, of the later one in the low half; sorted.
   */
  private final long[] pairs;

  private ActionOrder(long[] pairs) {
    this.pairs = pairs;
  }

  /** Passes the number of each action that directly follows an action to a consumer. */
  public void forEachSuccessor(int action, IntConsumer consumer) {
    // Numbers begin at 1, so the search gives the position of the action's first pair.
    int position = -Arrays.binarySearch(pairs, pair(action, 0)) - 1;
    for (; position < pairs.length && pairs[position] >> Integer.SIZE == action; position++) {
      consumer.accept((int) pairs[position]);
    }
  }

  private static long pair(int before, int after) {
    return (long) before << Integer.SIZE | after;
  }

  /** Collects the pairs of an order. */
  public static final class Builder {
    private long[] pairs = new long[0];
    private int size;

    public void add(int before, int after) {
      if (size == pairs.length) {
        pairs = Arrays.copyOf(pairs, 2 * size + 64);
      }
      pairs[size++] = pair(before, after);
    }

    public ActionOrder build() {
      long[] sorted = Arrays.copyOf(pairs, size);
      Arrays.sort(sorted);
      return new ActionOrder(sorted);
    }
  }
}
