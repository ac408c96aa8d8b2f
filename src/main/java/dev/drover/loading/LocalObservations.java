package dev.drover.loading;

import dev.drover.change.ObservationCollector;
import dev.drover.executor.InstalledAgents;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.FindingText;
import dev.drover.verification.Observations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds out what the agents on this machine tell about the configuration in a file. */
public final class LocalObservations {
  private LocalObservations() {}

  /** Asks the agents that are installed. */
  public static Observations collect(Configuration configuration, LocalAgents agents) {
    ObservationCollector collector = new ObservationCollector(configuration);
    InstalledAgents installed = agents.installed();
    Set<String> withMetadata = collector.agentsWithMetadata();
    for (String name : withMetadata) {
      AgentId agent = AgentId.parse(name);
      if (installed.isInstalled(agent)) {
        addMetadata(agent, agents, collector);
      } else {
        addIfMissing(agent, installed.findAgents(agent.standard()), collector);
      }
    }
    Set<String> others = collector.agents();
    others.removeAll(withMetadata);
    if (!others.isEmpty()) {
      collector.addUnchecked(
          "%s: only the nodes of a running cluster know them".formatted(FindingText.names(others)));
    }
    return collector.collect("this machine has no metadata for them");
  }

  private static void addMetadata(
      AgentId agent, LocalAgents agents, ObservationCollector collector) {
    try {
      collector.addMetadata(agent.toString(), agents.printMetadata(agent));
    } catch (InvalidMetadataException invalid) {
      // The agent is listed as not checked.
    }
  }

  /**
   * This machine need not be a node. An agent therefore counts as missing only if others of its
   * provider are here, or one with nearly its name.
   */
  private static void addIfMissing(
      AgentId agent, Set<String> installed, ObservationCollector collector) {
    List<AgentId> others = installed.stream().map(AgentId::parse).toList();
    boolean hasProvider =
        agent.provider() != null
            && others.stream()
                .anyMatch(other -> Objects.equals(other.provider(), agent.provider()));
    Map<String, String> byName = new LinkedHashMap<>();
    others.forEach(other -> byName.putIfAbsent(ownName(other), other.toString()));
    Optional<String> similar =
        Optional.ofNullable(byName.get(ownName(agent)))
            .or(() -> SpellingSuggestion.closest(ownName(agent), byName.keySet()).map(byName::get));
    if (hasProvider || similar.isPresent()) {
      collector.addMissing(agent.toString(), "", similar.orElse(""));
    }
  }

  /** Leaves out what many agents have in common, which would make all of them similar. */
  private static String ownName(AgentId agent) {
    return agent.type().replaceFirst("^fence_", "");
  }
}
