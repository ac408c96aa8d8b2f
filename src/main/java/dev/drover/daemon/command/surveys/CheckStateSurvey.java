package dev.drover.daemon.command.surveys;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.CheckQuestionHandler;
import dev.drover.model.config.ResourceCheck;
import dev.drover.model.status.CheckState;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.ListCheckStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Asks the nodes for the states of their health checks. These change with every run, so they are
 * not replicated. On the event loop only.
 */
public final class CheckStateSurvey {
  /** The status waits this long for a node. */
  private static final Duration TIMEOUT = Duration.ofMillis(400);

  private static final int MAX_NODES = 50;

  private final NodeContext context;
  private final NodeSurvey survey;

  public CheckStateSurvey(CommandDependencies dependencies) {
    this.context = dependencies.context();
    this.survey = new NodeSurvey(dependencies);
  }

  /** Returns the states on all nodes that run a resource with checks. */
  public CompletableFuture<List<CheckState>> ask(ClusterState state) {
    Map<String, List<CheckState>> byNode = listExpected(state);
    List<Question> questions =
        survey.answeringNodes().stream()
            .filter(byNode::containsKey)
            .limit(MAX_NODES)
            .map(node -> new Question(node, new ListCheckStates()))
            .toList();
    CompletableFuture<List<CheckState>> states = new CompletableFuture<>();
    survey.ask(
        questions,
        context.node(),
        TIMEOUT,
        answers -> {
          answers.forEach((question, answer) ->
              JsonResponse.read(answer, CheckQuestionHandler.States.class)
                  .ifPresent(reported ->
                      byNode.put(question.node(), reportedBy(question.node(), reported))));
          states.complete(byNode.values().stream().flatMap(List::stream).toList());
        });
    return states;
  }

  /** No node may report for another one. */
  private static List<CheckState> reportedBy(String node, CheckQuestionHandler.States reported) {
    return reported.states().stream().filter(each -> each.node().equals(node)).toList();
  }

  /** Returns an unknown state for each check of a resource that may be active, by node. */
  private static Map<String, List<CheckState>> listExpected(ClusterState state) {
    Map<String, List<ResourceCheck>> checks =
        ResourceCheck.in(state.configuration()).stream()
            .filter(each -> !each.check().isExamination())
            .collect(Collectors.groupingBy(ResourceCheck::resource));
    Map<String, List<CheckState>> byNode = new TreeMap<>();
    for (NodeState node : state.status().nodes()) {
      for (ResourceHistory history : node.history()) {
        if (checks.containsKey(history.primitive()) && history.mayBeActive()) {
          checks.get(history.primitive()).stream()
              .map(each -> CheckState.unknown(history.resource(), each.check().name(), node.name()))
              .forEach(byNode.computeIfAbsent(node.name(), first -> new ArrayList<>())::add);
        }
      }
    }
    return byNode;
  }
}
