package dev.drover.cli.console;

import dev.drover.cli.console.StatusDocument.Prediction;
import dev.drover.cli.console.StatusDocument.Readiness;
import dev.drover.cli.console.StatusDocument.ServiceReadiness;
import dev.drover.cli.console.StatusDocument.Takeover;
import dev.drover.format.report.ReadinessJson;
import dev.drover.model.status.FaultPrediction.Trigger;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says in a few words whether a service could fail over. */
final class FailoverOutlook {
  private static final Badge UNKNOWN = new Badge(Tone.NEUTRAL, "unknown");

  private final Map<String, ServiceReadiness> services = new HashMap<>();

  /** Why the predictions cannot be relied on; null if they can. */
  private final @Nullable String limitation;

  FailoverOutlook(@Nullable Readiness readiness) {
    limitation = readiness == null ? null : readiness.limitation();
    if (readiness != null) {
      readiness.services().forEach(service -> services.put(service.name(), service));
    }
  }

  Badge describe(String name, ServiceState state) {
    ServiceReadiness service = services.get(name);
    if (state.isInactive()) {
      return new Badge(Tone.NEUTRAL, "it does not run");
    } else if (state == ServiceState.UNKNOWN) {
      return service != null && service.isAtRisk() ? new Badge(Tone.WARNING, "not now") : UNKNOWN;
    } else if (service != null && service.isRunning() && service.isAtRisk()) {
      // As in the status, a known obstacle counts until a later simulation has found it gone.
      return describeObstacle(service);
    } else if ("outdated".equals(limitation)) {
      return new Badge(Tone.NEUTRAL, "being checked");
    } else if (service == null) {
      return UNKNOWN;
    } else if (!service.isRunning()) {
      return new Badge(Tone.WARNING, "no: it is down already");
    } else if (!service.isComplete() || (limitation != null && !limitation.equals("incomplete"))) {
      return UNKNOWN;
    }
    return service.needsFailover()
        ? describeTakeover(service)
        : new Badge(Tone.NEUTRAL, "no other node is intended");
  }

  private static Badge describeObstacle(ServiceReadiness service) {
    String cause =
        service.faults().stream()
            .flatMap(fault -> Stream.ofNullable(fault.cause()))
            .findFirst()
            .map(": "::concat)
            .orElse("");
    return new Badge(Tone.WARNING, "no" + cause);
  }

  private static Badge describeTakeover(ServiceReadiness service) {
    Takeover takeover = service.takeover();
    if (takeover != null && takeover.hasFailed()) {
      return new Badge(
          Tone.WARNING, "yes, but it left %s after a failure".formatted(takeover.node()));
    } else if (takeover != null && takeover.lastRun() == null) {
      return new Badge(Tone.WARNING, "yes, but it has never run on " + takeover.node());
    }
    String result =
        service.faults().stream()
            .filter(fault -> fault.fault().equals(ReadinessJson.labelOf(Trigger.POWER_LOSS)))
            .map(Prediction::result)
            .findFirst()
            .map(": "::concat)
            .orElse("");
    return new Badge(Tone.OK, "yes" + result);
  }
}
