package dev.drover.daemon.command.changes;

import dev.drover.change.ChangeEffect;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.surveys.NodeSurvey;
import dev.drover.daemon.core.SnapshotCopies;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.ClusterAssessment.NodeProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.NodeChange;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastScope;
import dev.drover.protocol.MemberRequest.ShowUptime;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest.ExportMigrationState;
import dev.drover.protocol.OperatorRequest.FinishMigration;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.StatusDraft;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ends a migration from Pacemaker only if the rules find no conflict with it, and if that changes
 * no service. On the event loop only.
 */
public final class MigrationHandler {

  private static final List<ConfigurationOverride> FINISHED =
      List.of(
          new ConfigurationOverride(
              Kind.CLUSTER_OPTION, "", MigrationPhase.OPTION, MigrationPhase.FINISHED.text()));

  /** The reason to reject rules, or the start of a migration, if {@link #isDisregarded}. */
  static final String DISREGARDED =
      "the rules would keep managing resources during a migration, together with Pacemaker\n"
          + "hint: disable or replace no rule about Pacemaker";

  private static final CommandResponse OUTDATED =
      CommandResponse.of(
          FinishMigration.BUSY,
          "the migration cannot finish while the cluster is changing\nhint: run the command again");

  /** Ordinary maintenance would hide what happens after it. */
  private static final Overrides WITHOUT_MAINTENANCE =
      new Overrides(
          List.of(new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", "false")));

  private final CommandDependencies dependencies;
  private final NodeSurvey survey;
  private final StoredConfiguration stored;
  private final CommandForecasts forecasts;

  public MigrationHandler(
      CommandDependencies dependencies,
      NodeSurvey survey,
      StoredConfiguration stored,
      CommandForecasts forecasts) {
    this.dependencies = dependencies;
    this.survey = survey;
    this.stored = stored;
    this.forecasts = forecasts;
  }

  /**
   * Responds with the configuration and the leader's latest status, unmasked, and with the uptimes
   * of the nodes.
   */
  public void export(ExportMigrationState command, LeaderCommandContext request) {
    stored.versions().requireSupported(dependencies.context().site().memberNames());
    List<NodeSurvey.Question> questions =
        request.state().status().nodes().stream()
            .map(NodeState::name)
            .filter(survey.answeringNodes()::contains)
            .map(node -> new NodeSurvey.Question(node, new ShowUptime()))
            .toList();
    survey.ask(questions, request.requestedBy(), uptimes -> respondWithState(uptimes, request));
  }

  private void respondWithState(
      Map<NodeSurvey.Question, CommandResponse> uptimes, LeaderCommandContext request) {
    StatusDraft status = new StatusDraft(request.state());
    uptimes.forEach((question, uptime) ->
        status.node(question.node()).set(NodeFlag.UPTIME, ValueParser.parseLong(uptime.text(), 0)));
    ClusterStateSnapshot snapshot = stored.snapshot();
    ClusterStateSnapshot exported =
        SnapshotCopies.withoutHistory(snapshot, snapshot.rules(), status.toState().status());
    request.respondOk(new String(MessageCodec.encode(exported), StandardCharsets.UTF_8));
  }

  /** Ends the migration, and responds with what the cluster does next. */
  public void finish(FinishMigration command, LeaderCommandContext request) {
    if (MigrationPhase.of(request.state().configuration()) != MigrationPhase.STARTED) {
      stored
          .appender()
          .appendBarrier(
              () ->
                  request.respond(
                      MigrationPhase.of(request.state().configuration()) == MigrationPhase.FINISHED
                          ? CommandResponse.ok("nothing to change: the migration is finished")
                          : CommandResponse.rejected(
                              "no migration was started\nhint: run `drover migrate import` first")),
              request.respond());
      return;
    }
    check(
        stored.effective(stored.file(), FINISHED),
        command.isForced(),
        request,
        command.isSimulation() ? request.respond() : preview -> commit(preview, request));
  }

  private void commit(CommandResponse preview, LeaderCommandContext request) {
    stored.changeOverrides(
        FINISHED,
        request.requestedBy(),
        response ->
            request.respond(
                response.succeeded()
                    ? response.withText(
                        preview.text().stripTrailing() + "\nThe migration is finished.")
                    : response));
  }

  /**
   * Makes a change of the file or of overrides, unless it ends a migration that must not end, or
   * starts one that the rules disregard.
   *
   * @param after the effective configuration after the change
   */
  void guard(Configuration after, LeaderCommandContext request, Runnable change) {
    if (isDisregarded(
        dependencies.rules().plannerForReports(),
        new ClusterState(after, request.state().status()),
        dependencies.context().clock().instant())) {
      request.reject(DISREGARDED);
    } else if (MigrationPhase.of(request.state().configuration()) == MigrationPhase.STARTED
        && MigrationPhase.of(after) != MigrationPhase.STARTED) {
      check(after, false, request, preview -> change.run());
    } else {
      change.run();
    }
  }

  /**
   * Whether rules keep managing during a migration, because a policy has changed those about it.
   */
  static boolean isDisregarded(TransitionPlanner rules, ClusterState state, Instant now) {
    if (MigrationPhase.of(state.configuration()) != MigrationPhase.STARTED) {
      return false;
    }
    ClusterAssessment assessment =
        rules
            .plan(
                new ClusterState(WITHOUT_MAINTENANCE.apply(state.configuration()), state.status()),
                now)
            .decision()
            .assessment();
    return assessment.management() != ManagementMode.MAINTENANCE
        || assessment.primitives().anyMatch(ResourceAssessment::managed);
  }

  /** Passes on the preview of a configuration that ends the migration, or rejects the command. */
  private void check(
      Configuration after,
      boolean isForced,
      LeaderCommandContext request,
      Consumer<CommandResponse> onAccepted) {
    ClusterState before = request.state();
    Consumer<ChangeEffect> conclude =
        effect -> {
          CommandResponse verdict =
              isCurrent(before, request) ? judge(effect, after, isForced) : OUTDATED;
          if (verdict.succeeded()) {
            onAccepted.accept(verdict);
          } else {
            request.respond(verdict);
          }
        };
    ClusterState managed = new ClusterState(WITHOUT_MAINTENANCE.apply(after), before.status());
    Runnable predict =
        () ->
            forecasts.predict(
                managed, ForecastScope.FULL, CommandForecasts.Advice.USUAL, request, conclude);
    forecasts.decide(
        dependencies.rules().plannerForReports(),
        request,
        present -> {
          CommandResponse verdict = checkPresent(present, request);
          if (verdict.succeeded()) {
            predict.run();
          } else {
            request.respond(verdict);
          }
        });
  }

  /** Pacemaker may have started during the forecast. */
  private boolean isCurrent(ClusterState judged, LeaderCommandContext request) {
    return request.leader().equals(dependencies.leadershipManager().activeLeader())
        && judged.equals(request.state())
        && !stored.hasUncommittedChanges();
  }

  private static CommandResponse checkPresent(Decision present, LeaderCommandContext request) {
    List<NodeProblem> conflicts = present.assessment().pacemakerConflicts();
    if (!conflicts.isEmpty()) {
      return CommandResponse.rejected(
          "the migration cannot finish:%n%s%nhint: `drover status` shows the commands"
              .formatted(
                  conflicts.stream()
                      .map(conflict -> "  " + conflict.line())
                      .collect(Collectors.joining("\n"))));
    }
    if (request.leader().clusterController().isBusy()
        || present.transition().executedActions().stream().anyMatch(Action::isProbe)) {
      return CommandResponse.of(
          FinishMigration.BUSY,
          "the migration cannot finish while resources are being probed\nhint: run the command again");
    }
    return CommandResponse.ok("");
  }

  private static CommandResponse judge(ChangeEffect effect, Configuration after, boolean isForced) {
    if (effect.isUnknown() && !isForced) {
      return CommandResponse.rejected(
          "the migration was not finished, because %s%nhint: run the command again, or use `drover migrate finish --force`"
              .formatted(effect.forecast().uncertainty()));
    }
    CommandResponse preview = effect.toResponse(List.of());
    List<String> disturbed =
        effect.changes().stream().flatMap(change -> disturbedBy(change, after)).distinct().toList();
    return isForced || disturbed.isEmpty()
        ? preview
        : CommandResponse.rejected(
            "the migration was not finished, because that would disturb `%s`:%n%s%nhint: correct the configuration, or accept these actions with `drover migrate finish --force`"
                .formatted(String.join("`, `", disturbed), preview.text().stripTrailing()));
  }

  /**
   * A start counts too: Pacemaker has started all it could, so a probe may have missed a running
   * service. Fencing devices and connections run inside the cluster manager, and are always started
   * anew.
   */
  private static Stream<String> disturbedBy(PlannedChange change, Configuration configuration) {
    if (change instanceof NodeChange node && node.kind() == PlannedChange.NodeChangeKind.FENCE) {
      return Stream.of(node.node());
    }
    if (!(change instanceof ResourceChange resource)
        || (resource.blocked() && resource.kind() == PlannedChange.ResourceChangeKind.START)) {
      return Stream.empty();
    }
    boolean isInternal =
        configuration
                .findResource(InstanceName.primitiveOf(resource.resource()))
                .map(ResourceConfig::agent)
                .filter(agent -> agent.isFenceDevice() || agent.isRemoteConnection())
                .isPresent()
            || configuration
                .allResources()
                .flatMap(each -> ResourceConfig.GuestNodeConfig.of(each).stream())
                .anyMatch(guest -> guest.node().equals(resource.resource()));
    return isInternal ? Stream.empty() : Stream.of(resource.resource());
  }
}
