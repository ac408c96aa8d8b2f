package dev.drover.daemon.pair;

import dev.drover.model.config.FencingTargetOptions.FencingCoverage;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells from the last results of a lost member whether it could have fenced the other one. */
final class KnownFencingFaults {
  private KnownFencingFaults() {}

  /** Whether no {@code reach} address has answered it, or none of its fencing levels has worked. */
  static boolean prevent(
      NodeState member, String target, ClusterState state, ExecutionPolicy policy, Instant now) {
    Set<String> unusable =
        new HashSet<>(policy.deviceAccess().excludedDevices(member.name(), target));
    for (ExaminationFault fault : ExaminationFault.of(member)) {
      ExaminationSubject subject = fault.subject();
      if (subject.kind() == ExaminationKind.REACH) {
        return true;
      }
      if (subject.kind() == ExaminationKind.FENCING && subject.name().equals(target)) {
        unusable.add(subject.resource());
      }
    }
    member.history().stream()
        .filter(
            history -> history.operations().stream().anyMatch(KnownFencingFaults::isFailedStart))
        .forEach(history -> unusable.add(history.primitive()));
    List<List<String>> levels =
        policy
            .fencingLevels()
            .getOrDefault(target, FencingTopologyBuilder.build(state, now).levelsFor(target));
    return new FencingDeviceAccess(FencingCoverage.of(state.configuration()), unusable, Map.of())
        .prevents(member.name(), target, levels);
  }

  /** A failed monitor is followed by a start, which shows whether the fault has lasted. */
  private static boolean isFailedStart(OperationRecord operation) {
    return operation.recordsLastFailure() && operation.operation() == Task.START;
  }
}
