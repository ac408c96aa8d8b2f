package dev.drover.daemon.command;

import dev.drover.daemon.command.NodeSurvey.Question;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.model.config.Configuration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Asks the reachable nodes which parameters of agents are private. On the event loop only. */
final class PrivateParameterSurvey {
  /** Beyond this limit, only some nodes are asked for each agent. */
  private static final int MAX_QUESTIONS = 300;

  private final NodeSurvey survey;

  /** Is collected again after each new configuration, because agents may have changed. */
  private PrivateParameters privateParameters = new PrivateParameters();

  PrivateParameterSurvey(NodeSurvey survey) {
    this.survey = survey;
  }

  void forget() {
    privateParameters = new PrivateParameters();
  }

  /** Asks the nodes which parameters of a configuration are private. */
  void findPrivate(
      Configuration configuration, String requestedBy, Consumer<PrivateParameters> onFound) {
    PrivateParameters known = privateParameters;
    survey.ask(
        questions(known.findUnknownAgents(configuration), survey.answeringNodes(configuration)),
        requestedBy,
        responses -> {
          responses.forEach(
              (question, response) ->
                  known.add(
                      question.arguments().getOrDefault(AgentQuestionHandler.AGENT, ""),
                      response.text()));
          onFound.accept(known);
        });
  }

  private static List<Question> questions(Collection<String> agents, List<String> nodes) {
    return nodes.stream()
        .flatMap(
            node ->
                agents.stream()
                    .map(
                        agent ->
                            new Question(
                                node,
                                AgentQuestionHandler.METADATA_COMMAND,
                                Map.of(AgentQuestionHandler.AGENT, agent))))
        .limit(MAX_QUESTIONS)
        .toList();
  }
}
