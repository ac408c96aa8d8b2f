package dev.drover.daemon.simulation.days;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the latest decisions of one thread. Many days begin alike, and a decision depends only
 * on the rules, the state and the time.
 */
final class DecisionCache {
  private static final int MAX_SIZE = 300;
  private static final ThreadLocal<DecisionCache> CACHES =
      ThreadLocal.withInitial(DecisionCache::new);

  /** The time is in nanoseconds, so that different states seldom have the same key. */
  private record Key(Scheduler scheduler, Instant now) {}

  private record Entry(ClusterState state, ExecutableDecision decision) {}

  private final Map<Key, Entry> entries = new LinkedHashMap<>(MAX_SIZE, 0.75f, true);

  private DecisionCache() {}

  static TransitionPlanner plannerOf(Scheduler scheduler) {
    return (state, now) -> CACHES.get().decide(scheduler, state, now);
  }

  private ExecutableDecision decide(Scheduler scheduler, ClusterState state, Instant now) {
    Key key = new Key(scheduler, now);
    Entry entry = entries.get(key);
    if (entry == null || !entry.state.equals(state)) {
      entry = new Entry(state, scheduler.decideWithAgentCalls(state, now));
      entries.put(key, entry);
    }
    if (entries.size() > MAX_SIZE) {
      entries.remove(entries.keySet().iterator().next());
    }
    return entry.decision;
  }
}
