package dev.drover.raft;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/** Keeps every entry as text, and replies with the number of entries. */
public final class RecordingStateMachine implements ReplicatedStateMachine {
  /** The entry that a snapshot must follow. */
  static final String NEEDS_SNAPSHOT = "needs a snapshot";

  private final ChangeSignal changeSignal;
  private final List<String> entries = new ArrayList<>();
  private final Map<Long, String> appliedByIndex = new HashMap<>();
  private final ReentrantLock applyLock = new ReentrantLock();
  private int restoreCount;

  RecordingStateMachine(ChangeSignal changeSignal) {
    this.changeSignal = changeSignal;
  }

  @Override
  public byte[] apply(long index, byte[] entry) {
    String text = new String(entry, StandardCharsets.UTF_8);
    if (text.equals("poison")) {
      throw new IllegalStateException("poisoned");
    }
    applyLock.lock();
    try {
      synchronized (this) {
        entries.add(text);
        appliedByIndex.put(index, text);
      }
    } finally {
      applyLock.unlock();
    }
    changeSignal.signal();
    return String.valueOf(entries().size()).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public synchronized boolean needsSnapshot() {
    return entries.get(entries.size() - 1).equals(NEEDS_SNAPSHOT);
  }

  @Override
  public synchronized byte[] snapshot() {
    return String.join("\n", entries).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void restore(byte[] snapshot) {
    synchronized (this) {
      restoreCount++;
      entries.clear();
      if (snapshot.length > 0) {
        entries.addAll(List.of(new String(snapshot, StandardCharsets.UTF_8).split("\n")));
      }
    }
    changeSignal.signal();
  }

  /** Returns a lock that a test can hold to block {@link #apply}. */
  ReentrantLock applyLock() {
    return applyLock;
  }

  public synchronized List<String> entries() {
    return List.copyOf(entries);
  }

  /** Returns the applied entries by index, without those from a snapshot. */
  synchronized Map<Long, String> appliedByIndex() {
    return Map.copyOf(appliedByIndex);
  }

  synchronized int restoreCount() {
    return restoreCount;
  }
}
