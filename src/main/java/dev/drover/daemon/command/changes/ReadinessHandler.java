package dev.drover.daemon.command.changes;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.readiness.OutagePredictor;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.PreviewLimit;
import dev.drover.daemon.command.PreviewThreads;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.readiness.ReadinessMonitor;
import dev.drover.format.report.ProblemReport;
import dev.drover.format.report.ReadinessReport;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.JudgedExaminations.JudgedFault;
import dev.drover.model.plan.Outage;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ArgumentBinding;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.FenceNode;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import dev.drover.protocol.OperatorRequest.ShowReadiness;
import dev.drover.protocol.OperatorRequest.StopNodes;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.state.ConfigurationOverride;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tells operators whether the services can fail over, and which ones a command would take down. */
public final class ReadinessHandler {
  private static final int MAX_CAUSES = 10;

  private final NodeContext context;
  private final ReadinessMonitor monitor;
  private final StoredConfiguration stored;
  private final PreviewThreads threads;

  public ReadinessHandler(
      NodeContext context,
      ReadinessMonitor monitor,
      StoredConfiguration stored,
      PreviewThreads threads) {
    this.context = context;
    this.monitor = monitor;
    this.stored = stored;
    this.threads = threads;
  }

  public void show(ShowReadiness command, LeaderCommandContext request) {
    ClusterReadiness readiness =
        Objects.requireNonNullElse(
            monitor.current(), ClusterReadiness.unknown(ClusterReadiness.Limitation.OUTDATED));
    // These prevent no failover, but whoever waits for readiness is about to plan a change.
    List<ClusterProblem> reports =
        request
            .leader()
            .clusterController()
            .judgedExaminations()
            .reportsOnServing()
            .map(JudgedFault::toProblem)
            .toList();
    boolean isReady = readiness.verdict() == ClusterReadiness.Verdict.READY && reports.isEmpty();
    request.respond(
        CommandResponse.of(
            isReady ? CommandResponse.OK : CommandResponse.REJECTED,
            (reports.isEmpty() ? "" : ProblemReport.of(reports)) + ReadinessReport.of(readiness)));
  }

  public void predictOutages(PredictOutages command, LeaderCommandContext request) {
    LiveCluster cluster = monitor.reader().read(request.leader());
    Instant now = context.clock().instant();
    PreviewLimit limit = new PreviewLimit(PreviewLimit.FULL, context, request);
    Function<OutagePredictor, List<Outage>> prediction =
        predictionOf(command.command(), cluster, now);
    OutagePredictor predictor = new OutagePredictor(cluster, now, limit::isReached);
    String basis = stored.forecastBasis(cluster.state());
    threads.answer(
        limit,
        () ->
            CommandResponse.ok(describe(prediction.apply(predictor)))
                .withData(ForecastSummary.ofBasis(basis)),
        CommandResponse.ok("a service may be down afterwards: " + limit.describe()),
        request.respond());
  }

  private Function<OutagePredictor, List<Outage>> predictionOf(
      OperatorRequest.Encoded command, LiveCluster cluster, Instant now) {
    CommandArguments arguments = command.arguments();
    String verb = command.verb();
    if (verb.equals(StopNodes.VERB)) {
      StopNodes stop = StopNodes.read(arguments);
      List<String> nodes = stop.isAll() ? context.site().nodeList().names() : stop.nodes();
      return predictor ->
          predictor.afterDeparture(nodes, NodeEvent.ShutsDown::new, stop.isForced());
    }
    if (verb.equals(OperatorRequest.verbOf(FenceNode.class))) {
      FenceNode fence = ArgumentBinding.read(FenceNode.class, arguments);
      return predictor ->
          predictor.afterDeparture(
              List.of(fence.node()), NodeEvent.FencingRequested::new, fence.isForced());
    }
    Configuration changed = stored.effective(stored.file(), overridesOf(command, cluster, now));
    return predictor -> predictor.afterChange(changed);
  }

  private static List<ConfigurationOverride> overridesOf(
      OperatorRequest.Encoded command, LiveCluster cluster, Instant now) {
    ClusterState state = cluster.state();
    return switch (command.verb()) {
      case OverrideConfiguration.VERB -> OverrideConfiguration.read(command.arguments()).changes();
      case ChangeLocation.VERB ->
          List.of(
              ChangeLocation.read(command.arguments())
                  .request()
                  .toOverride(
                      state.configuration(),
                      () -> cluster.planner().plan(state, now).decision().assessment(),
                      now));
      default ->
          throw new IllegalArgumentException(
              "found the command `%s`, expected one that moves services, or stops or fences nodes"
                  .formatted(command.verb()));
    };
  }

  /** Returns a line for each cause. */
  private static String describe(List<Outage> outages) {
    Map<String, List<String>> servicesByCause = new LinkedHashMap<>();
    outages.forEach(each ->
        servicesByCause
            .computeIfAbsent(each.predicate(), first -> new ArrayList<>())
            .add(each.service()));
    return servicesByCause.entrySet().stream()
        .limit(MAX_CAUSES)
        .map(cause -> "%s %s".formatted(ReadinessReport.join(cause.getValue()), cause.getKey()))
        .collect(Collectors.joining("\n"));
  }
}
