package dev.drover.daemon.command.changes;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.switchover.RestartPlanner;
import dev.drover.analysis.switchover.RestartPlanner.Accepted;
import dev.drover.analysis.switchover.RestartPlanner.Rejected;
import dev.drover.analysis.switchover.RestartPlanner.Verdict;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.PreviewLimit;
import dev.drover.daemon.command.PreviewThreads;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.readiness.LiveClusterReader;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import dev.drover.protocol.OperatorRequest.ShowRestart;
import dev.drover.state.ConfigurationOverride;
import java.util.List;

/** Begins rolling restarts, and reports their progress. On the event loop only. */
public final class RestartHandler {
  private final NodeContext context;
  private final LiveClusterReader reader;
  private final StoredConfiguration stored;
  private final PreviewThreads threads;
  private final SwitchoverFinisher switchovers;
  private final RestartFinisher finisher;

  public RestartHandler(
      NodeContext context,
      LiveClusterReader reader,
      StoredConfiguration stored,
      PreviewThreads threads,
      SwitchoverFinisher switchovers,
      RestartFinisher finisher) {
    this.context = context;
    this.reader = reader;
    this.stored = stored;
    this.threads = threads;
    this.switchovers = switchovers;
    this.finisher = finisher;
  }

  public void begin(BeginRestart command, LeaderCommandContext request) {
    stored.versions().requireSupported(context.site().memberNames());
    PreviewLimit limit = new PreviewLimit(PreviewLimit.FULL, context, request);
    LiveCluster cluster =
        reader.read(request.leader()).withCheck(LiveCluster.endingIf(limit::isReached));
    List<ConfigurationOverride> before = stored.locationOverrides();
    var planner = new RestartPlanner(cluster, switchovers.createJudge(request.leader()), before);
    threads.<Verdict>compute(
        limit,
        () -> planner.plan(command),
        new Rejected(limit.describe() + "\nhint: try again"),
        verdict -> {
          if (verdict instanceof Accepted accepted) {
            carryOut(command, accepted, before, request);
          } else if (verdict instanceof Rejected rejected) {
            request.reject("nothing was changed: " + rejected.reason());
          } else if (command.isSimulation()) {
            request.respond(CommandResponse.ok(""));
          } else {
            rejectAsOutdated(request);
          }
        },
        request.respond());
  }

  /** Responds with the progress of a restart. */
  public void show(ShowRestart command, LeaderCommandContext request) {

    request.respond(JsonResponse.of(finisher.progressOf(command.id())));
  }

  private void carryOut(
      BeginRestart command,
      Accepted accepted,
      List<ConfigurationOverride> before,
      LeaderCommandContext request) {
    if (command.isSimulation()) {
      request.respond(accepted.preview().toResponse(accepted.effect()));
    } else if (!switchovers.isLeading(request.leader()) || !stored.hasExactly(before)) {
      rejectAsOutdated(request);
    } else {
      stored.changeOverrides(
          List.of(accepted.record().toOverride(accepted.service(), context.clock().instant())),
          request.requestedBy(),
          response ->
              request.respond(
                  response.succeeded()
                      ? JsonResponse.of(finisher.progressOf(accepted.record().begunAt()))
                      : response));
    }
  }

  private static void rejectAsOutdated(LeaderCommandContext request) {
    request.reject(
        "nothing was changed: the cluster has changed meanwhile\nhint: run the command again");
  }
}
