package dev.drover.daemon.command.changes;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.switchover.RestartPlanner;
import dev.drover.analysis.switchover.RestartPlanner.Accepted;
import dev.drover.analysis.switchover.RestartPlanner.Rejected;
import dev.drover.analysis.switchover.RestartPlanner.Verdict;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.readiness.LiveClusterReader;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import dev.drover.protocol.OperatorRequest.ShowRestart;
import dev.drover.state.ConfigurationOverride;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CancellationException;

/** Begins rolling restarts, and reports their progress. On the event loop only. */
public final class RestartHandler {
  private final NodeContext context;
  private final LiveClusterReader reader;
  private final StoredConfiguration stored;
  private final QueryThread thread;
  private final SwitchoverFinisher switchovers;
  private final RestartFinisher finisher;

  public RestartHandler(
      NodeContext context,
      LiveClusterReader reader,
      StoredConfiguration stored,
      QueryThread thread,
      SwitchoverFinisher switchovers,
      RestartFinisher finisher) {
    this.context = context;
    this.reader = reader;
    this.stored = stored;
    this.thread = thread;
    this.switchovers = switchovers;
    this.finisher = finisher;
  }

  public void begin(BeginRestart command, LeaderCommandContext request) {
    Instant end = context.monotonicClock().instant().plus(ReadinessHandler.TIME_LIMIT);
    LiveCluster cluster =
        reader
            .read(request.leader())
            .withCheck(LiveCluster.endingIf(() -> context.monotonicClock().instant().isAfter(end)));
    List<ConfigurationOverride> before = stored.locationOverrides();
    var planner = new RestartPlanner(cluster, switchovers.createJudge(request.leader()), before);
    thread.compute(
        () -> plan(planner, command),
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

  /**
   * A client first asks this to find out whether it may begin. An older leader would leave the ban
   * of a step behind, which could stop the primary when this release leads again.
   */
  public void show(ShowRestart command, LeaderCommandContext request) {
    boolean hasOlderMember =
        context.site().memberNames().stream()
            .anyMatch(name -> stored.versions().hasReportedOlder(name, Capability.ROLLING_RESTART));
    if (hasOlderMember) {
      request.reject("a member runs an earlier release, which cannot continue a restart");
      return;
    }
    request.respond(JsonResponse.of(finisher.progressOf(command.id())));
  }

  private static Verdict plan(RestartPlanner planner, BeginRestart command) {
    try {
      return planner.plan(command);
    } catch (CancellationException timeIsUp) {
      return new Rejected(
          "the simulation took longer than %d s%nhint: try again"
              .formatted(ReadinessHandler.TIME_LIMIT.toSeconds()));
    }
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
