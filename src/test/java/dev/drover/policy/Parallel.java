package dev.drover.policy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;

/**
 * Evaluates long streams on all processors, in a pool of their own. The common pool must stay free,
 * because other tests wait for it, for example to learn that a process has exited.
 */
public final class Parallel {
  private Parallel() {}

  public static <T> List<T> toList(Stream<T> stream) {
    ForkJoinPool pool = new ForkJoinPool();
    try {
      return CompletableFuture.supplyAsync(() -> stream.parallel().toList(), pool).join();
    } finally {
      pool.shutdown();
    }
  }
}
