package dev.drover.daemon.command.surveys;

import dev.drover.analysis.diagnosis.SingleNodeServices;
import dev.drover.analysis.diagnosis.UnitStarters;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.Autostarts;
import dev.drover.protocol.TypedResults;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asks nodes which services they start by themselves, at boot or because of other units, although
 * the cluster may run them on another node. On the event loop only.
 *
 * <p>Every member asks, not only the leader: if the leader is fenced, the next one must know which
 * services that machine will start.
 */
final class AutostartCollector {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** How many intervals pass without a question if nothing has changed, and nothing is wrong. */
  private static final int MAX_SKIPPED = 11;

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final NodeSurvey survey;

  /** The last answer of each node, which also counts while the node is down. */
  private final Map<String, Autostarts> autostartedServices = new HashMap<>();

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
    UnitStarters starters = new UnitStarters(configuration);
    Set<String> services = starters.servicesToAskAbout();
    ObservationSurvey observations = new ObservationSurvey(survey.answeringNodes(configuration));
    observations.askAboutBoot(services);
    List<Question> questions = observations.questions();
    autostartedServices.replaceAll((node, found) -> found.limitedTo(services));
    boolean isWrong =
        !SingleNodeServices.startedAtBoot(configuration, autostartedServices).isEmpty();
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
            responses.forEach((question, response) ->
                autostartedServices.put(question.node(), TypedResults.autostartsIn(response))));
  }

  /** Returns the last answer of each node. */
  Map<String, Autostarts> autostartedServices() {
    return Map.copyOf(autostartedServices);
  }
}
