package dev.drover.eligibility;

import dev.drover.eligibility.Moves.Move;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Searches all reachable states, breadth first. */
final class Search {
  /** A shortest way to a state. */
  record Trace(Move last, @Nullable Trace before) {
    State end() {
      return last.next();
    }

    List<String> events() {
      Deque<String> events = new ArrayDeque<>();
      for (Trace trace = this; trace.before != null; trace = trace.before) {
        events.addFirst(trace.last.toString());
      }
      return List.copyOf(events);
    }

    @Override
    public String toString() {
      return events().stream().collect(Collectors.joining("\n  ", "\n  ", "\n"));
    }
  }

  private Search() {}

  /** Returns a shortest trace to a state with the property; empty if none can be reached. */
  static Optional<Trace> find(Protocol protocol, State start, Predicate<State> property) {
    Set<State> seen = new HashSet<>(Set.of(start));
    Deque<Trace> open = new ArrayDeque<>(List.of(new Trace(new Move("", "", start), null)));
    while (!open.isEmpty()) {
      Trace trace = open.removeFirst();
      if (property.test(trace.end())) {
        return Optional.of(trace);
      }
      for (Move move : Moves.from(trace.end(), protocol)) {
        if (seen.add(move.next())) {
          open.addLast(new Trace(move, trace));
        }
      }
    }
    return Optional.empty();
  }
}
