package dev.drover.daemon.idle;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Objects;
import java.util.Optional;

/**
 * Controls the heap by the JVM's free ratios. After each full collection, the serial collector
 * gives the old generation that much free space, and the young one a fixed share of its size.
 */
public final class JvmHeap implements Heap {

  private static final String MIN_FREE = "MinHeapFreeRatio";
  private static final String MAX_FREE = "MaxHeapFreeRatio";
  private static final FreeRatios SMALL = new FreeRatios(10, 15);

  /** The limits of the free space, in percent. */
  private record FreeRatios(int min, int max) {}

  private final HotSpotDiagnosticMXBean options;
  private final FreeRatios initial;

  private JvmHeap(HotSpotDiagnosticMXBean options) {
    this.options = options;
    this.initial = new FreeRatios(read(MIN_FREE), read(MAX_FREE));
  }

  /** Returns the heap if the command line lets it grow, as that of the launcher does. */
  public static Optional<Heap> find() {
    try {
      return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
          .filter(jvm -> jvm.getVMOption(MIN_FREE).getOrigin() == VMOption.Origin.VM_CREATION)
          .map(JvmHeap::new)
          .filter(heap -> heap.initial.min > SMALL.min && heap.initial.max > SMALL.max)
          .map(Heap.class::cast);
    } catch (IllegalArgumentException | LinkageError otherJvm) {
      return Optional.empty();
    }
  }

  @Override
  public long size() {
    return Runtime.getRuntime().totalMemory();
  }

  @Override
  public long liveBytes() {
    long afterCollections =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .map(MemoryPoolMXBean::getCollectionUsage)
            .filter(Objects::nonNull)
            .mapToLong(MemoryUsage::getUsed)
            .sum();
    // The last full collection may be long ago. Half of the present content counts in any case.
    return Math.max(afterCollections, (size() - Runtime.getRuntime().freeMemory()) / 2);
  }

  @Override
  public void allowGrowth(boolean isAllowed) {
    FreeRatios ratios = isAllowed ? initial : SMALL;
    // The minimum must never exceed the maximum.
    write(MIN_FREE, 0);
    write(MAX_FREE, ratios.max);
    write(MIN_FREE, ratios.min);
  }

  @Override
  public void collect() {
    System.gc();
  }

  private int read(String option) {
    return Integer.parseInt(options.getVMOption(option).getValue());
  }

  private void write(String option, int percent) {
    options.setVMOption(option, Integer.toString(percent));
  }
}
