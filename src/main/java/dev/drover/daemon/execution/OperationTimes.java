package dev.drover.daemon.execution;

import dev.drover.model.task.Task;
import dev.drover.protocol.OperationReport;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds times to the results of a node, because a leader may learn of them much later. Only
 * timelines read them. On the event loop only.
 */
final class OperationTimes {
  /** A monitor that begins so soon after the exit of a process was run because of it. */
  private static final long EARLY_RUN_MS = 1000;

  private final InstantSource clock;

  /** When the current operation of each resource began. */
  private final Map<String, Long> beginnings = new HashMap<>();

  /** When a process of each resource has last exited. */
  private final Map<String, Long> exits = new HashMap<>();

  private long monitorDurationMs;

  OperationTimes(InstantSource clock) {
    this.clock = clock;
  }

  /** Notes an assigned operation, which begins now unless another one is running. */
  void operationQueued(String resource) {
    beginnings.putIfAbsent(resource, clock.millis());
  }

  /** Notes that the result of an operation has its times. The next operation begins now. */
  void operationReported(String resource, boolean hasNext) {
    if (hasNext) {
      beginnings.put(resource, clock.millis());
    } else {
      beginnings.remove(resource);
    }
  }

  void processExited(String resource) {
    exits.put(resource, clock.millis());
  }

  /** Notes how long the monitor ran whose result comes next. */
  void monitorEnded(Duration duration) {
    monitorDurationMs = duration.toMillis();
  }

  OperationReport addTo(OperationReport report) {
    long now = clock.millis();
    return report.withTimes(new OperationReport.Times(findBeginning(report, now), now));
  }

  private @Nullable Long findBeginning(OperationReport report, long now) {
    HistoryEntry entry = report.assignment().operation().entry();
    if (entry.task() != Task.MONITOR) {
      return beginnings.get(entry.resource());
    }
    if (!report.isMonitorChange()) {
      return null;
    }
    if (report.reportsForeignStart()) {
      return now;
    }
    long began = now - monitorDurationMs;
    Long exit = exits.remove(entry.resource());
    return exit != null && began - exit < EARLY_RUN_MS ? exit : began - entry.intervalMs();
  }
}
