package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers recent decisions, because each sequence repeats those of its beginning. It is not
 * thread-safe.
 */
public final class DecisionCache implements TransitionPlanner {
  /** The limit for the sum of resources times nodes over all remembered decisions. */
  private static final int MAX_PLACES = 20_000;

  private static final int MIN_DECISIONS = 20;

  private record Question(ClusterState state, Instant now) {
    /** Leaves out the configuration, which is large and rarely differs. */
    @Override
    public int hashCode() {
      return 31 * state.status().hashCode() + now.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Question question
          && now.equals(question.now)
          && state.equals(question.state);
    }
  }

  private final TransitionPlanner planner;
  private final long capacity;
  private final Map<Question, ExecutableDecision> decisions = new LinkedHashMap<>(16, 0.75f, true);

  public DecisionCache(TransitionPlanner planner, Configuration configuration) {
    this(
        planner,
        Math.max(
            MIN_DECISIONS,
            MAX_PLACES
                / Math.max(
                    1, configuration.allResources().count() * configuration.nodes().size())));
  }

  /** Creates a cache for the given number of decisions. */
  public DecisionCache(TransitionPlanner planner, long capacity) {
    this.planner = planner;
    this.capacity = capacity;
  }

  @Override
  public ExecutableDecision plan(ClusterState state, Instant now) {
    ExecutableDecision decision =
        decisions.computeIfAbsent(new Question(state, now), unseen -> planner.plan(state, now));
    if (decisions.size() > capacity) {
      Iterator<Question> leastRecent = decisions.keySet().iterator();
      leastRecent.next();
      leastRecent.remove();
    }
    return decision;
  }
}
