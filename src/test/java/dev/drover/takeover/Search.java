package dev.drover.takeover;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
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

  private final Set<World> seen = new HashSet<>();
  private final Deque<Trace> open = new ArrayDeque<>();
  private final Waits waits = new Waits();

  private Search() {}

  static Result run(Design design, Scene scene, Collection<Lineup> lineups, Set<Harm> harms) {
    Search search = new Search();
    for (Lineup lineup : lineups) {
      Onsets.of(new Setting(design, scene, lineup)).forEach(onset -> search.visit(onset, null));
    }
    return search.find(List.copyOf(harms));
  }

  private Result find(List<Harm> harms) {
    boolean measuresWaits = harms.contains(Harm.NO_TAKEOVER);
    int longestWait = 0;
    while (!open.isEmpty()) {
      Trace trace = open.removeFirst();
      World world = trace.end();
      int wait = measuresWaits && world.outage() == Outage.NONE ? waits.longestFrom(world) : 0;
      if (wait == Waits.FOREVER || harms.stream().anyMatch(harm -> harm.isIn(world))) {
        return new Result(seen.size(), trace, wait);
      }
      longestWait = Math.max(longestWait, wait);
      if (!world.isSettled()) {
        Ticks.after(world).forEach(next -> visit(new Move("", next), trace));
        Faults.in(world).forEach(move -> visit(move, trace));
      }
    }
    return new Result(seen.size(), null, longestWait);
  }

  private void visit(Move move, @Nullable Trace before) {
    if (seen.add(move.next())) {
      open.addLast(new Trace(move, before));
    }
  }
}
