package dev.drover.simulator.cluster;

import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.FencingRetry;
import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import dev.drover.simulator.cluster.SimulatedAgents.SimulatedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Simulates fencing: powers machines off unless the fencing devices fail. */
public final class FencingSimulator {
  private static final Duration SWITCH_DURATION = Duration.ofSeconds(2);

  private static final OperationResult FAILED =
      new OperationResult(OperationResult.DONE, 1, "no fence device works");

  private final SimulatedMachines machines;
  private final InjectedFaults faults;

  public FencingSimulator(SimulatedMachines machines, InjectedFaults faults) {
    this.machines = machines;
    this.faults = faults;
  }

  /** Starts fencing a node for a partition. */
  public SimulatedOperation simulateFencing(
      Partition partition,
      Partition.RunningTransition runningTransition,
      Action action,
      String target) {
    if (FencingEffects.isUnfencing(action)) {
      return new SimulatedOperation(SWITCH_DURATION, () -> OperationResult.exited(0));
    }
    FencingDeviceLookup devices =
        new FencingDeviceLookup(
            partition.state(),
            machines.clock(),
            runningTransition.decision.executionPolicy(),
            partition.members(),
            target);
    List<List<String>> deviceGroups =
        runningTransition
            .decision
            .executionPolicy()
            .fencingLevels()
            .getOrDefault(target, devices.deviceGroups(target));
    if (deviceGroups.isEmpty()) {
      WatchdogFencingTimeout watchdogTimeout =
          WatchdogFencingTimeout.of(
              target,
              watchdogResetMs(partition, target),
              runningTransition.decision.executionPolicy().watchdogTimeout());
      return watchdogTimeout.rejectionReason().isEmpty()
          ? new SimulatedOperation(watchdogTimeout.duration(), () -> powerOff(target))
          : new SimulatedOperation(SWITCH_DURATION, () -> FAILED);
    }
    Duration wait =
        FencingActionDetails.of(action)
            .delay()
            .plus(createRetry(partition, runningTransition, action, 0).delay());
    for (List<String> deviceGroup : deviceGroups) {
      Optional<String> failingDevice =
          deviceGroup.stream()
              .filter(device -> !devices.canFence(device, target) || faults.cannotFence(device))
              .findFirst();
      if (!deviceGroup.isEmpty() && failingDevice.isEmpty()) {
        Duration delay = devices.delayBefore(deviceGroup, target);
        return new SimulatedOperation(
            wait.plus(delay).plus(SWITCH_DURATION), () -> powerOff(target));
      }
      if (failingDevice.filter(faults::isDeviceHanging).isPresent()) {
        wait = wait.plus(runningTransition.decision.executionPolicy().fencingTimeout());
      }
    }
    return new SimulatedOperation(wait.plus(SWITCH_DURATION), () -> FAILED);
  }

  private static FencingRetry createRetry(
      Partition partition,
      Partition.RunningTransition runningTransition,
      Action action,
      int newFailures) {
    FencingActionDetails details = FencingActionDetails.of(action);
    int failures = partition.fencingFailures.getOrDefault(details.target(), 0) + newFailures;
    return FencingRetry.afterFailures(
        failures, details.target(), details.action(), runningTransition.decision.executionPolicy());
  }

  private static long watchdogResetMs(Partition partition, String target) {
    return partition.state().status().nodes().stream()
        .filter(known -> known.name().equals(target))
        .mapToLong(NodeState::selfFencingTimeMs)
        .findFirst()
        .orElse(0);
  }

  private OperationResult powerOff(String target) {
    machines.powerOff(target, "fence " + target, true);
    return OperationResult.exited(0);
  }

  /** Records the result of fencing in the status of the partition. */
  public void recordResult(
      Partition partition,
      Partition.RunningTransition runningTransition,
      Action action,
      OperationResult result) {
    String target = action.node();
    if (target == null) {
      return;
    }
    if (result.exitCode() != 0) {
      FencingRetry retry = createRetry(partition, runningTransition, action, 1);
      partition.fencingFailures.put(target, retry.failures());
      partition.updateState(retry.recordFailures(partition.state()));
      return;
    }
    partition.fencingFailures.remove(target);
    partition.updateState(
        FencingRetry.forgetFailures(partition.state(), other -> !other.equals(target)));
    boolean remote = runningTransition.recorder.names().isRemote(target);
    partition.updateState(
        status -> FencingEffects.record(status, action, remote, machines.clock()));
    if (FencingEffects.isUnfencing(action)) {
      return;
    }
    partition.removeMember(target);
    // Guest nodes in containers of the fenced machine stop as well.
    for (NodeAssessment guest : runningTransition.decision.assessment().nodes()) {
      if (guest.container() != null && runsOn(runningTransition, guest.container(), target)) {
        machines.stopAllServices(guest.name(), "fence " + target);
      }
    }
  }

  private static boolean runsOn(
      Partition.RunningTransition runningTransition, String container, String node) {
    return runningTransition.decision.assessment().resources().stream()
        .flatMap(resource -> resource.primitives())
        .anyMatch(view -> view.id().equals(container) && view.activeOn().contains(node));
  }
}
