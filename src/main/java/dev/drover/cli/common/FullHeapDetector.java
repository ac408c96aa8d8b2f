package dev.drover.cli.common;

import dev.drover.format.DaemonThreads;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;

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

  private int fullIntervals;

  /** Starts a thread that runs a task when the heap stays full. */
  static void start(Runnable whenFull) {
    List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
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

  private void awaitFullHeap(List<GarbageCollectorMXBean> collectors) throws InterruptedException {
    Runtime runtime = Runtime.getRuntime();
    while (true) {
      long startNanos = System.nanoTime();
      long collectedBefore = collectionMillis(collectors);
      Thread.sleep(INTERVAL.toMillis());
      double collecting = collectionMillis(collectors) - collectedBefore;
      long elapsed = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
      double used = runtime.totalMemory() - runtime.freeMemory();
      if (staysFull(collecting / elapsed, used / runtime.maxMemory())) {
        return;
      }
    }
  }

  private static long collectionMillis(List<GarbageCollectorMXBean> collectors) {
    return collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum();
  }

  /** Records the share of an interval that collections took, and that of the heap in use. */
  boolean staysFull(double shareOfTime, double shareOfHeap) {
    boolean isFull = shareOfTime > MAX_SHARE_OF_TIME && shareOfHeap > MAX_SHARE_OF_HEAP;
    fullIntervals = isFull ? fullIntervals + 1 : 0;
    return fullIntervals >= MAX_FULL_INTERVALS;
  }
}
