package dev.drover.daemon.simulation;

import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.exploration.DecisionCache;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Shares decisions among the clusters that one thread simulates, of which many begin alike. Only a
 * decision of the same rules about an equal state at the same instant is reused.
 */
final class RecentDecisions {
  /** More than a usual test makes, so that its first ones are still there for the next test. */
  private static final int CAPACITY = 1000;

  private static final ThreadLocal<Map<Scheduler, DecisionCache>> CACHES =
      ThreadLocal.withInitial(HashMap::new);

  private RecentDecisions() {}

  static ExecutableDecision decide(Scheduler scheduler, ClusterState state, Instant now) {
    Map<Scheduler, DecisionCache> caches = CACHES.get();
    if (!caches.containsKey(scheduler)) {
      // Other rules than the built-in ones rarely return, and take much memory.
      caches.keySet().removeIf(earlier -> earlier != SimulatedCluster.SCHEDULER);
    }
    return caches
        .computeIfAbsent(
            scheduler, rules -> new DecisionCache(rules::decideWithAgentCalls, CAPACITY))
        .plan(state, now);
  }
}
