package dev.drover.simulator.exploration;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that a comparison needs to know of the end of a sequence.
 *
 * @param sequence with the waits after the last fault
 * @param servicesBefore the role of each service on each machine before the last step with a fault
 * @param servicesAfter the same in the end
 */
record Outcome(
    FaultSequence sequence,
    FaultTable.Entry entry,
    List<Violation> violations,
    Configuration configuration,
    Map<String, Map<String, Role>> servicesBefore,
    Map<String, Map<String, Role>> servicesAfter,
    Map<String, Fencing> fencings,
    PlannedActions actions) {
  static Outcome of(
      FaultSequence sequence,
      FaultTable.Entry entry,
      List<Violation> violations,
      List<StepReport> steps) {
    StepReport last = steps.get(steps.size() - 1);
    return new Outcome(
        sequence,
        entry,
        violations,
        last.configuration(),
        steps.get(0).servicesBefore(),
        last.servicesAfter(),
        Fencing.byNode(entry.fenced(), steps),
        PlannedActions.of(steps));
  }

  /** Returns the names of the other outcomes of fencing races that the sequence has chosen. */
  List<String> races() {
    return sequence.faults().stream()
        .filter(fault -> fault.kind() == Fault.Kind.FENCING_RACE)
        .map(Fault::name)
        .toList();
  }

  Optional<Effect> effectOn(String service) {
    return entry.effects().stream().filter(effect -> effect.service().equals(service)).findFirst();
  }

  Optional<Outage> lastingOutageOf(String service) {
    return entry.outages().stream()
        .filter(outage -> outage.service().equals(service) && outage.downtime() == null)
        .findFirst();
  }

  ServicePlacement placementOf(String service) {
    return ServicePlacement.of(service, configuration, servicesAfter);
  }

  /** Whether the last fault has left a service alone. */
  boolean leavesAlone(Effect effect) {
    return !effect.isChange()
        && placementOf(effect.service())
            .equals(ServicePlacement.of(effect.service(), configuration, servicesBefore));
  }
}
