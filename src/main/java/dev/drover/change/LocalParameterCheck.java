package dev.drover.change;

import dev.drover.format.StatePositionFinder;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.preview.DecisionFunction;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the parameters in a changed file with the metadata of the agents on this machine. An agent
 * that is not installed here may still be on the nodes of the cluster.
 */
public final class LocalParameterCheck {
  private final AgentCatalogue agents;

  public LocalParameterCheck(AgentCatalogue agents) {
    this.agents = agents;
  }

  /**
   * What a check has found.
   *
   * @param error why the change is rejected; empty if it is accepted
   * @param warnings a line for each agent that is not installed here
   */
  record Outcome(String error, List<String> warnings) {}

  /** Checks the new and changed resources of a file. */
  Outcome check(Configuration before, ClusterState after, DecisionFunction rules) {
    ObservationCollector former = new ObservationCollector(before);
    ObservationCollector present = new ObservationCollector(after.configuration());
    Set<String> changed = present.agentsWithMetadata();
    changed.retainAll(ObservationCollector.changedAgents(before, after.configuration()));
    List<String> warnings = new ArrayList<>();
    for (String name : changed) {
      AgentId agent = AgentId.parse(name);
      if (!agents.isInstalled(agent)) {
        warnings.add("`%s` is not installed here: its parameters were not checked".formatted(name));
        continue;
      }
      try {
        AgentMetadata metadata = agents.readMetadata(agent);
        former.addMetadata(name, metadata);
        present.addMetadata(name, metadata);
      } catch (InvalidMetadataException invalid) {
        warnings.add("`%s` has no usable metadata: %s".formatted(name, invalid.getMessage()));
      }
    }
    Instant now = FileStore.timeOf(after);
    Optional<String> rejection =
        present
            .collect("")
            .mistakesSince(former.collect(""))
            .map(added -> Verification.of(rules.decide(after, now), after, now, added, List.of()))
            .flatMap(
                found -> VerificationReport.rejection(found.findings(), StatePositionFinder.NONE));
    return new Outcome(rejection.orElse(""), warnings);
  }
}
