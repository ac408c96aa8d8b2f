package dev.drover.takeover;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A way to a state. */
record Trace(Move last, @Nullable Trace before) {
  /** Tells the way in one line. The first tick, in which a member notices the loss, is second 0. */
  @Override
  public String toString() {
    Deque<Move> moves = new ArrayDeque<>();
    for (Trace trace = this; trace != null; trace = trace.before) {
      moves.addFirst(trace.last);
    }
    Move previous = moves.removeFirst();
    List<String> events = new ArrayList<>(List.of(previous.cause()));
    int second = -1;
    for (Move move : moves) {
      if (move.isTick()) {
        second++;
      }
      for (String event : describe(previous.next(), move)) {
        events.add("%d s: %s".formatted(Math.max(0, second), event));
      }
      previous = move;
    }
    return String.join("; ", events);
  }

  private static List<String> describe(World before, Move move) {
    List<String> events = new ArrayList<>();
    if (!move.isTick()) {
      events.add(move.cause());
    }
    for (Name member : Name.values()) {
      Machine was = before.of(member);
      Machine is = move.next().of(member);
      if (was.isOn() && !is.isOn()) {
        events.add(member + " is off");
      } else if (!was.daemon().hasTakenOver() && is.daemon().hasTakenOver()) {
        events.add(member + " takes over");
      } else if (!was.daemon().isCalling() && is.daemon().isCalling()) {
        events.add(member + " calls");
      } else if (was.daemon().isCalling() && !is.daemon().isCalling() && move.isTick()) {
        events.add(member + "'s agent ends");
      }
    }
    return events;
  }
}
