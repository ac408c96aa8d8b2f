package dev.drover.simulator.cluster;

import dev.drover.controller.ClusterController;
import dev.drover.controller.protocol.FencingAssignment;
import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Simulates the fencing for one leader: powers machines off unless the fencing devices fail. */
final class FencingSimulator {
  private static final Duration SWITCH_DURATION = Duration.ofSeconds(2);

  /** How long fencing takes, and whether it succeeds. */
  private record Outcome(Duration duration, boolean succeeds) {}

  /**
   * A fencing that has not ended.
   *
   * @param switchTime from then on it cannot be cancelled
   */
  private record RunningFencing(
      StartedAction started, Instant switchTime, SimulatedTimer.Task end) {}

  private final SimulatedWorld world;
  private final SimulatedMachines machines;
  private final Partition partition;
  private final ClusterController controller;
  private final Map<FencingAssignment, RunningFencing> running = new HashMap<>();

  /** The next attempt for each node whose fencing has failed. */
  private final Map<String, SimulatedTimer.Task> retries = new LinkedHashMap<>();

  FencingSimulator(SimulatedWorld world, Partition partition, ClusterController controller) {
    this.world = world;
    this.machines = world.machines();
    this.partition = partition;
    this.controller = controller;
  }

  void start(StartedAction started, FencingAssignment assignment) {
    Outcome outcome = findOutcome(started, assignment);
    running.put(
        assignment,
        new RunningFencing(
            started,
            machines.clock().plus(outcome.duration).minus(SWITCH_DURATION),
            world
                .timer()
                .schedule(outcome.duration, () -> complete(assignment, outcome.succeeds))));
    world.log().actionStarted(started, outcome.duration);
  }

  private Outcome findOutcome(StartedAction started, FencingAssignment assignment) {
    String target = assignment.target();
    ExecutionPolicy policy = decisionOf(started).executionPolicy();
    FencingDeviceLookup devices =
        new FencingDeviceLookup(
            partition.state(), machines.clock(), policy, partition.members(), target);
    List<List<String>> deviceGroups =
        policy.fencingLevels().getOrDefault(target, devices.deviceGroups(target));
    if (FencingEffects.isUnfencing(started.action())) {
      List<String> isolating = devices.unfencingDevices(target);
      return findUnfencingOutcome(isolating.isEmpty() ? deviceGroups : List.of(isolating), policy);
    }
    if (deviceGroups.isEmpty()) {
      WatchdogFencingTimeout watchdogTimeout =
          WatchdogFencingTimeout.of(target, watchdogResetMs(target), policy.watchdogTimeout());
      return watchdogTimeout.rejectionReason().isEmpty()
          ? new Outcome(watchdogTimeout.duration(), true)
          : new Outcome(SWITCH_DURATION, false);
    }
    Duration wait = Duration.ofMillis(assignment.delayMs());
    if (isReportedOff(target, deviceGroups, devices)) {
      wait = wait.minus(assignment.skippableDelay());
    }
    for (List<String> deviceGroup : deviceGroups) {
      Optional<String> failingDevice =
          deviceGroup.stream()
              .filter(
                  device -> !devices.canFence(device, target) || world.faults().cannotFence(device))
              .findFirst();
      if (!deviceGroup.isEmpty() && failingDevice.isEmpty()) {
        return new Outcome(
            wait.plus(devices.delayBefore(deviceGroup, target)).plus(SWITCH_DURATION), true);
      }
      if (failingDevice.filter(world.faults()::isDeviceHanging).isPresent()) {
        wait = wait.plus(policy.fencingTimeout());
      }
    }
    return new Outcome(wait.plus(SWITCH_DURATION), false);
  }

  /** Unfencing succeeds with the first group whose devices all work, and has no delay. */
  private Outcome findUnfencingOutcome(List<List<String>> deviceGroups, ExecutionPolicy policy) {
    Duration duration = SWITCH_DURATION;
    for (List<String> deviceGroup : deviceGroups) {
      if (deviceGroup.stream().noneMatch(world.faults()::cannotFence)) {
        return new Outcome(duration, true);
      }
      if (deviceGroup.stream().anyMatch(world.faults()::isDeviceHanging)) {
        duration = duration.plus(policy.fencingTimeout());
      }
    }
    return new Outcome(duration, deviceGroups.isEmpty());
  }

  /** Whether a machine has no power, and all devices of the first usable group report that. */
  private boolean isReportedOff(
      String target, List<List<String>> deviceGroups, FencingDeviceLookup devices) {
    return deviceGroups.stream()
            .filter(group -> group.stream().allMatch(device -> devices.canFence(device, target)))
            .findFirst()
            .filter(group -> group.stream().noneMatch(world.faults()::cannotFence))
            .isPresent()
        && !machines.machine(target).hasPower();
  }

  private static Decision decisionOf(StartedAction started) {
    return started.decision().decision().decision();
  }

  private long watchdogResetMs(String target) {
    return partition.state().status().nodes().stream()
        .filter(known -> known.name().equals(target))
        .mapToLong(NodeState::selfFencingTimeMs)
        .findFirst()
        .orElse(0);
  }

  /** Ends a fencing as failed, unless its device is switching already. */
  void cancel(FencingAssignment assignment) {
    RunningFencing fencing = running.get(assignment);
    if (fencing != null && machines.clock().isBefore(fencing.switchTime)) {
      world.timer().cancel(fencing.end);
      world.timer().schedule(Duration.ZERO, () -> complete(assignment, false));
    }
  }

  private void complete(FencingAssignment assignment, boolean succeeded) {
    RunningFencing fencing = running.remove(assignment);
    if (fencing == null) {
      return;
    }
    StartedAction started = fencing.started;
    started.finish(!succeeded, succeeded ? 0 : 1, machines.clock());
    if (succeeded && !FencingEffects.isUnfencing(started.action())) {
      powerOff(assignment.target(), decisionOf(started));
    }
    controller.fencingFinished(assignment, succeeded, "simulated", machines.clock());
    if (!succeeded) {
      scheduleRetry(assignment, decisionOf(started).executionPolicy());
    }
    String target = assignment.target();
    if (!world.membership().isMember(target) && !machines.machine(target).hasPower()) {
      world.monitors().reportLostConnection(target);
    }
    world.membership().update();
  }

  /** Powers a machine off, and with it the guest nodes in its containers. */
  private void powerOff(String target, Decision decision) {
    machines.powerOff(target, "fence " + target, true);
    for (NodeAssessment guest : decision.assessment().nodes()) {
      if (guest.container() != null && runsOn(decision, guest.container(), target)) {
        machines.stopAllServices(guest.name(), "fence " + target);
      }
    }
  }

  private static boolean runsOn(Decision decision, String container, String node) {
    return decision.assessment().resources().stream()
        .flatMap(resource -> resource.primitives())
        .anyMatch(view -> view.id().equals(container) && view.activeOn().contains(node));
  }

  /**
   * Schedules the next attempt. A live cluster never stops trying, so after the limit of attempts
   * the simulated one counts as idle, and retries only while time passes or after an event.
   */
  private void scheduleRetry(FencingAssignment failed, ExecutionPolicy policy) {
    SimulatedTimer.Task retry =
        world
            .timer()
            .scheduleInBackground(
                world.stretch(controller.fencingRetryDelay(failed)),
                () -> controller.retryFencing(failed, machines.clock()));
    Optional.ofNullable(retries.put(failed.action() + " " + failed.target(), retry))
        .ifPresent(world.timer()::cancel);
    int maxAttempts = policy.limit(ExecutionLimitKind.FENCING_ATTEMPTS);
    if (failed.previousFailures() + 1 < maxAttempts) {
      world.timer().await(retry);
    } else {
      String later = failed.previousFailures() < maxAttempts ? "" : "; further attempts fail too";
      world
          .log()
          .addNote(
              "gave up %s %s after %d attempts%s"
                  .formatted(
                      FencingActionDetails.nameOf(failed.action()),
                      failed.target(),
                      maxAttempts,
                      later));
    }
  }

  /** Keeps the cluster from being idle until each failed fencing was tried once more. */
  void awaitRetries() {
    retries.values().forEach(world.timer()::await);
  }

  /** Ends all fencing, because the leader that asked for it is gone. */
  void close() {
    running.values().forEach(fencing -> world.timer().cancel(fencing.end));
    running.clear();
    retries.values().forEach(world.timer()::cancel);
  }
}
