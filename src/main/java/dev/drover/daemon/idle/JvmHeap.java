package dev.drover.daemon.idle;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.drover.format.DaemonThreads;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * The heap of the collector G1, which enlarges it when collections take much time. G1 reduces it
 * only after it has marked all live data, for which a quiet daemon gives it no reason.
 */
public final class JvmHeap implements Heap {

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
    // The call returns only when the collection has ended.
    DaemonThreads.start("heap-collection", System::gc);
  }
}
