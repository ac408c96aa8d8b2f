package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.command.NodeSurvey.Question;
import dev.drover.daemon.execution.InstalledAgentInventory;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Asks the reachable nodes whether they have the new agents of a configuration, before the
 * configuration is accepted. On the event loop only.
 */
final class AgentAvailabilityCheck {
  private final NodeSurvey survey;

  AgentAvailabilityCheck(NodeSurvey survey) {
    this.survey = survey;
  }

  /**
   * Rejects a configuration with an agent that no node has, unless the operator forces it.
   *
   * @param onAccepted receives the warnings if the configuration is accepted
   */
  void check(
      Configuration configuration,
      boolean isForced,
      LeaderCommandContext request,
      Consumer<List<String>> onAccepted) {
    findMissing(
        request.state().configuration(),
        configuration,
        request.requestedBy(),
        missing -> {
          if (missing.error().isEmpty() || isForced) {
            onAccepted.accept(missing.warnings());
          } else {
            request.respond().accept(CommandResponse.invalid(missing.error()));
          }
        });
  }

  private void findMissing(
      Configuration before, Configuration after, String by, Consumer<MissingAgents> onFound) {
    Map<String, List<String>> newAgents = newAgents(before, after);
    List<String> nodes =
        RemoteNodes.declaredIn(after).nodes().stream().map(NodeConfig::name).toList();
    Map<String, String> agentNames = new TreeMap<>();
    newAgents.keySet().forEach(agent -> agentNames.put(agent, ""));
    List<Question> questions =
        newAgents.isEmpty()
            ? List.of()
            : survey.answeringNodes(after).stream()
                .map(node -> new Question(node, InstalledAgentInventory.COMMAND, agentNames))
                .toList();
    survey.ask(
        questions,
        by,
        responses -> {
          Map<String, Map<String, String>> missingByNode = new HashMap<>();
          responses.forEach(
              (question, response) ->
                  missingByNode.put(
                      question.node(), InstalledAgentInventory.readMissingAgents(response)));
          onFound.accept(MissingAgents.compare(newAgents, nodes, missingByNode));
        });
  }

  /** Returns the agents that resources did not use before, each with those resources. */
  private static Map<String, List<String>> newAgents(Configuration before, Configuration after) {
    Map<String, AgentId> knownAgents = agentsByResource(before);
    Map<String, List<String>> newAgents = new TreeMap<>();
    agentsByResource(after)
        .forEach(
            (resource, agent) -> {
              if (!agent.equals(knownAgents.get(resource))) {
                newAgents
                    .computeIfAbsent(agent.toString(), name -> new ArrayList<>())
                    .add(resource);
              }
            });
    return newAgents;
  }

  private static Map<String, AgentId> agentsByResource(Configuration configuration) {
    Map<String, AgentId> agents = new TreeMap<>();
    configuration
        .allResources()
        .forEach(
            resource -> {
              AgentId agent = resource.agent();
              if (agent != null && !agent.isRemoteConnection()) {
                agents.put(resource.id(), agent);
              }
            });
    return agents;
  }

  /**
   * Lists which agents of a configuration are missing on which nodes.
   *
   * @param error why the configuration is rejected; empty if it is accepted
   * @param warnings a line for each agent that is missing on some nodes
   */
  record MissingAgents(String error, List<String> warnings) {
    /**
     * Evaluates the responses of the nodes. A node without a response counts as having all agents.
     *
     * @param resources the resources that use each new agent, by the agent's name
     * @param nodes all nodes that may run resources
     * @param answers the missing agents of each node, each with the most similar installed one
     */
    static MissingAgents compare(
        Map<String, List<String>> resources,
        Collection<String> nodes,
        Map<String, Map<String, String>> answers) {
      List<String> errors = new ArrayList<>();
      List<String> warnings = new ArrayList<>();
      new TreeMap<>(resources)
          .forEach(
              (agent, users) -> {
                List<String> nodesWithoutAgent =
                    new TreeSet<>(nodes)
                        .stream()
                            .filter(node -> answers.getOrDefault(node, Map.of()).containsKey(agent))
                            .toList();
                String description = "`%s` of `%s`".formatted(agent, String.join("`, `", users));
                if (nodesWithoutAgent.isEmpty()) {
                  return;
                }
                if (nodesWithoutAgent.size() < nodes.size()) {
                  warnings.add(
                      "%s is not installed on %s: it cannot run there"
                          .formatted(description, String.join(", ", nodesWithoutAgent)));
                  return;
                }
                String closest =
                    nodesWithoutAgent.stream()
                        .map(node -> answers.getOrDefault(node, Map.of()).getOrDefault(agent, ""))
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .map(name -> "\nhint: did you mean `" + name + "`?")
                        .orElse("");
                errors.add(
                    "%s is not installed on any node%s%nhint: use `--force` if you will install it later"
                        .formatted(description, closest));
              });
      return new MissingAgents(String.join("\n", errors), warnings);
    }
  }
}
