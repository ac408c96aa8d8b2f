package dev.drover.cli.configuration;

import dev.drover.cli.common.LocalAgents;
import dev.drover.cli.configuration.edit.AgentAdvice;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ShowAgentMetadata;
import dev.drover.executor.InvalidMetadataException;
import dev.drover.format.InputException;
import dev.drover.model.AgentId;
import java.io.IOException;
import java.util.Optional;

/** Asks an agent for its advice: on the nodes of a cluster, or for a file on this machine. */
record AgentAdviceReader(SourceOptions source) {
  /** Returns the advice; {@link AgentAdvice#NONE} if the agent's metadata are unavailable. */
  AgentAdvice read(AgentId agent) throws IOException, InputException {
    if (!AgentAdvice.hasMetadata(agent)) {
      return AgentAdvice.forService(agent);
    }
    Optional<String> metadata = source.file() == null ? askCluster(agent) : askLocalAgent(agent);
    try {
      if (metadata.isPresent()) {
        return AgentAdvice.read(agent, metadata.get());
      }
    } catch (InputException invalid) {
      // Invalid metadata count as missing ones.
    }
    return AgentAdvice.NONE;
  }

  private Optional<String> askCluster(AgentId agent) throws IOException, InputException {
    try (ClusterStore store = source.openCluster(false)) {
      return Optional.of(store.request(new ShowAgentMetadata(agent.toString())))
          .filter(response -> response.exitCode() == CommandResponse.OK)
          .map(CommandResponse::text);
    }
  }

  private static Optional<String> askLocalAgent(AgentId agent) {
    LocalAgents agents = LocalAgents.inUsualFolders();
    try {
      return agents.installed().isInstalled(agent)
          ? Optional.of(agents.printMetadata(agent))
          : Optional.empty();
    } catch (InvalidMetadataException invalid) {
      return Optional.empty();
    }
  }
}
