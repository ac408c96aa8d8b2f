package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Holds the steps that have begun and whose effect has not ended, with what ends each. */
final class OngoingFaults {
  /**
   * The faults with which a machine runs, but cannot be relied on. The others must do without it.
   */
  static final Set<Kind> IMPAIRMENTS =
      EnumSet.of(
          Kind.FILL_DISK,
          Kind.HANG_DISK,
          Kind.READ_ONLY_DISK,
          Kind.CRASH_LOOP,
          Kind.BLOCK_REPLICATION,
          Kind.LOSE_PACKETS);

  /** One step at one node. Two equal steps are two faults. */
  private static final class Fault {
    private final Kind kind;
    private final String node;
    private final Runnable undo;

    Fault(Kind kind, String node, Runnable undo) {
      this.kind = kind;
      this.node = node;
      this.undo = undo;
    }
  }

  private final VirtualTime time;
  private final List<Fault> faults = new ArrayList<>();
  private long maintenanceEndMillis = Integer.MIN_VALUE;

  OngoingFaults(VirtualTime time) {
    this.time = time;
  }

  /** Adds a fault, and returns what ends it unless it has ended. */
  Runnable add(Kind kind, String node, Runnable undo) {
    Fault fault = new Fault(kind, node, undo);
    faults.add(fault);
    return () -> end(fault);
  }

  private void end(Fault fault) {
    if (faults.remove(fault)) {
      if (fault.kind == Kind.MAINTENANCE) {
        maintenanceEndMillis = time.millis();
      }
      fault.undo.run();
    }
  }

  void endAll(Predicate<Kind> kinds) {
    faults.stream().filter(fault -> kinds.test(fault.kind)).toList().forEach(this::end);
  }

  int count() {
    return faults.size();
  }

  boolean has(Kind... kinds) {
    List<Kind> wanted = List.of(kinds);
    return faults.stream().anyMatch(fault -> wanted.contains(fault.kind));
  }

  boolean isImpaired(String node) {
    return faults.stream()
        .anyMatch(fault -> fault.node.equals(node) && IMPAIRMENTS.contains(fault.kind));
  }

  boolean wasInMaintenanceWithin(Duration duration) {
    return has(Kind.MAINTENANCE) || time.millis() - maintenanceEndMillis < duration.toMillis();
  }
}
