package dev.drover.scheduler.actions;

import dev.drover.scheduler.ordering.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the free capacity of one node through the stops and arrivals of a transition. */
final class CapacityAccount {
  private record Release(Step stop, Map<String, Integer> amounts) {}

  /** What is free once the awaited stops have ended. */
  private final Map<String, Long> free = new HashMap<>();

  /** What would be free if the other stops were awaited, too. */
  private final Map<String, Long> attainable = new HashMap<>();

  private final List<Step> awaitedStops = new ArrayList<>();
  private final Deque<Release> otherStops = new ArrayDeque<>();

  CapacityAccount(Map<String, Integer> capacity) {
    add(free, capacity, 1);
    add(attainable, capacity, 1);
  }

  /** Deducts what a resource uses already. */
  void use(Map<String, Integer> amounts) {
    add(free, amounts, -1);
    add(attainable, amounts, -1);
  }

  /** Notes a stop that later arrivals can wait for. */
  void addStop(Step stop, Map<String, Integer> amounts) {
    otherStops.add(new Release(stop, amounts));
    add(attainable, amounts, 1);
  }

  /** Returns whether the stops noted so far free enough for a further resource. */
  boolean canAdmit(Map<String, Integer> amounts) {
    return covers(attainable, amounts);
  }

  /**
   * Deducts what an arriving resource uses.
   *
   * @return the stops that free enough for it and all earlier arrivals, or else all stops
   */
  List<Step> admit(Map<String, Integer> amounts) {
    while (!covers(free, amounts) && !otherStops.isEmpty()) {
      Release release = otherStops.remove();
      add(free, release.amounts(), 1);
      awaitedStops.add(release.stop());
    }
    use(amounts);
    return amounts.isEmpty() ? List.of() : List.copyOf(awaitedStops);
  }

  private static boolean covers(Map<String, Long> balance, Map<String, Integer> amounts) {
    return amounts.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .allMatch(each -> each.getValue() <= balance.getOrDefault(each.getKey(), 0L));
  }

  private static void add(Map<String, Long> balance, Map<String, Integer> amounts, long sign) {
    amounts.forEach((name, amount) -> balance.merge(name, sign * amount, Long::sum));
  }
}
