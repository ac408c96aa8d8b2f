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
 * @param check ends a forecast by throwing
 */
public record LiveCluster(
    ClusterState state,
    TransitionPlanner planner,
    TransitionPlanner builtInPlanner,
    MemberVotes votes,
    List<FencingRecord> fencings,
    Runnable check) {
  /** Returns a check that throws a {@link CancellationException} once a condition holds. */
  public static Runnable endingIf(BooleanSupplier mustEnd) {
    return () -> {
      if (mustEnd.getAsBoolean()) {
        throw new CancellationException();
      }
    };
  }

  /** Returns a copy that calls a check before each decision, and before each simulated action. */
  public LiveCluster withCheck(Runnable added) {
    Runnable both =
        () -> {
          check.run();
          added.run();
        };
    return new LiveCluster(
        state, checked(planner, added), checked(builtInPlanner, added), votes, fencings, both);
  }

  private static TransitionPlanner checked(TransitionPlanner planner, Runnable check) {
    return (state, now) -> {
      check.run();
      return planner.plan(state, now);
    };
  }

  public LiveCluster withConfiguration(Configuration configuration) {
    return new LiveCluster(
        new ClusterState(configuration, state.status()),
        planner,
        builtInPlanner,
        votes,
        fencings,
        check);
  }

  public Forecaster createForecaster(Instant now) {
    return new Forecaster(planner, state, now, votes.voters().size(), check);
  }
}
