package dev.drover.simulator.cluster;

import java.util.TreeSet;
import java.util.SortedSet;
import java.util.List;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Holds the tasks of a simulation by virtual time, and those of equal time in order of arrival. */
public final class SimulatedTimer {
  /** A task that has not run yet. */
  public record Task(Instant time, long number, Runnable action) {}

  /** Fewer simultaneous tasks run one by one, which shows the decision that each of them causes. */
  private static final int MIN_BURST = 16;

  private final SimulatedMachines machines;
  private final SortedSet<Task> tasks =
      new TreeSet<>(Comparator.comparing(Task::time).thenComparingLong(Task::number));
  private final Set<Task> awaited = new HashSet<>();
  private long lastNumber;

  public SimulatedTimer(SimulatedMachines machines) {
    this.machines = machines;
  }

  /** Schedules a task. The cluster is not idle until it has run. */
  public Task schedule(Duration delay, Runnable action) {
    Task task = scheduleInBackground(delay, action);
    await(task);
    return task;
  }

  /** Schedules a task that runs only if the simulation reaches its time for another reason. */
  public Task scheduleInBackground(Duration delay, Runnable action) {
    Task task = new Task(machines.clock().plus(delay), ++lastNumber, action);
    tasks.add(task);
    return task;
  }

  /** Keeps the cluster from being idle until a background task has run. */
  void await(Task task) {
    if (tasks.contains(task)) {
      awaited.add(task);
    }
  }

  public void cancel(Task task) {
    tasks.remove(task);
    awaited.remove(task);
  }

  /** Whether only background tasks are left. */
  public boolean isIdle() {
    return awaited.isEmpty();
  }

  /** Returns the time of the next task; empty if there is none. */
  public Optional<Instant> nextTime() {
    return tasks.isEmpty() ? Optional.empty() : Optional.of(tasks.first().time);
  }

  /**
   * Advances the clock to the next task, and returns it for the caller to run. If it is part of a
   * burst, the result runs all of that: a live leader, too, decides once about all waiting events.
   */
  public Runnable advance() {
    Task first = takeNext();
    List<Task> simultaneous = tasks.headSet(new Task(first.time, Long.MAX_VALUE, first.action)).stream().toList();
    if (simultaneous.size() + 1 < MIN_BURST) {
      return first.action;
    }
    return () -> {
      first.action.run();
      for (Task task : simultaneous) {
        // An earlier task may have cancelled it.
        if (tasks.contains(task)) {
          cancel(task);
          task.action.run();
        }
      }
    };
  }

  private Task takeNext() {
    Task task = tasks.first();
    cancel(task);
    machines.setClock(task.time.isAfter(machines.clock()) ? task.time : machines.clock());
    return task;
  }
}
