package dev.drover.analysis.readiness;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Holds all that a prediction depends on, except the time.
 *
 * @param planner the rules in use; thread-safe
 * @param builtInPlanner the rules without any policy; thread-safe
 * @param fencings the finished fencings, oldest first
 */
public record LiveCluster(
    ClusterState state,
    TransitionPlanner planner,
    TransitionPlanner builtInPlanner,
    MemberVotes votes,
    List<FencingRecord> fencings) {
  /** Returns a check that throws a {@link CancellationException} once a condition holds. */
  public static Runnable endingIf(BooleanSupplier mustEnd) {
    return () -> {
      if (mustEnd.getAsBoolean()) {
        throw new CancellationException();
      }
    };
  }

  /** Returns a copy whose planners call a check before each decision. */
  public LiveCluster withCheck(Runnable check) {
    return new LiveCluster(
        state, checked(planner, check), checked(builtInPlanner, check), votes, fencings);
  }

  private static TransitionPlanner checked(TransitionPlanner planner, Runnable check) {
    return (state, now) -> {
      check.run();
      return planner.plan(state, now);
    };
  }

  public LiveCluster withConfiguration(Configuration configuration) {
    return new LiveCluster(
        new ClusterState(configuration, state.status()), planner, builtInPlanner, votes, fencings);
  }

  public Forecaster createForecaster(Instant now) {
    return new Forecaster(planner, state, now, votes.voters().size());
  }
}
