package dev.drover.takeover;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The states that a search has met, each once, and how the ticks lead from one to another. */
final class StateGraph {
  static final int FOREVER = Integer.MAX_VALUE;

  private static final int UNKNOWN = -1;

  private final Map<World, State> states = new HashMap<>();

  State stateOf(World world) {
    return states.computeIfAbsent(world, State::new);
  }

  /** A world, and what is known about it. */
  final class State {
    private final World world;
    private @Nullable List<State> afterTick;
    private int longestWait = UNKNOWN;
    private boolean isVisited;

    private State(World world) {
      this.world = world;
    }

    World world() {
      return world;
    }

    /** Returns whether this is the first visit. */
    boolean visit() {
      boolean isFirst = !isVisited;
      isVisited = true;
      return isFirst;
    }

    List<State> afterTick() {
      if (afterTick == null) {
        afterTick = Ticks.after(world).stream().map(StateGraph.this::stateOf).toList();
      }
      return afterTick;
    }

    /**
     * Returns how many ticks the pair can take to settle if no further fault begins, or {@link
     * #FOREVER}.
     */
    int longestWait() {
      if (world.isSettled()) {
        return 0;
      }
      if (longestWait != UNKNOWN) {
        return longestWait;
      }
      // A state that is met again before its result is known lies on a loop.
      longestWait = FOREVER;
      int longest = 0;
      for (State next : afterTick()) {
        int rest = next.longestWait();
        if (rest == FOREVER) {
          return FOREVER;
        }
        longest = Math.max(longest, rest + 1);
      }
      longestWait = longest;
      return longest;
    }
  }
}
