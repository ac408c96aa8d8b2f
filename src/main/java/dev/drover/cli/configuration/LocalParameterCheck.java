package dev.drover.cli.configuration;

import dev.drover.cli.common.AgentCatalogue;
import dev.drover.daemon.command.check.ChangedResources;
import dev.drover.daemon.command.check.ParameterProblemFinder.ParameterProblem;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the parameters in a changed file with the metadata of the agents on this machine. An agent
 * that is not installed here may still be on the nodes of the cluster.
 */
final class LocalParameterCheck {
  private final AgentCatalogue agents;

  LocalParameterCheck(AgentCatalogue agents) {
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
  Outcome check(String file, Configuration before, Configuration after) {
    ChangedResources changed = ChangedResources.find(before, after);
    Map<String, Set<AgentMetadata>> metadata = new HashMap<>();
    List<String> warnings = new ArrayList<>();
    for (String name : changed.agents()) {
      AgentId agent = AgentId.parse(name);
      if (!agents.isInstalled(agent)) {
        warnings.add("`%s` is not installed here: its parameters were not checked".formatted(name));
        continue;
      }
      try {
        metadata.put(name, Set.of(agents.readMetadata(agent)));
      } catch (InvalidMetadataException invalid) {
        warnings.add("`%s` has no usable metadata: %s".formatted(name, invalid.getMessage()));
      }
    }
    List<ParameterProblem> problems = new ArrayList<>(changed.findProblems(metadata));
    // A problem that a resource had before is no reason to reject a change of something else.
    problems.removeAll(
        ChangedResources.find(/* before= */ after, /* after= */ before).findProblems(metadata));
    return new Outcome(
        problems.isEmpty()
            ? ""
            : ChangedResources.describe(file, "", problems)
                + "\nhint: use `--force` to accept unknown parameters",
        warnings);
  }
}
