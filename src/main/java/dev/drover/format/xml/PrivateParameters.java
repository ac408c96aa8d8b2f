package dev.drover.format.xml;

import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Knows which parameters OCF agents declare as private. While the metadata of an agent is unknown,
 * all its parameters count as private.
 */
public final class PrivateParameters implements BiPredicate<AgentId, String> {
  private final Map<String, Set<String>> namesByAgent = new HashMap<>();

  /** Returns the agents whose metadata is still needed to mask a configuration. */
  public List<String> findUnknownAgents(Configuration configuration) {
    return ConfigurationSettings.list(configuration).stream()
        .flatMap(setting -> setting.owner().agents().stream())
        .filter(PrivateParameters::isOcf)
        .map(AgentId::toString)
        .filter(agent -> !namesByAgent.containsKey(agent))
        .distinct()
        .toList();
  }

  /** Adds the metadata of an agent, as one node has it. */
  public void add(String agent, String metadata) {
    try {
      List<String> names =
          AgentMetadataReader.read(agent, metadata).parameterNames(Flag.PRIVATE, true);
      namesByAgent.computeIfAbsent(agent, unknown -> new HashSet<>()).addAll(names);
    } catch (InvalidMetadataException invalid) {
      // The agent stays unknown.
    }
  }

  /** Returns a copy for another thread. */
  public PrivateParameters copy() {
    PrivateParameters copy = new PrivateParameters();
    namesByAgent.forEach((agent, names) -> copy.namesByAgent.put(agent, new HashSet<>(names)));
    return copy;
  }

  /** Returns whether an agent's metadata is known, and declares a parameter as private. */
  public boolean isDeclared(AgentId agent, String parameter) {
    return namesByAgent.getOrDefault(agent.toString(), Set.of()).contains(parameter);
  }

  @Override
  public boolean test(AgentId agent, String parameter) {
    return namesByAgent.containsKey(agent.toString()) ? isDeclared(agent, parameter) : isOcf(agent);
  }

  private static boolean isOcf(AgentId agent) {
    return "ocf".equals(agent.standard());
  }
}
