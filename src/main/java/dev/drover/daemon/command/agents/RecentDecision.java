package dev.drover.daemon.command.agents;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last decision that was made for an answer, because agents may ask often. Thread-safe.
 */
final class RecentDecision {
  /** A decision about an older state is used for this long. */
  static final Duration MAX_AGE = Duration.ofSeconds(1);

  /** The same state may lead to another decision later, because failures expire. */
  static final Duration MAX_AGE_OF_SAME_STATE = Duration.ofSeconds(30);

  private record Made(
      ClusterState state, TransitionPlanner planner, Decision decision, Instant at) {}

  private final InstantSource clock;
  private final InstantSource monotonicClock;
  private @Nullable Made last;

  RecentDecision(InstantSource clock, InstantSource monotonicClock) {
    this.clock = clock;
    this.monotonicClock = monotonicClock;
  }

  /** Returns the last decision if it is recent enough, or else makes one. */
  synchronized Decision decide(ClusterState state, TransitionPlanner planner) {
    Made made = last;
    return made != null && isYounger(made, MAX_AGE) ? made.decision : decideAbout(state, planner);
  }

  /** Returns a decision about exactly this state. */
  synchronized Decision decideAbout(ClusterState state, TransitionPlanner planner) {
    Made made = last;
    if (made != null
        && made.state == state
        && made.planner == planner
        && isYounger(made, MAX_AGE_OF_SAME_STATE)) {
      return made.decision;
    }
    Decision decision = planner.plan(RunningOperationView.of(state), clock.instant()).decision();
    last = new Made(state, planner, decision, monotonicClock.instant());
    return decision;
  }

  private boolean isYounger(Made made, Duration age) {
    return Duration.between(made.at, monotonicClock.instant()).compareTo(age) < 0;
  }
}
