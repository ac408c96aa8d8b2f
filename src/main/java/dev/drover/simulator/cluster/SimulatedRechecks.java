package dev.drover.simulator.cluster;

import dev.drover.controller.ClusterController;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClusterState;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Lets a controller decide periodically. It leaves out the decisions of a quiet cluster that are
 * known to repeat the last one, so that a day costs no more than its events.
 */
final class SimulatedRechecks {
  /** Longer than any interval at which a controller repeats something by itself. */
  private static final Duration MIN_QUIET_TIME = Duration.ofMinutes(3);

  private final SimulatedWorld world;
  private final ClusterController controller;
  private final Runnable decide;
  private SimulatedTimer.@Nullable Task next;
  private Duration interval = Duration.ZERO;

  /** The state after the last recheck; null if it has changed since then. */
  private @Nullable ClusterState quietState;

  private Instant quietSince = Instant.MIN;

  SimulatedRechecks(SimulatedWorld world, ClusterController controller, Runnable decide) {
    this.world = world;
    this.controller = controller;
    this.decide = decide;
  }

  /** Schedules the next decision, instead of one that is scheduled. */
  void schedule() {
    cancel();
    interval = world.stretch(controller.recheckInterval());
    long skipped = Duration.between(now(), findEndOfQuiet()).dividedBy(interval);
    next = world.timer().scheduleInBackground(interval.multipliedBy(skipped + 1), this::run);
  }

  void cancel() {
    if (next != null) {
      world.timer().cancel(next);
      next = null;
    }
  }

  /** Resumes the decisions at their regular times, if the state has changed. */
  void stateReplicated(ClusterState state) {
    if (quietState == null || state.equals(quietState)) {
      return;
    }
    quietState = null;
    SimulatedTimer.Task later = next;
    if (later != null) {
      long skipped = Duration.between(now(), later.time()).minusNanos(1).dividedBy(interval);
      next = world.timer().move(later, later.time().minus(interval.multipliedBy(skipped)));
    }
  }

  private void run() {
    next = null;
    if (quietState == null) {
      quietState = controller.state();
      quietSince = now();
    }
    decide.run();
    schedule();
  }

  /** The reports about a loss of the clients' network change with time alone. */
  private Instant findEndOfQuiet() {
    ClusterState state = controller.state();
    boolean isQuiet =
        state.equals(quietState)
            && !now().isBefore(quietSince.plus(MIN_QUIET_TIME))
            && controller.isSettled()
            && ClientNetworkReport.lossesIn(state.status()).isEmpty();
    return isQuiet ? world.planner().keepsPlanUntil(state, now()) : now();
  }

  private Instant now() {
    return world.machines().clock();
  }
}
