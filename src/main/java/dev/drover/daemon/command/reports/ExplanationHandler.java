package dev.drover.daemon.command.reports;

import dev.drover.analysis.diagnosis.InstanceProgress;
import dev.drover.analysis.diagnosis.ObservedTrouble;
import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.change.ConfigurationTextReader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.surveys.ClusterObserver;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.pair.TwoMemberFailover;
import dev.drover.format.report.SubjectExplanationReport;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.state.ClusterStateSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains to operators why a resource or node is as it is. */
public final class ExplanationHandler {

  private final CommandDependencies dependencies;
  private final ClusterObserver observer;
  private final TwoMemberFailover failover;
  private final QueryThread queryThread;

  public ExplanationHandler(
      CommandDependencies dependencies, ClusterObserver observer, QueryThread queryThread) {
    this.dependencies = dependencies;
    this.observer = observer;
    this.failover = dependencies.failover();
    this.queryThread = queryThread;
  }

  public void explain(ExplainSubject command, LeaderCommandContext request) {
    answer(command, request.state(), request.leader(), request.respond());
  }

  /** Whether this member of a pair decides for itself until it has fenced the other one. */
  public boolean decidesAlone() {
    return failover.stateToExplain().isPresent();
  }

  /** Whether this member has a state to explain. One that has not opened its log has none. */
  public boolean knowsCluster() {
    return !dependencies.replicatedState().current().state().configuration().nodes().isEmpty();
  }

  /** Explains this member's own decision, or else what it knows and waits for. */
  public void explainWithoutLeader(ExplainSubject command, Consumer<CommandResponse> respond) {
    answer(
        command, failover.stateToExplain().orElseGet(observer::stateWithoutLeader), null, respond);
  }

  private void answer(
      ExplainSubject command,
      ClusterState state,
      @Nullable ActiveLeader leader,
      Consumer<CommandResponse> respond) {
    NodeContext context = dependencies.context();
    ClusterStateSnapshot snapshot = dependencies.replicatedState().current().snapshot();
    boolean isAlone = leader == null && decidesAlone();
    Map<String, String> errors = isAlone ? failover.fencingErrors() : snapshot.findFencingErrors();
    Function<Decision, ClusterObservation> observe =
        observer.observe(state, leader == null ? null : context.node(), leader);
    TransitionPlanner planner = dependencies.rules().plannerForReports();
    Instant now = context.clock().instant();
    queryThread.answer(
        () -> {
          Decision planned = planner.plan(state, now).decision();
          Decision decision =
              planned.withExplanation(planned.explanation().withFencingErrors(errors));
          return explain(command, observe.apply(decision), leader != null || isAlone, snapshot);
        },
        respond);
  }

  private static CommandResponse explain(
      ExplainSubject command,
      ClusterObservation observation,
      boolean isDecided,
      ClusterStateSnapshot snapshot) {
    Decision decision = observation.decision();
    return decision
        .explanation()
        .explainWithProof(command.subject())
        .map(explanation -> new ObservedTrouble(observation, isDecided).addTo(explanation))
        .map(explanation -> withProgress(explanation, observation.state(), decision.assessment()))
        .map(explanation ->
            CommandResponse.ok(
                SubjectExplanationReport.of(
                        explanation,
                        ConfigurationTextReader.positions(
                            snapshot.configurationName(), snapshot.configurationText()),
                        command.form())
                    + describeRuleWarnings(command, decision)))
        .orElseGet(() ->
            CommandResponse.invalid(
                SubjectExplanationReport.unknownSubject(command.subject(), decision.assessment())));
  }

  private static SubjectExplanation withProgress(
      SubjectExplanation explanation, ClusterState state, ClusterAssessment assessment) {
    List<InstanceProgress> progress =
        InstanceProgress.findAll(state, assessment).stream()
            .filter(each -> each.concerns(explanation.subject(), assessment))
            .toList();
    if (progress.isEmpty()) {
      return explanation;
    }
    return explanation.followedBy(
        progress.stream().map(each -> each.describe() + ".").collect(Collectors.joining(" ")),
        explanation.advice().stream()
            .filter(remedy -> progress.stream().noneMatch(each -> each.replaces(remedy)))
            .toList());
  }

  private static String describeRuleWarnings(ExplainSubject command, Decision decision) {
    return command.form() == ReportForm.JSON
        ? ""
        : decision.checks().reviewRules().stream()
            .map(warning -> "\nwarning: " + warning + "\n")
            .collect(Collectors.joining());
  }
}
