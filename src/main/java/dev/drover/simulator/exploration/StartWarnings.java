package dev.drover.simulator.exploration;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.FindingText;
import dev.drover.model.plan.StoppedResource;
import dev.drover.simulator.StepReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds what the reader of an exploration must know about the cluster before the first fault. */
final class StartWarnings {
  private StartWarnings() {}

  /** Returns the enabled services that do not run, or have no promoted instance. */
  static List<StoppedResource> findStopped(StepReport settled) {
    return settled.views().stream()
        .max(Comparator.comparing(view -> view.assessment().quorate()))
        .map(view -> view.decision().explanation().stoppedResources())
        .orElse(List.of());
  }

  /** Returns the warnings as sentences. */
  static List<String> of(List<StoppedResource> stopped, Configuration configuration) {
    List<String> warnings = new ArrayList<>();
    stopped.forEach(service -> warnings.add("Even without a fault, " + service.sentence()));
    List<String> marked = SafeToRunTwice.markedServices(configuration);
    int witnesses = StatedWitnesses.of(configuration).orElse(List.of()).size();
    if (!marked.isEmpty() && configuration.nodes().size() + witnesses > 2) {
      warnings.add(
          "`%s` has no effect for %s, because it works only in a pair without a witness."
              .formatted(SafeToRunTwice.OPTION, FindingText.names(marked)));
    }
    return warnings;
  }
}
