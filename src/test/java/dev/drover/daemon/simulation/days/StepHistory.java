package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The steps that have begun, with the machines that they have hit and the times of their ends. */
final class StepHistory {
  /** The operator ends a standby or maintenance so long after the end of its step. */
  private static final long COMMAND_DELAY_MILLIS = 6_100;

  private static final List<Kind> COMMANDS =
      List.of(Kind.STANDBY, Kind.MAINTENANCE, Kind.MOVE_AND_CLEAR);

  /** One step on one machine. A command lasts until the one that reverts it has succeeded. */
  static final class Entry {
    final Step step;
    final SimulatedMachine machine;
    final long beginMillis;
    private long endMillis = Long.MAX_VALUE;

    private Entry(Step step, SimulatedMachine machine, long beginMillis) {
      this.step = step;
      this.machine = machine;
      this.beginMillis = beginMillis;
    }
  }

  private final SimulatedCluster cluster;
  private final List<Entry> entries = new ArrayList<>();

  StepHistory(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  Entry add(Step step, SimulatedMachine machine) {
    Entry entry = new Entry(step, machine, cluster.time.millis());
    entries.add(entry);
    return entry;
  }

  /** Reports each step with a duration that has ended since the last call. */
  void observe(Consumer<Entry> onEnd) {
    long now = cluster.time.millis();
    for (Entry entry : entries) {
      long due = entry.beginMillis + entry.step.durationMillis();
      boolean hasEnded =
          COMMANDS.contains(entry.step.kind())
              ? now >= due + COMMAND_DELAY_MILLIS && !cluster.operator.isInsisting()
              : now >= due;
      if (hasEnded && entry.endMillis == Long.MAX_VALUE) {
        entry.endMillis = now;
        if (entry.step.durationMillis() > 0) {
          onEnd.accept(entry);
        }
      }
    }
  }

  boolean lasts(Kind kind) {
    return happened(kind, 0, entry -> true);
  }

  boolean lasts(Kind kind, SimulatedMachine machine) {
    return happened(kind, machine, 0);
  }

  /** Whether a step on a machine lasts, or has ended within some seconds. */
  boolean happened(Kind kind, SimulatedMachine machine, int seconds) {
    return happened(kind, seconds, entry -> entry.machine == machine);
  }

  boolean happened(Kind kind, int seconds, Predicate<Entry> matches) {
    long since = cluster.time.millis() - seconds * 1000L;
    for (Entry entry : entries) {
      if (entry.step.kind() == kind && entry.endMillis > since && matches.test(entry)) {
        return true;
      }
    }
    return false;
  }
}
