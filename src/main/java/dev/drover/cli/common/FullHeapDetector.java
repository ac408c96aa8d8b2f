package dev.drover.cli.common;

import dev.drover.format.DaemonThreads;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Notices that the process does little but collect garbage. Java's serial collector can continue
 * like that for many minutes before it reports a lack of memory.
 */
final class FullHeapDetector {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final double MAX_SHARE_OF_TIME = 0.9;
  private static final double MAX_SHARE_OF_HEAP = 0.9;

  /** One long collection proves nothing, because it may free much. */
  private static final int MAX_FULL_INTERVALS = 5;

  /** Kept free for the error message, which could not be written with a full heap. */
  private static final int RESERVE_BYTES = 4 << 20;

  private int fullIntervals;

  /** Starts a thread that runs a task when the heap stays full. */
  static void start(Runnable whenFull) {
    GarbageCollectorMXBean[] collectors =
        ManagementFactory.getGarbageCollectorMXBeans().toArray(GarbageCollectorMXBean[]::new);
    DaemonThreads.start(
        "full-heap",
        () -> {
          try {
            new FullHeapDetector().awaitFullHeap(collectors);
            whenFull.run();
          } catch (InterruptedException exiting) {
            Thread.currentThread().interrupt();
          } catch (OutOfMemoryError exhausted) {
            // The command's own thread gets the same error, and reports it.
          }
        });
  }

  /** The loop creates no objects, because each could cost a further collection. */
  private void awaitFullHeap(GarbageCollectorMXBean[] collectors) throws InterruptedException {
    byte[] reserve = new byte[RESERVE_BYTES];
    Runtime runtime = Runtime.getRuntime();
    while (true) {
      long startNanos = System.nanoTime();
      long collectedBefore = collectionMillis(collectors);
      Thread.sleep(INTERVAL.toMillis());
      double collecting = collectionMillis(collectors) - collectedBefore;
      long elapsed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      double used = runtime.totalMemory() - runtime.freeMemory();
      if (staysFull(collecting / elapsed, used / runtime.maxMemory())) {
        Reference.reachabilityFence(reserve);
        return;
      }
    }
  }

  private static long collectionMillis(GarbageCollectorMXBean[] collectors) {
    long millis = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      millis += collector.getCollectionTime();
    }
    return millis;
  }

  /** Records the share of an interval that collections took, and that of the heap in use. */
  boolean staysFull(double shareOfTime, double shareOfHeap) {
    boolean isFull = shareOfTime > MAX_SHARE_OF_TIME && shareOfHeap > MAX_SHARE_OF_HEAP;
    fullIntervals = isFull ? fullIntervals + 1 : 0;
    return fullIntervals >= MAX_FULL_INTERVALS;
  }
}
