package dev.drover.cli.simulation;

/**
 * Keeps the heap of a long search near the size of its live data. Java's collectors enlarge the old
 * generation instead of collecting it, and a fixed maximum would not fit every cluster. It is not
 * thread-safe.
 */
final class HeapGrowthLimiter {
  /** A heap of this multiple of its live data needs few collections. */
  private static final int ROOM = 3;

  private final Runtime runtime = Runtime.getRuntime();
  private long limit = runtime.totalMemory();

  /** Collects all garbage if the heap has grown beyond what it is known to need. */
  void check() {
    if (runtime.totalMemory() > limit) {
      System.gc();
      long size = runtime.totalMemory();
      limit = Math.max(size, ROOM * (size - runtime.freeMemory()));
    }
  }
}
