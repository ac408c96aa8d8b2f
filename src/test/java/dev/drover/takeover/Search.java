package dev.drover.takeover;

import dev.drover.takeover.StateGraph.State;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Searches all states that follow a loss of contact, breadth first. */
final class Search {
  /**
   * The result of a search.
   *
   * @param counterexample a shortest way to a harm; null if there is none
   * @param longestWait the most ticks without a new fault until the pair has settled; zero unless
   *     {@link Harm#NO_TAKEOVER} was looked for
   */
  record Result(int states, @Nullable Trace counterexample, int longestWait) {
    Optional<String> story() {
      return Optional.ofNullable(counterexample).map(Trace::toString);
    }
  }

  /** A state whose successors have yet to be visited, and a shortest way to it. */
  private record OpenState(State state, Trace trace) {}

  private final StateGraph graph = new StateGraph();
  private final Deque<OpenState> open = new ArrayDeque<>();
  private int visitedCount;

  private Search() {}

  static Result run(Design design, Scene scene, Collection<Lineup> lineups, Set<Harm> harms) {
    Search search = new Search();
    for (Lineup lineup : lineups) {
      Onsets.of(new Setting(design, scene, lineup)).forEach(onset -> search.follow(onset, null));
    }
    return search.find(List.copyOf(harms));
  }

  private Result find(List<Harm> harms) {
    boolean measuresWaits = harms.contains(Harm.NO_TAKEOVER);
    int longestWait = 0;
    while (!open.isEmpty()) {
      OpenState first = open.removeFirst();
      State state = first.state();
      World world = state.world();
      int wait = measuresWaits && world.outage() == Outage.NONE ? state.longestWait() : 0;
      if (wait == StateGraph.FOREVER || harms.stream().anyMatch(harm -> harm.isIn(world))) {
        return new Result(visitedCount, first.trace(), wait);
      }
      longestWait = Math.max(longestWait, wait);
      if (!world.isSettled()) {
        state.afterTick().forEach(next -> visit(next, "", first.trace()));
        Faults.in(world).forEach(move -> follow(move, first.trace()));
      }
    }
    return new Result(visitedCount, null, longestWait);
  }

  private void follow(Move move, @Nullable Trace before) {
    visit(graph.stateOf(move.next()), move.cause(), before);
  }

  private void visit(State state, String cause, @Nullable Trace before) {
    if (state.visit()) {
      visitedCount++;
      open.addLast(new OpenState(state, new Trace(new Move(cause, state.world()), before)));
    }
  }
}
