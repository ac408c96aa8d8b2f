package dev.drover.daemon.command.agents;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.agents.AgentToolRequests.ListNodes;
import dev.drover.daemon.command.agents.AgentToolRequests.ListOperations;
import dev.drover.daemon.command.agents.AgentToolRequests.ListReachableNodes;
import dev.drover.daemon.command.agents.AgentToolRequests.LocateResource;
import dev.drover.daemon.command.agents.AgentToolRequests.QueryCib;
import dev.drover.daemon.command.agents.AgentToolRequests.QueryCibWithCommands;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowClusterStatus;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowNodeNumber;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowPlannedActions;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowQuorum;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.format.NodeNumber;
import dev.drover.format.cib.CibQuery;
import dev.drover.format.report.PacemakerStatusReport;
import dev.drover.format.report.PacemakerStatusXml;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.model.NaturalOrder;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.scheduler.facts.MaskedDigests;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers what resource agents ask about nodes, resources and the whole cluster state. On the event
 * loop only.
 */
public final class AgentQueryHandler {
  /** The maximum length of a response, in characters. */
  public static final int MAX_LENGTH = 8 << 20;

  private final NodeContext context;
  private final ClusterRules rules;
  private final ReachableNodes reachableNodes;

  private final RecentDecision recentDecision;

  private final QueryThread queryThread;

  public AgentQueryHandler(NodeContext context, ClusterRules rules, ReachableNodes reachableNodes) {
    this.context = context;
    this.rules = rules;
    this.reachableNodes = reachableNodes;
    this.recentDecision = new RecentDecision(context.clock(), context.monotonicClock());
    this.queryThread = new QueryThread("agent-queries", context);
  }

  void showQuorum(ShowQuorum command, AgentQuery request) {
    request.respondOk(request.state().status().quorate() ? "1" : "0");
  }

  void listReachableNodes(ListReachableNodes command, AgentQuery request) {
    request.respondOk(String.join(" ", new TreeSet<>(reachableNodes.names())));
  }

  /** Responds with a line {@code NUMBER NAME member} or {@code NUMBER NAME lost} for each node. */
  void listNodes(ListNodes command, AgentQuery request) {
    Map<String, Long> numbers = nodeNumbers(request.state().configuration());
    request.respondOk(
        numbers.entrySet().stream()
            .sorted(Map.Entry.comparingByKey(NaturalOrder.NAMES))
            .map(node ->
                "%d %s %s"
                    .formatted(
                        node.getValue(),
                        node.getKey(),
                        reachableNodes.contains(node.getKey()) ? "member" : "lost"))
            .collect(Collectors.joining("\n")));
  }

  void showNodeNumber(ShowNodeNumber command, AgentQuery request) {
    Configuration configuration = request.state().configuration();
    NameCheck.checkNode(configuration, command.node());
    request.respondOk(String.valueOf(nodeNumbers(configuration).get(command.node())));
  }

  /**
   * Returns the number of each node by its name.
   *
   * @throws IllegalArgumentException if two nodes have the same number
   */
  private static Map<String, Long> nodeNumbers(Configuration configuration) {
    Map<String, Long> numbers = new TreeMap<>();
    Map<Long, String> names = new TreeMap<>();
    for (NodeConfig node : configuration.nodes()) {
      long number = NodeNumber.of(node.id(), node.name());
      String other = names.put(number, node.name());
      if (other != null) {
        throw new IllegalArgumentException(
            "`%s` and `%s` have the same number %d: expected a different `id` for one of them"
                .formatted(other, node.name(), number));
      }
      numbers.put(node.name(), number);
    }
    return numbers;
  }

  /** Responds with the status. The XML is never outdated, because agents choose roles by it. */
  void showStatus(ShowClusterStatus command, AgentQuery request) {
    if (command.isXml()) {
      respondWithAssessment(
          request,
          assessment ->
              PacemakerStatusXml.of(assessment, request.state().status(), context.node())
                  .stripTrailing());
    } else {
      respondWithDecision(
          request,
          decision ->
              PacemakerStatusReport.monitorOutput(decision.assessment(), command.onlyNode())
                  .stripTrailing());
    }
  }

  void showPlannedActions(ShowPlannedActions command, AgentQuery request) {
    respondWithDecision(
        request,
        decision ->
            PacemakerStatusReport.monitorOutput(decision.assessment(), null)
                + "\n"
                + ChangeReport.of(decision).stripTrailing());
  }

  void locate(LocateResource command, AgentQuery request) {
    respondWithAssessment(
        request, assessment -> PacemakerStatusReport.locations(assessment, command.resource()));
  }

  /** Responds with what the assessment of exactly the present state contains. */
  private void respondWithAssessment(
      AgentQuery request, Function<ClusterAssessment, @Nullable String> response) {
    ClusterState state = request.state();
    TransitionPlanner planner = rules.plannerForReports();
    answer(() -> response.apply(recentDecision.decideAbout(state, planner).assessment()), request);
  }

  /** Responds with what a recent decision contains. */
  private void respondWithDecision(AgentQuery request, Function<Decision, String> response) {
    ClusterState state = request.state();
    TransitionPlanner planner = rules.plannerForReports();
    answer(() -> response.apply(recentDecision.decide(state, planner)), request);
  }

  void listOperations(ListOperations command, AgentQuery request) {
    NameCheck.checkNode(request.state().configuration(), command.node());
    respondWithAssessment(
        request,
        assessment ->
            RunningOperationView.of(request.state()).status().findNode(command.node()).stream()
                .map(node -> PacemakerStatusReport.operations(node, assessment))
                .collect(Collectors.joining()));
  }

  void queryCib(QueryCib command, AgentQuery request) {
    ClusterState state = withLeader(request.state());
    String xpath = command.xpath();
    ClusterMemory memory = request.state().status().memory();
    Instant now = context.clock().instant();
    answer(
        () ->
            xpath == null
                ? CibQuery.all(withMaskedDigests(state.withMemory(memory), now))
                : CibQuery.find(state, xpath),
        request);
  }

  void queryCibWithCommands(QueryCibWithCommands command, AgentQuery request) {
    ClusterState state = withLeader(request.state());
    answer(() -> CibQuery.allWithCommands(state), request);
  }

  /** Adapts the digests, so that a simulation of the result restarts nothing for a masked value. */
  private static ClusterState withMaskedDigests(ClusterState state, Instant now) {
    Configuration masked =
        Secrets.replace(state.configuration(), Secrets.WITHOUT_METADATA, secret -> Secrets.MASK);
    if (masked.equals(state.configuration())) {
      return state;
    }
    ClusterState adapted =
        MaskedDigests.replace(state, new ClusterState(masked, state.status()), now);
    return new ClusterState(state.configuration(), adapted.status());
  }

  /** Adds that this member leads, which the replicated state does not contain. */
  private ClusterState withLeader(ClusterState state) {
    ReportedClusterStatus status = state.status();
    String leader = state.configuration().findNode(context.node()).map(NodeConfig::id).orElse(null);
    return new ClusterState(
        state.configuration(),
        new ReportedClusterStatus(
            status.quorate(),
            leader,
            status.executionDate(),
            status.nodes(),
            status.tickets(),
            status.fenceWithoutQuorum(),
            null,
            null));
  }

  private void answer(Supplier<@Nullable String> query, AgentQuery request) {
    queryThread.answer(() -> toResponse(query.get()), request.respond());
  }

  private static CommandResponse toResponse(@Nullable String found) {
    if (found == null) {
      return CommandResponse.of(AgentToolResponse.NO_SUCH, "nothing matches");
    }
    return found.length() > MAX_LENGTH
        ? CommandResponse.invalid(
            "the answer has more than %d characters%nhint: use a narrower query"
                .formatted(MAX_LENGTH))
        : CommandResponse.ok(found);
  }
}
