package dev.drover.daemon.readiness;

import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the fencing devices that would fail, by their last starts, monitors and fencings. */
final class DeviceResults {
  /** A device that counts as broken, and its last error. */
  record BrokenDevice(String name, String error) {
    ClusterProblem toObstacle(String target) {

      return ClusterProblem.warning(
          ProblemId.FENCING_DEVICE_FAILED,
          name,
          "%s cannot be fenced, because %s has failed (%s)".formatted(target, name, error),
          RemedyKind.REPAIR_FAILED_DEVICE.of(name));
    }
  }

  private final LiveCluster cluster;
  private final ClusterAssessment assessment;
  private final List<FencingTargetOptions> devices;

  DeviceResults(LiveCluster cluster, ClusterAssessment assessment) {
    this.cluster = cluster;
    this.assessment = assessment;
    devices = FencingTargetOptions.allOf(cluster.state().configuration());
  }

  /** Returns the devices by which the other members could not fence a node. */
  List<BrokenDevice> findBroken(String target) {
    return devices.stream()
        .filter(device -> device.mayFence(target))
        .map(FencingTargetOptions::id)
        .flatMap(
            name ->
                findFailedOperation(name, target)
                    .or(() -> findFailedFencing(name, target))
                    .map(error -> new BrokenDevice(name, error))
                    .stream())
        .toList();
  }

  /**
   * A device that works only from its target does not help, if each other member has failed with
   * it.
   */
  private Optional<String> findFailedOperation(String device, String target) {
    Set<String> working =
        assessment.primitivesNamed(device).stream()
            .filter(instance -> !instance.failed() && !instance.failures().ignored())
            .flatMap(instance -> instance.activeOn().stream())
            .collect(Collectors.toSet());
    Map<String, String> errors = new TreeMap<>();
    for (NodeState node : cluster.state().status().nodes()) {
      if (!working.contains(node.name())) {
        operationsOf(device, node)
            .filter(each -> each.recordsLastFailure() && !OcfExitCode.isRunning(each.exitCode()))
            .forEach(failure -> errors.put(node.name(), failure.describeError()));
      }
    }
    boolean failsForAllOthers =
        assessment.nodes().stream()
            .filter(node -> node.online() && cluster.votes().voters().contains(node.name()))
            .map(NodeAssessment::name)
            .allMatch(node -> node.equals(target) || errors.containsKey(node));
    return working.isEmpty() || failsForAllOthers
        ? errors.values().stream().findFirst()
        : Optional.empty();
  }

  /**
   * A failed fencing counts until the device is started or probed again, unless it is monitored.
   */
  private Optional<String> findFailedFencing(String device, String target) {
    List<OperationRecord> operations =
        cluster.state().status().nodes().stream()
            .flatMap(node -> operationsOf(device, node))
            .toList();
    return cluster.fencings().stream()
        .filter(fencing -> fencing.target().equals(target))
        .reduce((earlier, later) -> later)
        .filter(last -> !last.succeeded())
        .filter(last -> operations.stream().noneMatch(each -> isLaterContact(each, last)))
        .map(last -> "at the last fencing: " + last.reason());
  }

  private static boolean isLaterContact(OperationRecord operation, FencingRecord fencing) {
    return operation.exitCode() == OcfExitCode.OK
        && operation.operation() != Task.STOP
        && (operation.intervalMs() > 0
            || Instant.ofEpochSecond(operation.lastChange()).toEpochMilli() > fencing.finishedAt());
  }

  private static Stream<OperationRecord> operationsOf(String device, NodeState node) {
    return node.history().stream()
        .filter(history -> history.primitive().equals(device))
        .flatMap(history -> history.operations().stream());
  }
}
