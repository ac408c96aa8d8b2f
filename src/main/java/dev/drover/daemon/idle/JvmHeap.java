package dev.drover.daemon.idle;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.drover.format.DaemonThreads;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The heap of the collector G1, which enlarges it when collections take much time. G1 reduces it
 * only after it has marked all live data, for which a quiet daemon gives it no reason.
 */
public final class JvmHeap implements Heap {

  /** Fills the young generation eight times, which is G1's number of mixed collections. */
  private static final int GARBAGE_BYTES = 128 << 20;

  private static final int GARBAGE_ARRAY_BYTES = 32 << 10;

  /** Keeps the compiler from omitting the allocations. */
  @SuppressWarnings("unused")
  private volatile byte @Nullable [] garbage;

  private JvmHeap() {}

  /** Returns the heap unless a requested collection would stop all threads. */
  public static Optional<Heap> find() {
    try {
      return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
          .filter(jvm -> isOn(jvm, "UseG1GC") && isOn(jvm, "ExplicitGCInvokesConcurrent"))
          .map(jvm -> new JvmHeap());
    } catch (IllegalArgumentException | LinkageError otherJvm) {
      return Optional.empty();
    }
  }

  private static boolean isOn(HotSpotDiagnosticMXBean jvm, String option) {
    return Boolean.parseBoolean(jvm.getVMOption(option).getValue());
  }

  @Override
  public long size() {
    return Runtime.getRuntime().totalMemory();
  }

  @Override
  public void beginCollection() {
    DaemonThreads.start("heap-collection", this::collect);
  }

  /**
   * A marking frees only regions without any live data. G1 compacts the others, a few at a time,
   * whenever the young generation is full, which takes a quiet daemon minutes. The second marking
   * returns these regions.
   */
  private void collect() {
    System.gc();
    for (int bytes = 0; bytes < GARBAGE_BYTES; bytes += GARBAGE_ARRAY_BYTES) {
      garbage = new byte[GARBAGE_ARRAY_BYTES];
    }
    garbage = null;
    System.gc();
  }
}
