package dev.drover.simulator;

import dev.drover.simulator.cluster.StartedAction;
import java.time.Duration;
import java.util.Optional;

/** Learns of the operations and fencing of a simulation, without changing them. */
public interface ActionObserver {
  /**
   * Notes that an action starts.
   *
   * @param duration how long it takes if nothing interrupts it
   * @return what to run when half of that time has passed
   */
  Optional<Runnable> actionStarted(StartedAction action, Duration duration);
}
