package dev.drover.takeover;

import java.util.HashMap;
import java.util.Map;

/** Finds how long a pair can take to settle if no further fault begins. */
final class Waits {
  static final int FOREVER = Integer.MAX_VALUE;

  private final Map<World, Integer> known = new HashMap<>();

  /** Returns a number of ticks, or {@link #FOREVER}. */
  int longestFrom(World world) {
    if (world.isSettled()) {
      return 0;
    }
    // A state that is met again before its result is known lies on a loop.
    Integer earlier = known.putIfAbsent(world, FOREVER);
    if (earlier != null) {
      return earlier;
    }
    int longest = 0;
    for (World next : Ticks.after(world)) {
      int rest = longestFrom(next);
      if (rest == FOREVER) {
        return FOREVER;
      }
      longest = Math.max(longest, rest + 1);
    }
    known.put(world, longest);
    return longest;
  }
}
