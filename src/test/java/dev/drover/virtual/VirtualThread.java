package dev.drover.virtual;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * A thread in virtual time. It needs a short random time to wake up, so that seeds differ in how
 * threads interleave. An exception of a task ends the run.
 */
public final class VirtualThread extends AbstractExecutorService
    implements ScheduledExecutorService {
  private static final long MAX_WAKE_UP_NANOS = 300_000;

  private final VirtualTime time;
  private final VirtualProcess process;
  private final String name;
  private final RandomStream wakeUps;
  private final Deque<Runnable> readyTasks = new ArrayDeque<>();
  private boolean isAwake;
  private boolean isShutDown;

  VirtualThread(VirtualTime time, VirtualProcess process, String name) {
    this.time = time;
    this.process = process;
    this.name = name;
    this.wakeUps = time.random("thread", process.machine, name);
  }

  @Override
  public void execute(Runnable task) {
    if (!isShutDown && process.isAlive()) {
      readyTasks.add(task);
      wakeUp();
    }
  }

  /** Runs a task at once, unless this thread has other tasks or stands still. */
  public void executeNow(Runnable task) {
    if (readyTasks.isEmpty() && mayRun() && !isShutDown) {
      runTask(task);
    } else {
      execute(task);
    }
  }

  /** Runs a task after a delay. */
  public void after(Duration delay, Runnable task) {
    time.after(delay, () -> executeNow(task));
  }

  private boolean mayRun() {
    return process.isAlive() && !process.isPaused(name) && !process.isBlocked(this);
  }

  private void runTask(Runnable task) {
    VirtualThread caller = process.runningThread;
    process.runningThread = this;
    task.run();
    process.runningThread = caller;
  }

  void wakeUp() {
    if (!isAwake && !readyTasks.isEmpty()) {
      isAwake = true;
      time.afterNanos(wakeUps.nextLong(MAX_WAKE_UP_NANOS), this::runNext);
    }
  }

  private void runNext() {
    isAwake = false;
    if (mayRun() && !readyTasks.isEmpty()) {
      runTask(readyTasks.remove());
      wakeUp();
    }
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    DelayedTask delayed = new DelayedTask(task, -1);
    delayed.start(unit.toNanos(delay));
    return delayed;
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long delay, TimeUnit unit) {
    DelayedTask delayed = new DelayedTask(task, unit.toNanos(delay));
    delayed.start(unit.toNanos(first));
    return delayed;
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    throw new UnsupportedOperationException("no daemon waits for a delayed result");
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long first, long period, TimeUnit unit) {
    throw new UnsupportedOperationException("no daemon catches up on missed runs");
  }

  @Override
  public void shutdown() {
    isShutDown = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    isShutDown = true;
    readyTasks.clear();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return isShutDown;
  }

  @Override
  public boolean isTerminated() {
    return isShutDown && readyTasks.isEmpty();
  }

  /** Runs the tasks that are ready, because the caller cannot wait in virtual time. */
  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    while (!readyTasks.isEmpty()) {
      readyTasks.remove().run();
    }
    return isShutDown;
  }

  private final class DelayedTask extends CompletableFuture<Void> implements ScheduledFuture<Void> {
    private final Runnable task;

    /** Negative if the task runs once. */
    private final long intervalNanos;

    private long dueNanos;

    private DelayedTask(Runnable task, long intervalNanos) {
      this.task = task;
      this.intervalNanos = intervalNanos;
    }

    private void start(long delayNanos) {
      dueNanos = process.monotonicNanos() + delayNanos;
      process.at(dueNanos, () -> executeNow(this::run));
    }

    private void run() {
      if (!isCancelled()) {
        task.run();
        if (intervalNanos >= 0) {
          start(intervalNanos);
        }
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - process.monotonicNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
