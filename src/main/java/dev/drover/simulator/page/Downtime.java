package dev.drover.simulator.page;

import dev.drover.model.Role;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the outages of a service after its first start, by the true state of the machines. Once
 * it was promoted, it is available only in that role.
 */
final class Downtime {
  private final String service;
  private boolean wasPromoted;
  private Set<String> servingNodes = Set.of();
  private @Nullable Instant lastStart;
  private @Nullable Instant downSince;
  private Duration total = Duration.ZERO;

  Downtime(String service, List<StepReport> steps) {
    this.service = service;
    for (StepReport step : steps) {
      observe(step, step.startTime(), step.servicesBefore());
      step.stateChanges().forEach(change -> observe(step, change.time(), change.runningServices()));
    }
  }

  private void observe(StepReport step, Instant time, Map<String, Map<String, Role>> running) {
    Map<String, Role> roles = SimulatedMachines.rolesByMachine(running, service);
    wasPromoted |= roles.containsValue(Role.PROMOTED);
    roles.values().removeIf(role -> wasPromoted && role != Role.PROMOTED);
    if (!servingNodes.containsAll(roles.keySet())) {
      total = downSince == null ? total : total.plus(Duration.between(downSince, time));
      downSince = null;
      lastStart = time;
    } else if (roles.isEmpty() && !servingNodes.isEmpty()) {
      downSince = findOutageStart(step, time);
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
    String outlook = wasPromoted ? " (still not promoted)" : " (still down)";
    return "%s %d s%s"
        .formatted(service, sum.plusMillis(999).toSeconds(), downSince == null ? "" : outlook);
  }
}
