package dev.drover.daemon.command;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.format.report.SubjectExplanationReport;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.state.ClusterStateSnapshot;
import java.time.Instant;

/** Explains to operators why a resource or node is as it is. */
final class ExplanationHandler {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final QueryThread queryThread;

  ExplanationHandler(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      QueryThread queryThread) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.queryThread = queryThread;
  }

  void explain(ExplainSubject command, LeaderCommandContext request) {
    ClusterState state = request.state();
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    TransitionPlanner planner = rules.plannerForReports();
    Instant now = context.clock().instant();
    queryThread.answer(
        () -> explain(command, planner.plan(state, now).decision(), snapshot), request.respond());
  }

  private static CommandResponse explain(
      ExplainSubject command, Decision decision, ClusterStateSnapshot snapshot) {
    return decision
        .explanation()
        .withFencingErrors(snapshot.findFencingErrors())
        .explainWithProof(command.subject())
        .map(
            explanation ->
                CommandResponse.ok(
                    SubjectExplanationReport.of(
                        explanation,
                        ConfigurationTextReader.positions(
                            snapshot.configurationName(), snapshot.configurationText()),
                        command.form())))
        .orElseGet(
            () ->
                CommandResponse.invalid(
                    SubjectExplanationReport.unknownSubject(
                        command.subject(), decision.assessment())));
  }
}
