package dev.drover.daemon.command.surveys;

import dev.drover.analysis.switchover.EndpointAnswer.Result;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.executor.check.CheckTrial;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.TryCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Has nodes ask a service at the address of its clients. On the event loop only. */
public final class EndpointSurvey {
  /** One node with a strict firewall must not decide alone, and a thousand must not all ask. */
  private static final int MAX_OTHER_NODES = 3;

  private static final int MAX_ENDPOINTS = 10;

  /** Longer than the timeout of {@link ClientEndpoint#toCheck}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final NodeSurvey survey;
  private final String self;

  public EndpointSurvey(NodeSurvey survey, String self) {
    this.survey = survey;
    this.self = self;
  }

  /**
   * Asks once at each endpoint.
   *
   * @param host the node that runs the service
   * @param onFinished receives a result for each endpoint
   */
  public void ask(
      List<ClientEndpoint> endpoints,
      String host,
      Configuration configuration,
      Consumer<Map<ClientEndpoint, Result>> onFinished) {
    List<String> others =
        survey.answeringNodes(configuration).stream()
            .filter(node -> !node.equals(host))
            .limit(MAX_OTHER_NODES)
            .toList();
    List<Question> questions = new ArrayList<>();
    for (ClientEndpoint endpoint : endpoints.stream().limit(MAX_ENDPOINTS).toList()) {
      questions.add(toQuestion(host, endpoint));
      others.forEach(node -> questions.add(toQuestion(node, endpoint)));
    }
    survey.ask(
        questions,
        self,
        TIMEOUT,
        responses -> {
          Map<ClientEndpoint, Result> results = new LinkedHashMap<>();
          endpoints.forEach(each -> results.put(each, judge(each, host, others, responses)));
          onFinished.accept(results);
        });
  }

  private static Result judge(
      ClientEndpoint endpoint,
      String host,
      List<String> others,
      Map<Question, CommandResponse> responses) {
    List<CheckTrial.Result> fromOutside =
        others.stream().map(node -> resultOn(node, endpoint, responses)).toList();
    if (fromOutside.contains(CheckTrial.Result.PASSED)) {
      return Result.ANSWERS_OTHERS;
    }
    if (!fromOutside.contains(CheckTrial.Result.FAILED)) {
      return Result.UNKNOWN;
    }
    return resultOn(host, endpoint, responses) == CheckTrial.Result.PASSED
        ? Result.ANSWERS_LOCALLY
        : Result.SILENT;
  }

  private static CheckTrial.Result resultOn(
      String node, ClientEndpoint endpoint, Map<Question, CommandResponse> responses) {
    return Optional.ofNullable(responses.get(toQuestion(node, endpoint)))
        .flatMap(response -> JsonResponse.read(response, CheckTrial.class))
        .map(CheckTrial::result)
        .orElse(CheckTrial.Result.SKIPPED);
  }

  private static Question toQuestion(String node, ClientEndpoint endpoint) {
    return new Question(node, new TryCheck(endpoint.resource(), endpoint.toCheck().toOptions()));
  }
}
