package dev.drover.simulator.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Holds the tasks of a simulation by virtual time, and those of equal time in order of arrival. */
public final class SimulatedTimer {
  /** A task that has not run yet. */
  public record Task(Instant time, long number, Runnable action) {}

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

  /** Gives a background task another time, and keeps its rank among simultaneous tasks. */
  Task move(Task task, Instant time) {
    Task moved = new Task(time, task.number, task.action);
    tasks.remove(task);
    tasks.add(moved);
    return moved;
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

  /** Returns the tasks whose time has come, in their order. */
  SortedSet<Task> due() {
    return Collections.unmodifiableSortedSet(
        tasks.headSet(new Task(machines.clock(), Long.MAX_VALUE, () -> {})));
  }

  /** Runs the tasks that are due, without those that they cancel or add. */
  void runDue() {
    for (Task task : List.copyOf(due())) {
      if (tasks.contains(task)) {
        cancel(task);
        task.action.run();
      }
    }
  }

  /** Advances the clock to the next task, and returns the task for the caller to run. */
  public Runnable advance() {
    Task task = tasks.first();
    cancel(task);
    machines.setClock(task.time.isAfter(machines.clock()) ? task.time : machines.clock());
    return task.action;
  }
}
