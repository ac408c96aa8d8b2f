package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.command.NodeSurvey.Question;
import dev.drover.daemon.command.check.ChangedResources;
import dev.drover.daemon.command.check.ParameterProblemFinder.ParameterProblem;
import dev.drover.daemon.core.ConfigurationTextReader;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.model.config.Configuration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the reachable nodes which parameters the agents of new and changed resources have, before a
 * configuration is accepted. Nodes that do not answer block nothing. On the event loop only.
 */
final class AgentParameterCheck {
  /** Beyond this limit, only some nodes are asked for each agent. */
  private static final int MAX_QUESTIONS = 300;

  private final NodeSurvey survey;

  /** The file that was accepted last, because it is applied right after its preview. */
  private @Nullable ConfigurationFile acceptedFile;

  /** Is collected again after each new configuration, because agents may have changed. */
  private PrivateParameters privateParameters = new PrivateParameters();

  AgentParameterCheck(NodeSurvey survey) {
    this.survey = survey;
  }

  /** Rejects a configuration with unknown or missing parameters, unless the operator forces it. */
  void check(
      ConfigurationFile file,
      Configuration configuration,
      LeaderCommandContext request,
      Runnable onAccepted) {
    privateParameters = new PrivateParameters();
    ChangedResources changed =
        file.isForced() || file.equals(acceptedFile)
            ? ChangedResources.none()
            : ChangedResources.find(request.state().configuration(), configuration);
    survey.ask(
        questions(changed.agents(), survey.answeringNodes(configuration)),
        request.requestedBy(),
        responses -> {
          List<ParameterProblem> problems = changed.findProblems(readMetadata(responses));
          if (problems.isEmpty()) {
            acceptedFile = file;
            onAccepted.run();
          } else {
            request.respond().accept(CommandResponse.invalid(describe(file, problems)));
          }
        });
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

  /** Returns the different metadata of each agent by its name. Invalid ones are ignored. */
  private static Map<String, Set<AgentMetadata>> readMetadata(
      Map<Question, CommandResponse> responses) {
    Map<String, Set<String>> textsByAgent = new LinkedHashMap<>();
    responses.forEach(
        (question, response) ->
            textsByAgent
                .computeIfAbsent(
                    question.arguments().getOrDefault(AgentQuestionHandler.AGENT, ""),
                    agent -> new LinkedHashSet<>())
                .add(response.text()));
    Map<String, Set<AgentMetadata>> metadata = new HashMap<>();
    textsByAgent.forEach(
        (agent, texts) -> {
          Set<AgentMetadata> valid = new LinkedHashSet<>();
          for (String text : texts) {
            try {
              valid.add(AgentMetadataReader.read(agent, text));
            } catch (InvalidMetadataException invalid) {
              // Such an agent cannot say which parameters it has.
            }
          }
          metadata.put(agent, valid);
        });
    return metadata;
  }

  private static String describe(ConfigurationFile file, List<ParameterProblem> problems) {
    return ChangedResources.describe(
            file.name(),
            ConfigurationTextReader.isCibName(file.name()) ? "" : file.text(),
            problems)
        + "\nhint: use `--force` to accept unknown parameters";
  }
}
