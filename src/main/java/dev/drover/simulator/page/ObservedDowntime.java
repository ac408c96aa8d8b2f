package dev.drover.simulator.page;

import dev.drover.state.ServiceCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Measures how long a primitive of a real cluster was down. As in a simulation, that begins once it
 * has run, and a primitive that was promoted serves only in that role.
 */
final class ObservedDowntime {
  /** A shorter unknown time disappears in the rounding to seconds. */
  private static final long NEGLIGIBLE_MS = 500;

  private enum State {
    NEVER_RAN,
    SERVING,
    DOWN,
    UNKNOWN
  }

  /** One more instance has a condition from a time on, or one fewer. */
  private record Step(long time, ServiceCondition condition, int difference) {}

  private final Map<ServiceCondition, Integer> counts = new EnumMap<>(ServiceCondition.class);
  private final Map<State, Long> millis = new EnumMap<>(State.class);
  private State state = State.NEVER_RAN;
  private boolean wasPromoted;

  /** Follows the instances of a primitive on all nodes, and measures between two times. */
  ObservedDowntime(List<StateTrack<ServiceCondition>> instances, long from, long to) {
    List<Step> steps = findSteps(instances).stream().filter(step -> step.time <= to).toList();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      counts.merge(step.condition, step.difference, Integer::sum);
      boolean isLast = i + 1 == steps.size();
      long next = isLast ? to : steps.get(i + 1).time;
      if (isLast || next > step.time) {
        judge();
        millis.merge(state, Math.max(0, next - Math.max(from, step.time)), Long::sum);
      }
    }
  }

  private static List<Step> findSteps(List<StateTrack<ServiceCondition>> instances) {
    List<Step> steps = new ArrayList<>();
    for (StateTrack<ServiceCondition> instance : instances) {
      List<StateTrack.Change<ServiceCondition>> changes = instance.changes();
      for (int i = 0; i < changes.size(); i++) {
        steps.add(new Step(changes.get(i).time(), changes.get(i).state(), 1));
        if (i > 0) {
          steps.add(new Step(changes.get(i).time(), changes.get(i - 1).state(), -1));
        }
      }
    }
    steps.sort(Comparator.comparingLong(Step::time));
    return steps;
  }

  private boolean has(ServiceCondition condition) {
    return counts.getOrDefault(condition, 0) > 0;
  }

  private void judge() {
    wasPromoted |= has(ServiceCondition.PROMOTED);
    if (has(wasPromoted ? ServiceCondition.PROMOTED : ServiceCondition.STARTED)) {
      state = State.SERVING;
    } else if (state != State.NEVER_RAN) {
      state = has(ServiceCondition.UNKNOWN) ? State.UNKNOWN : State.DOWN;
    }
  }

  boolean wasPromoted() {
    return wasPromoted;
  }

  /** Returns a time such as {@code 4 s}, or {@code 4 to 9 s} if a part of it is unknown. */
  String describe() {
    long down = millis.getOrDefault(State.DOWN, 0L);
    long unknown = millis.getOrDefault(State.UNKNOWN, 0L);
    String time =
        (unknown < NEGLIGIBLE_MS ? "" : down / 1000 + " to ")
            + (down + unknown + 999) / 1000
            + " s";
    return switch (state) {
      case NEVER_RAN -> has(ServiceCondition.UNKNOWN) ? "unknown" : "did not run";
      case SERVING -> time;
      case UNKNOWN -> time + " (still unknown)";
      case DOWN ->
          time + (has(ServiceCondition.STARTED) ? " (still not promoted)" : " (still down)");
    };
  }
}
