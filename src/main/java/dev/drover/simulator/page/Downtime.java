package dev.drover.simulator.page;

import dev.drover.model.plan.ResourceAssessment;
import dev.drover.simulator.Availability;
import dev.drover.simulator.StepReport;
import java.util.List;

/** Describes how long the services of a scenario were down. */
final class Downtime {
  private Downtime() {}

  /** Returns all services of a scenario with their downtimes. */
  static String describeAll(List<StepReport> steps) {
    List<String> downtimes =
        findServices(steps).stream()
            .map(service -> service + " " + describe(new Availability(service, steps)))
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

  private static String describe(Availability availability) {
    String time = availability.downtime().plusMillis(999).toSeconds() + " s";
    return switch (availability.state()) {
      case NEVER_RAN -> "never ran";
      case SERVING -> time;
      case DOWN -> time + " (still down)";
      case NOT_PROMOTED -> time + " (still not promoted)";
      case UNREACHABLE -> time + " (still without a network)";
      case HALF_STOPPED ->
          time
              + " (its %s has failed)"
                  .formatted(availability.hasOnlyDemotionFailed() ? "demotion" : "stop");
      case WITHOUT_INSTANCE -> time + " (still without an instance that it needs)";
      case FAILING_CHECK -> time + " (a check still fails)";
    };
  }
}
