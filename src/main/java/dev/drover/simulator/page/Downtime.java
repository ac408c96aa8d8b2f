package dev.drover.simulator.page;

import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.scenario.ScenarioEvent.CheckReturns;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the outages of a service after its first start, by the true state of the machines. Once
 * it was promoted, it is available only in that role. It is not available where a health check
 * fails.
 */
final class Downtime {
  private final String service;
  private final FailingChecks checks;
  private boolean wasPromoted;
  private boolean hasRole;
  private Set<String> servingNodes = Set.of();
  private @Nullable Instant lastStart;
  private @Nullable Instant downSince;
  private Duration total = Duration.ZERO;

  Downtime(String service, List<StepReport> steps) {
    this.service = service;
    this.checks = new FailingChecks(service);
    steps.forEach(this::observeStep);
  }

  /** Returns all services of a scenario with their downtimes. */
  static String describeAll(List<StepReport> steps) {
    List<String> downtimes =
        findServices(steps).stream()
            .map(
                service ->
                    new Downtime(service, steps).describe(steps.get(steps.size() - 1).endTime()))
            .toList();
    return downtimes.isEmpty() ? "none" : String.join(", ", downtimes);
  }

  static List<String> findServices(List<StepReport> steps) {
    return steps.stream()
        .flatMap(step -> step.rounds().stream())
        .flatMap(round -> round.decision().assessment().allResources())
        .filter(resource -> resource.agent() != null && !resource.agent().isFenceDevice())
        .map(ResourceAssessment::baseName)
        .distinct()
        .toList();
  }

  private void observeStep(StepReport step) {
    Deque<AppliedEvent> events = new ArrayDeque<>(step.appliedEvents());
    Map<String, Map<String, Role>> running = step.servicesBefore();
    observe(step, step.startTime(), running);
    for (StateChange change : step.stateChanges()) {
      while (!events.isEmpty() && !events.getFirst().time().isAfter(change.time())) {
        observeEvent(step, events.removeFirst(), running);
      }
      running = change.runningServices();
      observe(step, change.time(), running);
    }
    for (AppliedEvent event : events) {
      observeEvent(step, event, running);
    }
  }

  private void observeEvent(
      StepReport step, AppliedEvent applied, Map<String, Map<String, Role>> running) {
    if (applied.event() instanceof CheckReturns result) {
      checks.add(result);
      observe(step, applied.time(), running);
    }
  }

  private void observe(StepReport step, Instant time, Map<String, Map<String, Role>> running) {
    Map<String, Role> roles = SimulatedMachines.rolesByMachine(running, service);
    wasPromoted |= roles.containsValue(Role.PROMOTED);
    roles.values().removeIf(role -> wasPromoted && role != Role.PROMOTED);
    hasRole = !roles.isEmpty();
    roles
        .entrySet()
        .removeIf(place -> checks.failsOn(place.getKey(), place.getValue(), step.configuration()));
    if (!servingNodes.containsAll(roles.keySet())) {
      total = downSince == null ? total : total.plus(Duration.between(downSince, time));
      downSince = null;
      lastStart = time;
    } else if (roles.isEmpty() && !servingNodes.isEmpty()) {
      downSince = hasRole ? time : findOutageStart(step, time);
    } else if (hasRole && lastStart == null) {
      lastStart = time;
      downSince = time;
    }
    servingNodes = roles.keySet();
  }

  /** A service is unavailable as soon as its stop or demotion begins. */
  private Instant findOutageStart(StepReport step, Instant lost) {
    return step.performedActions().stream()
        .filter(performed -> performed.stops(service, servingNodes))
        .map(PerformedAction::startTime)
        .filter(start -> !start.isBefore(lastStart))
        .reduce(lost, BinaryOperator.minBy(Instant::compareTo));
  }

  /** Returns the service with its downtime until the end of the scenario. */
  String describe(Instant end) {
    if (lastStart == null) {
      return service + " never ran";
    }
    Duration sum = downSince == null ? total : total.plus(Duration.between(downSince, end));
    return "%s %d s%s".formatted(service, sum.plusMillis(999).toSeconds(), describeOutlook());
  }

  private String describeOutlook() {
    if (downSince == null) {
      return "";
    }
    if (hasRole) {
      return " (a check still fails)";
    }
    return wasPromoted ? " (still not promoted)" : " (still down)";
  }
}
