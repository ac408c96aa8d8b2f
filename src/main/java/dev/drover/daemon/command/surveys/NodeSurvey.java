package dev.drover.daemon.command.surveys;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks nodes about their agents, all at the same time, and waits for the responses for a limited
 * time. On the event loop only.
 */
public final class NodeSurvey {

  /** Longer than a node needs to look for files in a few directories, or to run an agent. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** A question to one node. */
  public record Question(String node, MemberRequest request) {}

  private final NodeEventLoop loop;
  private final ReachableNodes reachableNodes;
  private final PendingRequests pendingRequests;

  public NodeSurvey(CommandDependencies dependencies) {
    this.loop = dependencies.context().loop();
    this.reachableNodes = dependencies.membership().reachableNodes();
    this.pendingRequests = dependencies.messaging().pendingRequests();
  }

  /** Returns the nodes that can answer now, sorted by name. */
  public List<String> answeringNodes() {
    return reachableNodes.names().stream().sorted().toList();
  }

  /** Returns the nodes of a configuration that can answer now. */
  public List<String> answeringNodes(Configuration configuration) {
    List<String> configured =
        RemoteNodes.declaredIn(configuration).nodes().stream().map(NodeConfig::name).toList();
    return answeringNodes().stream().filter(configured::contains).toList();
  }

  /**
   * Asks all questions.
   *
   * @param requestedBy the operator for whom they are asked
   * @param onFinished receives the successful responses that arrived in time, in the order of the
   *     questions
   */
  public void ask(
      List<Question> questions,
      String requestedBy,
      Consumer<Map<Question, CommandResponse>> onFinished) {
    ask(questions, requestedBy, TIMEOUT, onFinished);
  }

  /** Asks all questions, and waits for another time than usual. */
  public void ask(
      List<Question> questions,
      String requestedBy,
      Duration timeout,
      Consumer<Map<Question, CommandResponse>> onFinished) {
    Map<Question, CommandResponse> responses = new LinkedHashMap<>();
    Set<Question> unanswered = new HashSet<>(questions);
    Runnable finish =
        () -> {
          unanswered.clear();
          Map<Question, CommandResponse> ordered = new LinkedHashMap<>();
          for (Question question : questions) {
            CommandResponse response = responses.get(question);
            if (response != null) {
              ordered.put(question, response);
            }
          }
          onFinished.accept(ordered);
        };
    if (questions.isEmpty()) {
      finish.run();
      return;
    }
    for (Question question : questions) {
      pendingRequests.send(
          question.node(),
          question.request().sentFor(requestedBy),
          response -> {
            if (!unanswered.remove(question)) {
              return;
            }
            if (response.exitCode() == CommandResponse.OK) {
              responses.put(question, response);
            }
            if (unanswered.isEmpty()) {
              finish.run();
            }
          });
    }
    loop.schedule(
        timeout,
        () -> {
          if (!unanswered.isEmpty()) {
            finish.run();
          }
        });
  }
}
