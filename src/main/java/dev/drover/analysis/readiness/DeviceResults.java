package dev.drover.analysis.readiness;

import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.plan.JudgedExaminations.JudgedFault;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import dev.drover.simulator.forecast.LostClientNetwork;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the fencing devices that would fail, by their last starts, monitors, fencings and
 * examinations.
 */
final class DeviceResults {
  /** A device that counts as broken, and its last error. */
  record BrokenDevice(String name, String error, RemedyKind remedy) {
    ClusterProblem toObstacle(String target) {

      return ClusterProblem.warning(
          ProblemId.FENCING_DEVICE_FAILED,
          name,
          "%s cannot be fenced, because %s has failed (%s)".formatted(target, name, error),
          remedy.of(name));
    }
  }

  private final LiveCluster cluster;
  private final ClusterAssessment assessment;
  private final FencingDeviceAccess access;
  private final List<FencingTargetOptions> devices;

  DeviceResults(LiveCluster cluster, Decision decision) {
    this.cluster = cluster;
    assessment = decision.assessment();
    access = decision.executionPolicy().deviceAccess();
    devices = FencingTargetOptions.allOf(cluster.state().configuration());
  }

  /** Returns the devices by which the other members could not fence a node. */
  List<BrokenDevice> findBroken(String target) {
    return devices.stream()
        .filter(device -> device.mayFence(target))
        .map(FencingTargetOptions::id)
        .flatMap(name ->
            findFailedOperation(name, target)
                .or(() -> findFailedFencing(name, target))
                .map(error -> new BrokenDevice(name, error, RemedyKind.REPAIR_FAILED_DEVICE))
                .or(() -> findFailedExamination(name, target))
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
    boolean failsForAllOthers = otherMembers(target).allMatch(errors::containsKey);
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

  /** Members take turns, so a device works as long as one of those that may use it can. */
  private Optional<BrokenDevice> findFailedExamination(String device, String target) {
    var subject = new ExaminationSubject(ExaminationKind.FENCING, device, target);
    List<String> users =
        otherMembers(target)
            .filter(member -> !access.excludedDevices(member, target).contains(device))
            .toList();
    List<JudgedFault> faults =
        users.stream()
            .flatMap(member ->
                obstaclesOn(member).filter(each -> each.subject().equals(subject)).limit(1))
            .toList();
    return faults.stream()
        .findFirst()
        .filter(first -> faults.size() == users.size())
        .map(first ->
            new BrokenDevice(
                device,
                "on %s: %s".formatted(first.node(), first.fault().reason()),
                RemedyKind.REPAIR_EXAMINED_DEVICE));
  }

  /** Returns why the other member of a pair would take itself for the one without a network. */
  Optional<ClusterProblem> findMissingReach(String lost) {
    if (!cluster.votes().isPair() || !cluster.votes().voters().contains(lost)) {
      return Optional.empty();
    }
    return otherMembers(lost)
        .flatMap(this::obstaclesOn)
        .filter(each -> each.subject().kind() == ExaminationKind.REACH)
        .findFirst()
        .map(JudgedFault::toProblem)
        .or(() -> findLostNetwork(lost));
  }

  private Optional<ClusterProblem> findLostNetwork(String lost) {
    return otherMembers(lost)
        .flatMap(member -> LostClientNetwork.findOn(member, cluster.state()).stream())
        .findFirst();
  }

  private Stream<JudgedFault> obstaclesOn(String member) {
    return assessment.examinations().obstaclesOn(member);
  }

  private Stream<String> otherMembers(String target) {
    return assessment.nodes().stream()
        .filter(node -> node.online() && cluster.votes().voters().contains(node.name()))
        .map(NodeAssessment::name)
        .filter(node -> !node.equals(target));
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
