package dev.drover.virtual;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The threads of one process, which can be paused and killed together. */
public final class VirtualProcess {
  final String machine;
  private final VirtualTime time;
  private final Map<String, List<VirtualThread>> threads = new LinkedHashMap<>();
  private final Set<VirtualThread> blockedThreads = new HashSet<>();

  /** The thread whose task runs now; null if it belongs to another process. */
  @Nullable VirtualThread runningThread;

  private boolean isAlive = true;
  private boolean isPaused;
  private Set<String> pausedThreads = Set.of();

  /** The time that the monotonic clock leaves out, including the rest of its present stop. */
  private long skippedNanos;

  private long clockContinuesAt;

  public VirtualProcess(VirtualTime time, String machine) {
    this.machine = machine;
    this.time = time;
  }

  public VirtualThread newThread(String name) {
    VirtualThread thread = new VirtualThread(time, this, name);
    threads.computeIfAbsent(name, first -> new ArrayList<>()).add(thread);
    return thread;
  }

  public boolean isAlive() {
    return isAlive;
  }

  /** Whether all threads stand still. */
  public boolean isPaused() {
    return isPaused;
  }

  /** Whether the process is alive, and no thread stands still. */
  public boolean isResponsive() {
    return isAlive && !isPaused && pausedThreads.isEmpty();
  }

  /** Whether a thread with this name waits for a disk or the like. */
  public boolean isBlocked(String thread) {
    return !blockedThreads.isEmpty()
        && threads.getOrDefault(thread, List.of()).stream().anyMatch(blockedThreads::contains);
  }

  boolean isBlocked(VirtualThread thread) {
    return blockedThreads.contains(thread);
  }

  /** Lets the running thread of this process start no further task while a condition holds. */
  public void blockRunningThread(BooleanSupplier condition) {
    if (runningThread != null && blockedThreads.add(runningThread)) {
      unblockUnless(condition, runningThread);
    }
  }

  private void unblockUnless(BooleanSupplier condition, VirtualThread thread) {
    if (isAlive && condition.getAsBoolean()) {
      time.after(Duration.ofMillis(100), () -> unblockUnless(condition, thread));
    } else {
      blockedThreads.remove(thread);
      thread.wakeUp();
    }
  }

  boolean isPaused(String thread) {
    return isPaused || pausedThreads.contains(thread);
  }

  /** Discards all tasks. Nothing is closed. */
  public void kill() {
    isAlive = false;
  }

  /** Stops the monotonic clock and its timers for some time, as some hypervisors do. */
  public void stopClock(Duration duration) {
    skippedNanos += duration.toNanos();
    clockContinuesAt = time.nanos() + duration.toNanos();
  }

  /** Returns the time of the monotonic clock. */
  public long monotonicNanos() {
    return Math.max(time.nanos(), clockContinuesAt) - skippedNanos;
  }

  /** Runs a task when the monotonic clock reaches a time. */
  void at(long dueNanos, Runnable task) {
    time.afterNanos(
        dueNanos + skippedNanos - time.nanos(),
        () -> {
          if (monotonicNanos() < dueNanos) {
            at(dueNanos, task);
          } else {
            task.run();
          }
        });
  }

  public void pause() {
    isPaused = true;
  }

  public void pauseThread(String name) {
    pauseThreads(name);
  }

  public void pauseThreads(String... names) {
    pausedThreads = Set.of(names);
  }

  /** Lets the threads continue, in a random order. */
  public void resume() {
    isPaused = false;
    pausedThreads = Set.of();
    threads.values().forEach(named -> named.forEach(VirtualThread::wakeUp));
  }
}
