package dev.drover.simulator;

import dev.drover.simulator.cluster.SimulatedTimer;
import dev.drover.simulator.cluster.SimulatedWorld;
import dev.drover.simulator.cluster.StartedAction;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Holds events until an action starts, and applies them when half of its time has passed. */
final class PendingInterruptions {
  private static final class Interruption {
    final ScenarioEvent.During event;
    final Predicate<StartedAction> matches;
    final Runnable events;
    int matchCount;

    Interruption(ScenarioEvent.During event, Predicate<StartedAction> matches, Runnable events) {
      this.event = event;
      this.matches = matches;
      this.events = events;
    }
  }

  private final SimulatedWorld world;
  private final List<Interruption> pending = new ArrayList<>();

  private final List<SimulatedTimer.Task> scheduled = new ArrayList<>();
  private ActionObserver observer = (action, duration) -> Optional.empty();

  PendingInterruptions(SimulatedWorld world) {
    this.world = world;
    world.log().onActionStart(this::actionStarted);
  }

  /** Applies events during the occurrence of a matching action that the scenario names. */
  void add(ScenarioEvent.During event, Predicate<StartedAction> matches, Runnable events) {
    pending.add(new Interruption(event, matches, events));
  }

  /** Sets what learns of each action that starts from now on, and may interrupt it. */
  void setObserver(ActionObserver newObserver) {
    observer = newObserver;
  }

  private void actionStarted(StartedAction action, Duration duration) {
    // Such an event must not prolong the step if its action is cancelled.
    observer
        .actionStarted(action, duration)
        .map(events -> world.timer().scheduleInBackground(duration.dividedBy(2), events))
        .ifPresent(scheduled::add);
    for (Interruption interruption : List.copyOf(pending)) {
      if (interruption.matches.test(action)
          && ++interruption.matchCount == interruption.event.occurrence()) {
        pending.remove(interruption);
        world.timer().schedule(duration.dividedBy(2), interruption.events);
      }
    }
  }

  /** Ends a step. An event that has not happened is an error, unless it is optional. */
  void endStep() {
    pending.removeIf(interruption -> interruption.event.isOptional());
    for (Interruption missed : pending) {
      String error = "the events during `%s` did not happen, because that action did not start";
      world.log().addError(error.formatted(missed.event.action().description()));
    }
    pending.clear();
    scheduled.forEach(world.timer()::cancel);
    scheduled.clear();
  }
}
