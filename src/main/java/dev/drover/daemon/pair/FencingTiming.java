package dev.drover.daemon.pair;

import dev.drover.daemon.execution.FencingService;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import java.time.Duration;

/** Carries out the attempts to fence a partner, at times at which it does not fence this member. */
@FunctionalInterface
interface FencingTiming {
  /**
   * Starts an attempt.
   *
   * @param planned with the delay of the rules
   * @return how long it leaves the partner to fence first
   */
  Duration start(
      FencingAssignment planned, ClusterState state, FencingService.ResultListener ended);

  /** Handles that no further attempt follows. */
  default void end() {}
}
