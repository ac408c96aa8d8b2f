package dev.drover.change;

import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import java.util.Set;

/** Port: finds the agents that commands on files can ask for their metadata. */
public interface AgentCatalogue {
  /** Returns the names of all agents, as they are configured. */
  Set<String> findAll();

  boolean isInstalled(AgentId agent);

  AgentMetadata readMetadata(AgentId agent) throws InvalidMetadataException;
}
