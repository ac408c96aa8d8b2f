package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.daemon.command.NodeSurvey.Question;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.diagnosis.SingleNodeServices;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Asks nodes which services they start at boot by themselves, although the cluster may run them on
 * another node. On the event loop only.
 *
 * <p>Every member asks, not only the leader: if the leader is fenced, the next one must know which
 * services that machine will start.
 */
final class AutostartCollector {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** How many intervals pass without a question if nothing has changed, and nothing is wrong. */
  private static final int MAX_SKIPPED = 11;

  /** Beyond this limit, only some nodes are asked. */
  private static final int MAX_QUESTIONS = 300;

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final NodeSurvey survey;

  /** The last answer of each node, which also counts while the node is down. */
  private final Map<String, Set<String>> autostartedServices = new HashMap<>();

  private List<Question> lastQuestions = List.of();
  private int skippedCount;

  AutostartCollector(NodeContext context, ReplicatedState replicatedState, NodeSurvey survey) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.survey = survey;
  }

  /** Asks regularly from now on. A witness may not ask other nodes. */
  void start() {
    if (context.site().role() != PeerRole.WITNESS) {
      context.loop().repeat(INTERVAL, this::askIfDue);
    }
  }

  private void askIfDue() {
    Configuration configuration = replicatedState.current().state().configuration();
    Set<String> services = SingleNodeServices.find(configuration).keySet();
    List<Question> questions = questions(configuration, services);
    autostartedServices.replaceAll(
        (node, found) ->
            found.stream().filter(services::contains).collect(Collectors.toUnmodifiableSet()));
    boolean isWrong = autostartedServices.values().stream().anyMatch(found -> !found.isEmpty());
    if (questions.equals(lastQuestions) && !isWrong && skippedCount < MAX_SKIPPED) {
      skippedCount++;
      return;
    }
    skippedCount = 0;
    lastQuestions = questions;
    autostartedServices
        .keySet()
        .retainAll(configuration.nodes().stream().map(NodeConfig::name).toList());
    survey.ask(
        questions,
        context.node(),
        responses ->
            responses.forEach(
                (question, response) ->
                    autostartedServices.put(question.node(), readServices(response))));
  }

  private List<Question> questions(Configuration configuration, Set<String> services) {
    return services.isEmpty()
        ? List.of()
        : survey.answeringNodes(configuration).stream()
            .map(
                node ->
                    new Question(
                        node, AgentQuestionHandler.AUTOSTART_COMMAND, arguments(node, services)))
            .limit(MAX_QUESTIONS)
            .toList();
  }

  private static Map<String, String> arguments(String node, Set<String> services) {
    Map<String, String> arguments = new TreeMap<>();
    services.forEach(service -> arguments.put(service, ""));
    arguments.put(AgentQuestionHandler.NODE, node);
    return arguments;
  }

  private static Set<String> readServices(CommandResponse response) {
    return response.text().lines().collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the services that each node starts at boot, if it has answered. */
  Map<String, Set<String>> autostartedServices() {
    return Map.copyOf(autostartedServices);
  }

  /**
   * Asks about the services that a new configuration adds.
   *
   * @param onFinished receives a warning for each of them that a node starts at boot
   */
  void findWarnings(
      Configuration before,
      Configuration after,
      String requestedBy,
      Consumer<List<String>> onFinished) {
    SortedMap<String, String> services = new TreeMap<>(SingleNodeServices.find(after));
    services.keySet().removeAll(SingleNodeServices.find(before).keySet());
    survey.ask(
        questions(after, services.keySet()),
        requestedBy,
        responses -> {
          List<String> warnings = new ArrayList<>();
          services.forEach(
              (service, resource) -> {
                List<String> nodes =
                    responses.entrySet().stream()
                        .filter(answer -> readServices(answer.getValue()).contains(service))
                        .map(answer -> answer.getKey().node())
                        .toList();
                if (!nodes.isEmpty()) {
                  warnings.add(describe(service, resource, nodes));
                }
              });
          onFinished.accept(warnings);
        });
  }

  private static String describe(String service, String resource, List<String> nodes) {
    return "`%s` is required on %s: otherwise %s starts there at boot, even while it runs on another node"
        .formatted(AutostartFinder.disableCommand(service), String.join(", ", nodes), resource);
  }
}
