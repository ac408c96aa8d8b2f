package dev.drover.simulator.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;

/** Holds the tasks of a simulation by virtual time, and those of equal time in order of arrival. */
public final class SimulatedTimer {
  /** A task that has not run yet. */
  public static final class Task {
    private final Instant time;
    private final long number;
    private final Runnable action;
    private boolean isAwaited;

    private Task(Instant time, long number, Runnable action, boolean isAwaited) {
      this.time = time;
      this.number = number;
      this.action = action;
      this.isAwaited = isAwaited;
    }
  }

  private final SimulatedMachines machines;
  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(
          Comparator.<Task, Instant>comparing(task -> task.time)
              .thenComparingLong(task -> task.number));
  private long lastNumber;
  private int awaitedTasks;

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
    Task task = new Task(machines.clock().plus(delay), ++lastNumber, action, false);
    tasks.add(task);
    return task;
  }

  /** Keeps the cluster from being idle until a background task has run. */
  void await(Task task) {
    if (!task.isAwaited && tasks.contains(task)) {
      task.isAwaited = true;
      awaitedTasks++;
    }
  }

  public void cancel(Task task) {
    if (tasks.remove(task) && task.isAwaited) {
      awaitedTasks--;
    }
  }

  /** Whether only background tasks are left. */
  public boolean isIdle() {
    return awaitedTasks == 0;
  }

  /** Returns the time of the next task; empty if there is none. */
  public Optional<Instant> nextTime() {
    return Optional.ofNullable(tasks.peek()).map(task -> task.time);
  }

  /** Advances the clock to the next task, and returns the task for the caller to run. */
  public Runnable advance() {
    Task task = tasks.remove();
    awaitedTasks -= task.isAwaited ? 1 : 0;
    machines.setClock(task.time.isAfter(machines.clock()) ? task.time : machines.clock());
    return task.action;
  }
}
