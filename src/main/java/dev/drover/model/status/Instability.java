package dev.drover.model.status;

import dev.drover.model.fact.MoveCause;
import dev.drover.model.status.ClusterMemory.Location;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * A resource that keeps moving or failing.
 *
 * @param text what it does and why, as a sentence without a full stop
 */
public record Instability(String resource, String text) {
  private static final int MIN_COUNT = 6;
  private static final int MINUTES = 15;
  private static final String ADVICE = "; set `migration-threshold` to move it sooner";

  /** Finds them by their recent moves and failures. Operators and lost nodes do not count. */
  public static List<Instability> findAll(ReportedClusterStatus status, Instant now) {
    long since = now.minus(Duration.ofMinutes(MINUTES)).toEpochMilli();
    LongPredicate isRecent = time -> status.memory().clockLag().toPresentClock(time) > since;
    List<Instability> all = new ArrayList<>();
    for (Map.Entry<String, Location> each : status.memory().locations().entrySet()) {
      List<String> reasons =
          each.getValue().moves().stream()
              .filter(move -> isRecent.test(move.time()))
              .filter(
                  move -> move.cause() == MoveCause.PLACEMENT || move.cause() == MoveCause.FAILURE)
              .map(move -> move.reason() == null ? "" : ", " + move.reason())
              .toList();
      add(all, each.getKey(), "moving", reasons.size(), String.join("", new TreeSet<>(reasons)));
    }
    Map<String, Long> failures = new TreeMap<>();
    for (NodeState node : status.nodes()) {
      for (FailureTimes times : FailureTimes.read(node.attributes())) {
        long count = times.seconds().stream().filter(time -> isRecent.test(time * 1000)).count();
        failures.merge(times.resource(), count, Math::max);
      }
    }
    failures.forEach((resource, count) -> add(all, resource, "failing", count, ADVICE));
    return all;
  }

  private static void add(
      List<Instability> all, String resource, String verb, long count, String why) {
    if (count >= MIN_COUNT) {
      String text = "%s keeps %s: at least %d times in %d minutes%s";
      all.add(new Instability(resource, text.formatted(resource, verb, count, MINUTES, why)));
    }
  }
}
