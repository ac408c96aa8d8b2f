package dev.drover.virtual;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The threads of one process, which can be paused and killed together. */
public final class VirtualProcess {
  private final VirtualTime time;
  private final Map<String, List<VirtualThread>> threads = new LinkedHashMap<>();
  private boolean isAlive = true;
  private boolean isPaused;
  private @Nullable String pausedThread;

  public VirtualProcess(VirtualTime time) {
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
    return isAlive && !isPaused && pausedThread == null;
  }

  boolean isPaused(String thread) {
    return isPaused || thread.equals(pausedThread);
  }

  /** Discards all tasks. Nothing is closed. */
  public void kill() {
    isAlive = false;
  }

  public void pause() {
    isPaused = true;
  }

  public void pauseThread(String name) {
    pausedThread = name;
  }

  /** Lets the threads continue, in a random order. */
  public void resume() {
    isPaused = false;
    pausedThread = null;
    threads.values().forEach(named -> named.forEach(VirtualThread::wakeUp));
  }
}
