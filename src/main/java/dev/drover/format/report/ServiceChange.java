package dev.drover.format.report;

import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * States when a part of an outermost resource last started, stopped, failed or changed its role.
 */
public record ServiceChange(String service, Instant at) {
  /** Returns the last change of each outermost resource, as far as the cluster remembers it. */
  public static List<ServiceChange> findAll(
      ClusterAssessment assessment, ReportedClusterStatus status) {
    Times times = new Times(status);
    return assessment.resources().stream()
        .flatMap(service ->
            times.findLastChange(service).map(at -> new ServiceChange(service.id(), at)).stream())
        .toList();
  }

  /** The latest times of each primitive, by its name without an instance number. */
  private static final class Times {
    private final ClusterMemory memory;
    private final Map<String, Instant> starts = new HashMap<>();
    private final Map<String, Instant> otherChanges = new HashMap<>();

    Times(ReportedClusterStatus status) {
      memory = status.memory();
      // A cleanup and a restart of a daemon replace the history, but keep the memory.
      memory.lastStarts().forEach(start -> add(starts, start.resource(), start.time()));
      memory.locations().forEach(this::addLocation);
      for (NodeState node : status.nodes()) {
        for (ResourceHistory history : node.history()) {
          history.operations().forEach(operation -> addOperation(history.primitive(), operation));
        }
      }
    }

    private void addLocation(String primitive, ClusterMemory.Location location) {
      add(starts, primitive, location.since());
      ClusterMemory.Fencing fencing = memory.fencings().get(location.node());
      if (fencing != null && location.departure() == MoveCause.NODE_LOST) {
        add(otherChanges, primitive, fencing.time());
      }
    }

    private void addOperation(String primitive, OperationRecord operation) {
      if (operation.lastChange() == 0 || operation.recordsProbe()) {
        return;
      }
      long millis = operation.lastChange() * 1000;
      if (operation.hasFailed() || operation.operation().isStopOrDemote()) {
        add(otherChanges, primitive, millis);
      } else if (operation.operation() == Task.START
          || operation.operation() == Task.PROMOTE
          || operation.operation().isMigration()) {
        add(starts, primitive, millis);
      }
    }

    /** Drops fractions of a second, because the history has none. */
    private void add(Map<String, Instant> times, String resource, long millis) {
      Instant time = Instant.ofEpochSecond(memory.clockLag().toPresentClock(millis) / 1000);
      times.merge(
          InstanceName.primitiveOf(resource),
          time,
          (one, other) -> one.isAfter(other) ? one : other);
    }

    Optional<Instant> findLastChange(ResourceAssessment service) {
      Optional<Instant> start = findLatest(starts, service);
      Optional<Instant> other = findLatest(otherChanges, service);
      if (service.primitives().allMatch(part -> part.activeOn().isEmpty())) {
        // The record of a stop may be gone. The start before it is not the last change.
        return other.filter(time -> start.filter(time::isBefore).isEmpty());
      }
      return Stream.concat(start.stream(), other.stream()).max(Comparator.naturalOrder());
    }

    private static Optional<Instant> findLatest(
        Map<String, Instant> times, ResourceAssessment service) {
      return service
          .primitives()
          .flatMap(part -> Stream.ofNullable(times.get(part.baseName())))
          .max(Comparator.naturalOrder());
    }
  }
}
