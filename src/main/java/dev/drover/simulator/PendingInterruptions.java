package dev.drover.simulator;

import dev.drover.simulator.cluster.SimulatedTimer;
import dev.drover.simulator.cluster.SimulatedWorld;
import dev.drover.simulator.cluster.StartedAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Holds events until an action starts, and applies them when half of its time has passed. */
final class PendingInterruptions {
  private record Interruption(String action, Predicate<StartedAction> matches, Runnable events) {}

  private final SimulatedWorld world;
  private final List<Interruption> pending = new ArrayList<>();

  private final List<SimulatedTimer.Task> scheduled = new ArrayList<>();
  private Function<StartedAction, Optional<Runnable>> forEachAction = action -> Optional.empty();

  PendingInterruptions(SimulatedWorld world) {
    this.world = world;
    world.log().onActionStart(this::actionStarted);
  }

  /**
   * Applies events during the next action that matches.
   *
   * @param action describes the action in an error
   */
  void add(String action, Predicate<StartedAction> matches, Runnable events) {
    pending.add(new Interruption(action, matches, events));
  }

  /** Sets what chooses events for each action that starts from now on. */
  void forEachAction(Function<StartedAction, Optional<Runnable>> events) {
    forEachAction = events;
  }

  private void actionStarted(StartedAction action, Duration duration) {
    // Such an event must not prolong the step if its action is cancelled.
    forEachAction
        .apply(action)
        .ifPresent(
            events ->
                scheduled.add(world.timer().scheduleInBackground(duration.dividedBy(2), events)));
    for (Interruption interruption : List.copyOf(pending)) {
      if (interruption.matches.test(action)) {
        pending.remove(interruption);
        world.timer().schedule(duration.dividedBy(2), interruption.events);
      }
    }
  }

  /** Ends a step. An event that has not happened is an error, or the step would test nothing. */
  void endStep() {
    pending.forEach(
        interruption ->
            world
                .log()
                .addError(
                    "the events during `%s` did not happen, because that action did not start"
                        .formatted(interruption.action)));
    pending.clear();
    scheduled.forEach(world.timer()::cancel);
    scheduled.clear();
  }
}
