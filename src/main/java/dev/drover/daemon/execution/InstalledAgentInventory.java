package dev.drover.daemon.execution;

import dev.drover.executor.InstalledAgents;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.AgentId;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports to a leader which configured agents are not installed on this node. */
public final class InstalledAgentInventory {

  /** Separates a missing agent from the suggested one. */
  private static final String SUGGESTION_SEPARATOR = " ";

  private InstalledAgentInventory() {}

  /** Returns the agents that are installed in the directories of a site file. */
  public static InstalledAgents installedAgents(SiteConfiguration site) {
    SiteConfiguration.ResourceAgents agents = site.resourceAgents();
    return new InstalledAgents(
        agents.ocfFolder(),
        agents.initScriptFolder(),
        agents.fenceAgentFolders(),
        InstalledAgents.SYSTEMD_UNIT_FOLDERS,
        ComposeAgent.DEFAULT_FOLDERS);
  }

  /**
   * Answers a request with a line for each missing agent, followed by the most similar installed
   * agent.
   */
  public static CommandResponse findMissingAgents(InstalledAgents installed, List<String> agents) {
    String text =
        agents.stream()
            .sorted()
            .map(AgentId::parse)
            .filter(agent -> !installed.isInstalled(agent))
            .map(agent ->
                agent
                    + SpellingSuggestion.closest(
                            agent.toString(), installed.findAgents(agent.standard()))
                        // A masked unit is listed, and would be the closest to its own name.
                        .filter(suggestion -> installed.isInstalled(AgentId.parse(suggestion)))
                        .map(suggestion -> SUGGESTION_SEPARATOR + suggestion)
                        .orElse(""))
            .collect(Collectors.joining("\n"));
    return CommandResponse.ok(text);
  }

  /**
   * Reads the missing agents from a response, each with the most similar installed agent, or an
   * empty string.
   */
  public static Map<String, String> readMissingAgents(CommandResponse response) {
    Map<String, String> missing = new TreeMap<>();
    response
        .text()
        .lines()
        .map(line -> line.split(SUGGESTION_SEPARATOR, 2))
        .forEach(words -> missing.put(words[0], words.length == 2 ? words[1] : ""));
    return missing;
  }
}
