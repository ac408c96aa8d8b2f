package dev.drover.format.xml;

import dev.drover.format.InputException;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import java.io.IOException;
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
          AgentMetadataReader.parameters(AgentMetadataReader.read(agent, metadata))
              .filter(parameter -> AgentMetadataReader.isTrue(parameter, "private"))
              .map(parameter -> parameter.get("name", ""))
              .toList();
      namesByAgent.computeIfAbsent(agent, unknown -> new HashSet<>()).addAll(names);
    } catch (IOException | InputException invalid) {
      // The agent stays unknown.
    }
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
