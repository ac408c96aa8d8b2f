package dev.drover.daemon.execution;

import dev.drover.model.Role;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.PlannedOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the roles that operations have confirmed on this node, as the leader expected them. */
final class LocalRoles {
  private final Map<String, Role> roles = new HashMap<>();

  void resultReceived(PlannedOperation operation, OperationResult result) {
    String resource = operation.entry().resource();
    Role role =
        switch (operation.entry().task().known()) {
          case START, DEMOTE, MIGRATE_FROM -> Role.STARTED;
          case PROMOTE -> Role.PROMOTED;
          case STOP, MIGRATE_TO -> Role.STOPPED;
          case MONITOR -> roleOf(OcfExitCode.withoutDegraded(Task.MONITOR, result.exitCode()));
          default -> Role.UNKNOWN;
        };
    // After a cleanup, the leader does not expect the role that a probe finds again.
    boolean isFoundAgain = operation.entry().task() == Task.MONITOR && role == roles.get(resource);
    if (role != Role.UNKNOWN && result.status() != OperationResult.CANCELLED) {
      boolean isConfirmed = role.isActive() && (isFoundAgain || operation.isExpectedResult(result));
      roles.compute(resource, (name, former) -> isConfirmed ? role : null);
    }
  }

  private static Role roleOf(int exitCode) {
    return switch (exitCode) {
      case OcfExitCode.PROMOTED -> Role.PROMOTED;
      case OcfExitCode.OK -> Role.STARTED;
      default -> Role.STOPPED;
    };
  }

  /** Returns the role of each active primitive, except those that an operation is ending. */
  Map<String, Role> beside(List<OperationAssignment> unfinished) {
    Map<String, Role> kept = new HashMap<>(roles);
    unfinished.stream()
        .map(assignment -> assignment.operation().entry())
        .filter(entry -> entry.task().isStopOrDemote() || entry.task() == Task.MIGRATE_TO)
        .forEach(entry -> kept.remove(entry.resource()));
    return kept;
  }
}
