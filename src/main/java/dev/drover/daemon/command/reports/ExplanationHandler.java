package dev.drover.daemon.command.reports;

import dev.drover.analysis.diagnosis.InstanceProgress;
import dev.drover.change.ConfigurationTextReader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.pair.TwoMemberFailover;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.format.report.SubjectExplanationReport;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.state.ClusterStateSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Explains to operators why a resource or node is as it is. */
public final class ExplanationHandler {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final TwoMemberFailover failover;
  private final QueryThread queryThread;

  public ExplanationHandler(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      TwoMemberFailover failover,
      QueryThread queryThread) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.failover = failover;
    this.queryThread = queryThread;
  }

  public void explain(ExplainSubject command, LeaderCommandContext request) {
    answer(
        command,
        request.state(),
        replicatedState.current().snapshot().findFencingErrors(),
        request.respond());
  }

  /** Whether this member of a pair decides for itself until it has fenced the other one. */
  public boolean canExplainWithoutLeader() {
    return failover.stateToExplain().isPresent();
  }

  public void explainWithoutLeader(ExplainSubject command, Consumer<CommandResponse> respond) {
    answer(command, failover.stateToExplain().orElseThrow(), failover.fencingErrors(), respond);
  }

  private void answer(
      ExplainSubject command,
      ClusterState state,
      Map<String, String> fencingErrors,
      Consumer<CommandResponse> respond) {
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    TransitionPlanner planner = rules.plannerForReports();
    Instant now = context.clock().instant();
    queryThread.answer(
        () -> explain(command, state, planner.plan(state, now).decision(), snapshot, fencingErrors),
        respond);
  }

  private static CommandResponse explain(
      ExplainSubject command,
      ClusterState state,
      Decision decision,
      ClusterStateSnapshot snapshot,
      Map<String, String> fencingErrors) {
    DecisionExplanation answers = decision.explanation().withFencingErrors(fencingErrors);
    return (command.form() == ReportForm.JSON ? answers : answers.inPlainWords(null, List.of()))
        .explainWithProof(command.subject())
        .map(explanation -> withProgress(explanation, state, decision.assessment()))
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
