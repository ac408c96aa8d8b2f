package dev.drover.model.status;

import dev.drover.model.fact.ConditionHolds;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The history of a condition that rules have concluded.
 *
 * @param starts the latest times at which it became true, in milliseconds, the last one first
 */
public record TrackedCondition(String name, String subject, boolean isTrue, List<Long> starts) {
  /** The number of conditions that are kept. */
  public static final int MAX_COUNT = 1000;

  private static final int MAX_STARTS = 10;

  public ConditionHolds toFact() {
    return new ConditionHolds(name, subject);
  }

  /** Returns the histories after a decision. If there are too many, old false ones are dropped. */
  public static List<TrackedCondition> update(
      Collection<TrackedCondition> known, Set<ConditionHolds> holding, long now) {
    Map<ConditionHolds, TrackedCondition> all = new HashMap<>();
    holding.forEach(fact ->
        all.put(fact, new TrackedCondition(fact.name(), fact.subject(), true, List.of(now))));
    known.forEach(old -> all.put(old.toFact(), old.update(holding.contains(old.toFact()), now)));
    return all.values().stream()
        .sorted(
            Comparator.comparing(TrackedCondition::isSignerConflict)
                .thenComparing(TrackedCondition::isTrue)
                .thenComparing(each -> each.starts.get(0))
                .thenComparing(TrackedCondition::key)
                .reversed())
        .limit(MAX_COUNT)
        .toList();
  }

  private TrackedCondition update(boolean holds, long now) {
    if (isSignerConflict()) {
      return this;
    }
    Stream<Long> start = holds && !isTrue ? Stream.of(now) : Stream.empty();
    return new TrackedCondition(
        name, subject, holds, Stream.concat(start, starts.stream()).limit(MAX_STARTS).toList());
  }

  /** Whether this stands for a {@link SignerConflict}, which no decision ends. */
  boolean isSignerConflict() {
    return isTrue && SignerConflict.Kind.ofCondition(name).isPresent();
  }

  String key() {
    return name + "\n" + subject;
  }
}
