package dev.drover.cli.configuration;

import dev.drover.cli.common.LocalAgents;
import dev.drover.cli.configuration.edit.AgentAdvice;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ShowAgentMetadata;
import dev.drover.format.InputException;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import java.io.IOException;

/** Asks an agent for its advice: on the nodes of a cluster, or for a file on this machine. */
record AgentAdviceReader(SourceOptions source) {
  /** Returns the advice; {@link AgentAdvice#NONE} if the agent's metadata are unavailable. */
  AgentAdvice read(AgentId agent) throws IOException, InputException {
    if (!AgentAdvice.hasMetadata(agent)) {
      return AgentAdvice.forService(agent);
    }
    try {
      if (source.file() == null) {
        return askCluster(agent);
      }
      LocalAgents agents = LocalAgents.inUsualFolders();
      return agents.installed().isInstalled(agent)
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
