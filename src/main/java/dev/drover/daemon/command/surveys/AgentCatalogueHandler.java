package dev.drover.daemon.command.surveys;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.ListInstalledAgents;
import dev.drover.protocol.MemberRequest.NodeQuestion;
import dev.drover.protocol.MemberRequest.ReadMetadata;
import dev.drover.protocol.OperatorRequest.ListAgents;
import dev.drover.protocol.OperatorRequest.ShowAgentMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows operators which agents the nodes have, and what the agents do. On the event loop only. */
public final class AgentCatalogueHandler {

  private final NodeSurvey survey;

  public AgentCatalogueHandler(NodeSurvey survey) {
    this.survey = survey;
  }

  /**
   * Responds with a line for each agent. If only some of the nodes that answer have it, their names
   * follow after spaces.
   */
  public void list(ListAgents command, LeaderCommandContext request) {
    survey.ask(
        questions(new ListInstalledAgents()),
        request.requestedBy(),
        responses -> {
          Map<String, List<String>> nodesByAgent = new TreeMap<>();
          responses.forEach((question, response) ->
              response
                  .text()
                  .lines()
                  .forEach(agent ->
                      nodesByAgent
                          .computeIfAbsent(agent, name -> new ArrayList<>())
                          .add(question.node())));
          request.respondOk(
              nodesByAgent.entrySet().stream()
                  .map(agent ->
                      agent.getValue().size() == responses.size()
                          ? agent.getKey()
                          : agent.getKey() + " " + String.join(" ", agent.getValue()))
                  .collect(Collectors.joining("\n")));
        });
  }

  /** Responds with the metadata that the first node with this agent reports. */
  public void showMetadata(ShowAgentMetadata command, LeaderCommandContext request) {
    survey.ask(
        questions(new ReadMetadata(command.agent())),
        request.requestedBy(),
        responses ->
            request.respond(
                responses.values().stream()
                    .findFirst()
                    .map(response -> CommandResponse.ok(response.text()))
                    .orElseGet(() ->
                        CommandResponse.rejected(
                            "no node has metadata for `%s`".formatted(command.agent())))));
  }

  private List<Question> questions(NodeQuestion request) {
    return survey.answeringNodes().stream().map(node -> new Question(node, request)).toList();
  }
}
