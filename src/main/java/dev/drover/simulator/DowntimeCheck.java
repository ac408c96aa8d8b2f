package dev.drover.simulator;

import dev.drover.model.DurationFormat;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.scenario.Expectation.LongestDowntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks how long a resource was down, as timelines count it. */
final class DowntimeCheck {
  private DowntimeCheck() {}

  /**
   * Describes what is true instead; empty if the expectation passes. An outage counts whole for the
   * step in which it ends.
   *
   * @param steps the checked step, after all earlier ones
   */
  static Optional<String> findMismatch(LongestDowntime expected, List<StepReport> steps) {
    StepReport step = steps.get(steps.size() - 1);
    List<OutagePeriod> outages = new ArrayList<>();
    for (String service :
        ServiceNames.primitivesOf(step.configuration(), expected.resource()).toList()) {
      Availability availability = new Availability(service, steps);
      if (availability.state() == Availability.State.NEVER_RAN) {
        return Optional.of(service + " never ran");
      }
      if (availability.state() != Availability.State.SERVING) {
        return Optional.of(service + " is still down");
      }
      outages.addAll(availability.endedOutages());
    }
    outages.removeIf(outage -> !outage.end().isAfter(step.startTime()));
    Duration downtime = OutagePeriod.total(OutagePeriod.union(outages));
    return downtime.compareTo(expected.limit()) > 0
        ? Optional.of(expected.resource() + " was down for " + DurationFormat.format(downtime))
        : Optional.empty();
  }
}
