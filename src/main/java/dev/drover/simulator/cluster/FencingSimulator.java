package dev.drover.simulator.cluster;

import static dev.drover.simulator.fencing.SimulatedDevices.SWITCH_DURATION;

import dev.drover.controller.ClusterController;
import dev.drover.controller.PairSlots;
import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.fencing.FencingRequest;
import dev.drover.fencing.FencingResult;
import dev.drover.fencing.slots.SlotPlan;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.FencingAssignment;
import dev.drover.simulator.fencing.SimulatedDevices;
import dev.drover.simulator.fencing.StorageUsers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Simulates the fencing for one leader: powers machines off unless the fencing devices fail. */
final class FencingSimulator {

  /** Lists how fencing can end. */
  private enum Ending {
    SUCCEEDED,
    /** Only the last level has succeeded, which is the watchdog. */
    BY_WATCHDOG_LEVEL,
    /** A device has cut the node off from its storage, and left it its power. */
    ISOLATED,
    FAILED,
    TIMED_OUT;

    boolean succeeds() {
      return this != FAILED && this != TIMED_OUT;
    }
  }

  /**
   * How a fencing will go.
   *
   * @param waited the delay that passes before the first device is asked
   * @param switchedAfter the time until the power is switched, or until that is first tried
   */
  private record Outcome(
      Duration duration, Ending ending, Duration waited, Duration switchedAfter) {
    Outcome lastingAtLeast(Duration time) {
      return new Outcome(Collections.max(List.of(duration, time)), ending, waited, switchedAfter);
    }
  }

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

  private final Map<String, SimulatedTimer.Task> resets = new HashMap<>();

  /** When a member of a pair began to fence the other one. Its slots count from then. */
  private Instant firstAttempt;

  FencingSimulator(SimulatedWorld world, Partition partition, ClusterController controller) {
    this.world = world;
    this.machines = world.machines();
    this.partition = partition;
    this.controller = controller;
    this.firstAttempt = machines.clock();
  }

  void start(StartedAction planned, FencingAssignment assignment) {
    Outcome outcome =
        findOutcome(planned, assignment)
            .lastingAtLeast(world.faults().durations().useForFencing(assignment.target()));
    StartedAction started = planned.withFencingDelay(outcome.waited);
    Instant switchTime = machines.clock().plus(outcome.duration).minus(SWITCH_DURATION);
    SimulatedTimer.Task end =
        world.timer().schedule(outcome.duration, () -> complete(assignment, outcome.ending));
    running.put(assignment, new RunningFencing(started, switchTime, end));
    world
        .log()
        .add(
            new FencingAttempt(
                started,
                machines.clock().plus(outcome.switchedAfter),
                end.time(),
                outcome.ending.succeeds(),
                !world.pair().findRivals(partition, assignment.target()).isEmpty()));
    world.log().actionStarted(started, outcome.duration);
  }

  private Outcome findOutcome(StartedAction started, FencingAssignment assignment) {
    String target = assignment.target();
    ExecutionPolicy policy = decisionOf(started).executionPolicy();
    String leader = partition.members().stream().findFirst().orElse(target);
    String member = assignment.chooseMember(leader, partition.members(), policy.deviceAccess());
    FencingRequest request = assignment.forMember(member, policy.deviceAccess()).toRequest(member);
    Function<String, SimulatedDevices.Health> health =
        machines.hasReach(member)
            ? world.faults()::healthOf
            : device -> SimulatedDevices.Health.FAILS;
    var devices = new SimulatedDevices(request, health, machines.machine(target).hasPower());
    if (request.action().isFencing()) {
      keepToSlots(devices, assignment, policy);
    }
    FencingResult result = devices.fence(partition.state(), machines.clock()).orElse(null);
    WatchdogFencingTimeout watchdog =
        WatchdogFencingTimeout.of(target, world.watchdogResetMs(target), policy.watchdogTimeout())
            .withVotes(world.quorum().votes());
    boolean resets = request.action().isFencing() && watchdog.rejectionReason().isEmpty();
    if (result != null) {
      Duration time = Collections.max(List.of(result.duration(), SWITCH_DURATION));
      Duration untilReset = time.plus(watchdog.duration());
      return resets && !result.hasSucceeded() && policy.watchdogFallbacks().contains(target)
          ? new Outcome(untilReset, Ending.BY_WATCHDOG_LEVEL, devices.waited(), untilReset)
          : new Outcome(time, endingOf(result), devices.waited(), devices.switchedAfter());
    }
    if (resets) {
      boolean isLevel = policy.watchdogFallbacks().contains(target);
      return new Outcome(
          watchdog.duration(),
          isLevel ? Ending.BY_WATCHDOG_LEVEL : Ending.SUCCEEDED,
          Duration.ZERO,
          watchdog.duration());
    }
    return new Outcome(
        SWITCH_DURATION,
        request.action().isFencing() ? Ending.FAILED : Ending.SUCCEEDED,
        Duration.ZERO,
        Duration.ZERO);
  }

  /** Lets a member of a pair wait for its slot, as if the two had agreed just before the loss. */
  private void keepToSlots(
      SimulatedDevices devices, FencingAssignment assignment, ExecutionPolicy policy) {
    List<String> rivals = world.pair().findRivals(partition, assignment.target());
    if (rivals.isEmpty()) {
      return;
    }
    if (assignment.previousFailures() == 0) {
      firstAttempt = machines.clock();
    }
    long timeMs = Duration.between(firstAttempt, machines.clock()).toMillis();
    PairSlots slots = new PairSlots(partition.state(), rivals, machines.clock());
    SlotPlan plan = slots.goal(policy.favouredMember(), 0, Duration.ZERO);
    devices.useSlots(slots.terms(plan, assignment, 0, Duration.ZERO, Duration.ZERO), timeMs);
  }

  private Ending endingOf(FencingResult result) {
    if (result.hasSucceeded()) {
      return leavesPower(result.devices()) ? Ending.ISOLATED : Ending.SUCCEEDED;
    }
    Set<SimulatedDevices.Health> failed =
        result.attempts().stream()
            .filter(attempt -> attempt.status() == FencingResult.DeviceAttempt.Status.FAILED)
            .map(attempt -> world.faults().healthOf(attempt.device()))
            .collect(Collectors.toSet());
    return failed.equals(Set.of(SimulatedDevices.Health.HANGS)) ? Ending.TIMED_OUT : Ending.FAILED;
  }

  /** Whether all devices that have switched something are known to leave a node its power. */
  private boolean leavesPower(List<String> used) {
    Configuration configuration = partition.state().configuration();
    List<FencingTargetOptions> switching =
        FencingTargetOptions.allOf(configuration).stream()
            .filter(device -> used.contains(device.id()) && !device.kind().onlyObserves())
            .toList();
    return !switching.isEmpty()
        && FencingTargetOptions.isolating(configuration).containsAll(switching);
  }

  /** Lets the watchdogs reset the members that get no lease, because they have no majority. */
  void updateLeases(ExecutionPolicy policy) {
    if (partition.state().status().quorate() || policy.watchdogTimeout().isZero()) {
      resets.values().forEach(world.timer()::cancel);
      resets.clear();
    } else if (WatchdogFencingTimeout.quorumProblem(world.quorum().votes()).isEmpty()) {
      for (String member : partition.members()) {
        Duration time = Duration.ofMillis(world.watchdogResetMs(member));
        if (!time.isZero()) {
          resets.computeIfAbsent(
              member, node -> world.timer().scheduleInBackground(time, () -> reset(node)));
        }
      }
    }
  }

  /** Returns when watchdogs will reset members of the partition. */
  Stream<Instant> resetTimes() {
    return resets.values().stream().map(SimulatedTimer.Task::time);
  }

  private void reset(String node) {
    resets.remove(node);
    if (partition.contains(node) && world.watchdogResetMs(node) > 0) {
      String cause = node + " has no majority, and is reset by its watchdog";
      world.log().addNote(cause);
      machines.powerOff(node, cause, false);
      world.membership().update();
    }
  }

  private static Decision decisionOf(StartedAction started) {
    return started.decision().decision().decision();
  }

  /** Ends a fencing as failed, unless its device is switching already. */
  void cancel(FencingAssignment assignment) {
    RunningFencing fencing = running.get(assignment);
    if (fencing != null && machines.clock().isBefore(fencing.switchTime)) {
      world.timer().cancel(fencing.end);
      world.timer().schedule(Duration.ZERO, () -> complete(assignment, Ending.FAILED));
    }
  }

  private void complete(FencingAssignment assignment, Ending ending) {
    RunningFencing fencing = running.remove(assignment);
    if (fencing == null) {
      return;
    }
    StartedAction started = fencing.started;
    boolean succeeded = ending.succeeds();
    started.finish(
        new Action.ExecutedAction(
            started.action(), !succeeded, succeeded ? 0 : 1, ending == Ending.TIMED_OUT),
        machines.clock());
    if (succeeded && !FencingEffects.isUnfencing(started.action())) {
      if (ending == Ending.ISOLATED) {
        isolate(assignment.target());
        world.pair().memberIsIsolated(assignment.target());
      } else {
        powerOff(assignment.target(), decisionOf(started));
        world.pair().memberIsOff(partition, assignment.target());
      }
    }
    if (ending == Ending.BY_WATCHDOG_LEVEL) {
      world.log().addNote(assignment.target() + " was fenced by its last level, the watchdog");
    }
    if (ending == Ending.ISOLATED && !FencingEffects.isUnfencing(started.action())) {
      controller.nodeIsolated(assignment, "simulated", machines.clock());
    } else {
      controller.fencingFinished(assignment, succeeded, "simulated", machines.clock());
    }
    if (!succeeded) {
      scheduleRetry(assignment, decisionOf(started).executionPolicy());
      world.pair().fencingFailed(partition, assignment.target());
    }
    String target = assignment.target();
    if (!world.membership().isMember(target) && !machines.machine(target).hasPower()) {
      world.monitors().reportLostConnection(target);
    }
    world.membership().update();
  }

  /**
   * Ends the services that need the storage. The machine stays away until a scenario returns it.
   */
  private void isolate(String target) {
    String cause = "fence " + target;
    Set<String> users = StorageUsers.of(partition.state().configuration());
    for (String service : machines.runningServices().getOrDefault(target, Map.of()).keySet()) {
      if (users.contains(InstanceName.primitiveOf(service))) {
        machines.setRole(target, service, Role.STOPPED, cause, true);
      }
    }
    if (partition.contains(target) || !world.membership().isMember(target)) {
      machines.stopAnswering(target, cause);
    }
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
    return decision
        .assessment()
        .primitives()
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
      String what = FencingActionDetails.nameOf(failed.action()) + " " + failed.target();
      world.log().addNote("gave up %s after %d attempts%s".formatted(what, maxAttempts, later));
    }
  }

  /** Keeps the cluster from being idle until each failed fencing was tried once more. */
  void awaitRetries() {
    retries.values().forEach(world.timer()::await);
  }

  /** Runs the scheduled retries early. They then have no effect when their time comes. */
  void retryNow() {
    List.copyOf(retries.values()).forEach(retry -> retry.action().run());
  }

  /** Ends all fencing, because the leader that asked for it is gone. */
  void close() {
    running.values().forEach(fencing -> world.timer().cancel(fencing.end));
    running.clear();
    resets.values().forEach(world.timer()::cancel);
    retries.values().forEach(world.timer()::cancel);
  }
}
