package dev.drover.controller;

import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.LeaderToken;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Plans a transition from the cluster state and the time, without side effects. */
@FunctionalInterface
public interface TransitionPlanner {
  ExecutableDecision plan(ClusterState state, Instant now);

  /** Returns a time until which the plan of a state certainly stays as it is now. */
  default Instant keepsPlanUntil(ClusterState state, Instant now) {
    return now;
  }

  /**
   * Notes that the last decision of this planner is carried out, so that it can be recorded.
   *
   * @param token the token of its transition; null if it has none
   */
  default void adoptLastDecision(@Nullable LeaderToken token) {}
}
