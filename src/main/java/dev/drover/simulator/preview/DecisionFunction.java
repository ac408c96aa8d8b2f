package dev.drover.simulator.preview;

import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import java.time.Instant;

/**
 * Decides what to do about a cluster state at a given time. Implementations are pure functions of
 * their arguments.
 */
@FunctionalInterface
public interface DecisionFunction {
  Decision decide(ClusterState state, Instant now);
}
