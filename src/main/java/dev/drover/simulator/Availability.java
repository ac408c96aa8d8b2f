package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.cluster.DetectionDelay;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds when a primitive was down after its first start, for timelines and for {@code explore}.
 *
 * <p>It is down while no machine serves it, whatever the cluster believes. Once it was promoted, it
 * serves only in that role. It does not serve from the beginning of a stop or demotion, nor where
 * the {@link ServingConditions} are against it, or one of its {@link NeededInstances} is dead.
 */
public final class Availability {
  /** Lists how a primitive is at the end of a simulation. */
  public enum State {
    NEVER_RAN,
    SERVING,
    DOWN,
    NOT_PROMOTED,
    /** It runs only on machines without a network. */
    UNREACHABLE,
    FAILING_CHECK,
    /** It runs only where an instance that it needs does not serve. */
    WITHOUT_INSTANCE,
    /** Its stop has failed, so nobody knows how much of it still runs. */
    HALF_STOPPED
  }

  private final String primitive;
  private final ServingConditions conditions = new ServingConditions();
  private final List<OutagePeriod> ended = new ArrayList<>();
  private final List<PerformedAction> actions = new ArrayList<>();
  private State state = State.NEVER_RAN;
  private boolean wasPromoted;
  private Set<String> servingNodes = Set.of();
  private List<String> neededInstances = List.of();
  private Instant lastStart = Instant.MIN;
  private Instant now = Instant.MIN;
  private @Nullable Instant downSince;
  private Duration detectionDelay = Duration.ZERO;

  /** Follows a primitive through all steps of a simulation. */
  public Availability(String primitive, List<StepReport> steps) {
    this.primitive = primitive;
    steps.forEach(this::observeStep);
    if (state == State.SERVING
        && servingNodes.stream().allMatch(node -> findStops(node, now).findAny().isPresent())) {
      state = State.HALF_STOPPED;
      downSince = findOutageStart(now);
    }
  }

  public State state() {
    return state;
  }

  /** Returns the outages that have ended. */
  public List<OutagePeriod> endedOutages() {
    return List.copyOf(ended);
  }

  /** Returns the length of all outages, until the end of the simulation. */
  public Duration downtime() {
    Duration lasting = downSince == null ? Duration.ZERO : Duration.between(downSince, now);
    return OutagePeriod.total(ended).plus(lasting);
  }

  private void observeStep(StepReport step) {
    step.rounds().forEach(round -> actions.addAll(round.performedActions()));
    neededInstances = NeededInstances.of(primitive, step.configuration());
    Deque<AppliedEvent> events = new ArrayDeque<>(step.appliedEvents());
    Map<String, Map<String, Role>> running = step.servicesBefore();
    observe(step, step.startTime(), running);
    for (StateChange change : step.stateChanges()) {
      observeEvents(step, events, change.time(), running);
      running = change.runningServices();
      if (change.concerns(primitive)
          || neededInstances.stream().anyMatch(change::concerns)
          || conditions.changeWithTime()) {
        observe(step, change.time(), running);
      }
    }
    observeEvents(step, events, step.endTime(), running);
    now = step.endTime();
  }

  private void observeEvents(
      StepReport step,
      Deque<AppliedEvent> events,
      Instant until,
      Map<String, Map<String, Role>> running) {
    while (!events.isEmpty() && !events.getFirst().time().isAfter(until)) {
      Instant time = events.getFirst().time();
      boolean mayMatter = false;
      // Events of the same time count together, such as those that halt a value on each node.
      while (!events.isEmpty() && events.getFirst().time().equals(time)) {
        mayMatter |= conditions.apply(events.removeFirst());
      }
      if (mayMatter) {
        observe(step, time, running);
      }
    }
  }

  private void observe(StepReport step, Instant time, Map<String, Map<String, Role>> running) {
    Map<String, Role> roles = SimulatedMachines.rolesByMachine(running, primitive);
    wasPromoted |= roles.containsValue(Role.PROMOTED);
    roles.values().removeIf(role -> wasPromoted && role != Role.PROMOTED);
    if (roles.isEmpty() && state == State.NEVER_RAN) {
      return;
    }
    boolean hasRole = !roles.isEmpty();
    roles.keySet().removeIf(node -> !conditions.hasNetwork(node));
    boolean isReachable = !roles.isEmpty();
    roles
        .entrySet()
        .removeIf(place ->
            conditions.failsCheck(
                primitive, place.getKey(), place.getValue(), step.configuration(), time));
    boolean isHealthy = !roles.isEmpty();
    roles.keySet().removeIf(node -> lacksInstance(node, step, time, running));
    if (isHealthy && roles.isEmpty() && state == State.NEVER_RAN) {
      return;
    }
    if (!servingNodes.containsAll(roles.keySet())) {
      endOutage(time);
    } else if (roles.isEmpty() && downSince == null) {
      downSince = hasRole ? time : findOutageStart(time);
      detectionDelay = findDetectionDelay(step, time);
    }
    servingNodes = roles.keySet();
    state = isHealthy && roles.isEmpty() ? State.WITHOUT_INSTANCE : judge(hasRole, isReachable);
  }

  private boolean lacksInstance(
      String node, StepReport step, Instant time, Map<String, Map<String, Role>> running) {
    return neededInstances.stream()
        .anyMatch(needed ->
            !SimulatedMachines.rolesByMachine(running, needed).containsKey(node)
                || conditions.failsCheck(needed, node, Role.STARTED, step.configuration(), time));
  }

  private State judge(boolean hasRole, boolean isReachable) {
    if (!servingNodes.isEmpty()) {
      return State.SERVING;
    }
    if (!hasRole) {
      return wasPromoted ? State.NOT_PROMOTED : State.DOWN;
    }
    return isReachable ? State.FAILING_CHECK : State.UNREACHABLE;
  }

  private void endOutage(Instant time) {
    if (downSince != null) {
      ended.add(new OutagePeriod(downSince, time, detectionDelay));
    }
    downSince = null;
    lastStart = time;
  }

  /** A service is unavailable as soon as its stop or demotion begins. */
  private Instant findOutageStart(Instant lost) {
    return servingNodes.stream()
        .flatMap(node -> findStops(node, lost))
        .map(PerformedAction::startTime)
        .reduce(lost, BinaryOperator.minBy(Instant::compareTo));
  }

  /** Returns the attempts to stop on a node, since the cluster last began to monitor it there. */
  private Stream<PerformedAction> findStops(String node, Instant until) {
    Instant since =
        actions.stream()
            .filter(each -> each.startsMonitor(primitive, node) && !each.endTime().isAfter(until))
            .map(PerformedAction::startTime)
            .reduce(lastStart, BinaryOperator.maxBy(Instant::compareTo));
    return actions.stream()
        .filter(each -> each.stops(primitive, List.of(node)))
        .filter(each -> !each.startTime().isBefore(since))
        .filter(each -> !each.succeeded() || !each.endTime().isBefore(until));
  }

  /** Whether a service that is half stopped was only to be demoted. */
  public boolean hasOnlyDemotionFailed() {
    return servingNodes.stream()
        .flatMap(node -> findStops(node, now))
        .allMatch(each -> each.action().task() == Task.DEMOTE);
  }

  /**
   * Returns the wait for a serving node that has just lost its power or its network. An event
   * during an action does not count, because that is also how the other outcome of a fencing race
   * is simulated.
   */
  private Duration findDetectionDelay(StepReport step, Instant time) {
    return step.appliedEvents().stream()
        .filter(applied -> applied.time().equals(time))
        .map(AppliedEvent::event)
        .filter(step.step().events()::contains)
        .filter(event ->
            (event instanceof NodeEvent.LosesPower loss && servingNodes.contains(loss.node()))
                || (event instanceof ScenarioEvent.NetworkSplits split
                    && split.withoutReach().stream().anyMatch(servingNodes::contains)))
        .map(event -> DetectionDelay.of(event, step.configuration(), time))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }
}
