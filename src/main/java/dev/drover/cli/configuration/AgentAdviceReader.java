package dev.drover.cli.configuration;

import dev.drover.change.AgentCatalogue;
import dev.drover.change.ClusterStore;
import dev.drover.change.edit.AgentAdvice;
import dev.drover.format.InputException;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ListAgents;
import dev.drover.protocol.OperatorRequest.ShowAgentMetadata;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** Asks an agent for its advice: on the nodes of a cluster, or for a file on this machine. */
final class AgentAdviceReader {

  private final SourceOptions source;
  private final AgentCatalogue agents;

  AgentAdviceReader(SourceOptions source, AgentCatalogue agents) {
    this.source = source;
    this.agents = agents;
  }

  /**
   * Returns the full name of a resource agent.
   *
   * @param name the full name, or the type of exactly one installed agent in any case
   */
  String findFullName(String name) throws IOException, InputException {
    if (name.contains(":")) {
      return name;
    }
    List<AgentId> installed =
        findAll().stream().map(AgentId::parse).filter(agent -> !agent.isFenceDevice()).toList();
    List<String> matches =
        installed.stream()
            .filter(agent -> agent.type().equalsIgnoreCase(name))
            .map(AgentId::toString)
            .sorted()
            .toList();
    if (matches.size() == 1) {
      return matches.get(0);
    }
    String place = source.file() == null ? "the cluster" : "this machine";
    throw matches.isEmpty()
        ? new InputException(
            place,
            name,
            "an installed agent, or a full name such as `ocf:PROVIDER:TYPE`",
            SpellingSuggestion.hint(name, installed.stream().map(AgentId::type).toList()))
        : new InputException(
            place, name, "the name of only one agent", "use one of " + String.join(", ", matches));
  }

  private Collection<String> findAll() throws IOException, InputException {
    if (source.file() != null) {
      return agents.findAll();
    }
    try (ClusterStore store = source.openCluster(false)) {
      return store.send(new ListAgents()).lines().map(line -> line.split(" ", 2)[0]).toList();
    }
  }

  /** Returns the advice; {@link AgentAdvice#NONE} if the agent's metadata are unavailable. */
  AgentAdvice read(AgentId agent) throws IOException, InputException {
    if (!AgentAdvice.hasMetadata(agent)) {
      return AgentAdvice.forService(agent);
    }
    try {
      if (source.file() == null) {
        return askCluster(agent);
      }
      return agents.isInstalled(agent)
          ? AgentAdvice.read(agent, agents.readMetadata(agent))
          : AgentAdvice.NONE;
    } catch (InvalidMetadataException invalid) {
      return AgentAdvice.NONE;
    }
  }

  private AgentAdvice askCluster(AgentId agent)
      throws IOException, InputException, InvalidMetadataException {
    try (ClusterStore store = source.openCluster(false)) {
      CommandResponse response = store.request(new ShowAgentMetadata(agent.toString()));
      return response.succeeded()
          ? AgentAdvice.read(agent, AgentMetadataReader.read(agent.toString(), response.text()))
          : AgentAdvice.NONE;
    }
  }
}
