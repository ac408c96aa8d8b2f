package dev.drover.cli.agents;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.loading.LocalAgents;
import dev.drover.model.AgentId;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ListAgents;
import dev.drover.protocol.OperatorRequest.ShowAgentMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Finds agents and their metadata: on this machine, or with {@code --site} on a cluster's nodes.
 */
final class AgentSource {
  @Option(
      names = "--site",
      paramLabel = "FILE",
      description =
          "Query the nodes of the cluster in this operator's site file (default: only this machine).")
  private @Nullable Path site;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Returns all agents by their names. If only some nodes of a cluster have an agent, the value
   * contains their names.
   */
  Map<String, List<String>> findAgents() throws IOException, InputException {
    Map<String, List<String>> agents = new LinkedHashMap<>();
    Path selected = site;
    if (selected == null) {
      LocalAgents.inUsualFolders()
          .installed()
          .findAll()
          .forEach(agent -> agents.put(agent, List.of()));
    } else {
      send(selected, new ListAgents())
          .lines()
          .map(line -> List.of(line.split(" ")))
          .forEach(words -> agents.put(words.get(0), words.subList(1, words.size())));
    }
    return agents;
  }

  /**
   * Returns the metadata of an agent.
   *
   * @param name the name as it is configured, or only the type, such as {@code IPaddr2}
   * @throws UsageException if there is no such agent, or if the type is ambiguous
   */
  NamedMetadata findMetadata(String name) throws IOException, InputException {
    AgentId agent = AgentId.parse(findName(name));
    try {
      return new NamedMetadata(
          agent, AgentMetadataReader.read(agent.toString(), printMetadata(agent)));
    } catch (InvalidMetadataException invalid) {
      throw new UsageException("`%s` has no metadata: %s".formatted(agent, invalid.getMessage()));
    }
  }

  /** An agent's metadata, and the name under which it is configured. */
  record NamedMetadata(AgentId agent, AgentMetadata metadata) {}

  private String findName(String name) throws IOException, InputException {
    List<String> agents = List.copyOf(findAgents().keySet());
    List<String> matches =
        agents.stream()
            .filter(agent -> agent.equals(name) || agent.endsWith(":" + name))
            .filter(agent -> !agent.startsWith("systemd:") || agent.equals(name))
            .toList();
    if (matches.isEmpty()) {
      throw UsageException.unknownWord(
          name,
          "an installed agent",
          name.contains(":")
              ? agents
              : agents.stream().map(agent -> AgentId.parse(agent).type()).toList());
    }
    if (matches.size() > 1) {
      throw new UsageException(
          "found `%s`, expected one of %s".formatted(name, String.join(", ", matches)));
    }
    return matches.get(0);
  }

  private String printMetadata(AgentId agent)
      throws IOException, InputException, InvalidMetadataException {
    Path selected = site;
    if (selected != null) {
      return send(selected, new ShowAgentMetadata(agent.toString()));
    }
    return LocalAgents.inUsualFolders().printMetadata(agent);
  }

  /**
   * Sends a command to the cluster.
   *
   * @throws UsageException if the cluster rejects it
   */
  private String send(Path siteFile, OperatorRequest request) throws IOException, InputException {
    CommandResponse response = SiteOption.of(siteFile, spec).createSender().send(request);
    if (response.exitCode() != ExitCode.OK.number()) {
      throw new UsageException(response.text());
    }
    return response.text();
  }
}
