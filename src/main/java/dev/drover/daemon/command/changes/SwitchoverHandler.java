package dev.drover.daemon.command.changes;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.readiness.OutagePredictor;
import dev.drover.analysis.signer.LateBlock;
import dev.drover.analysis.switchover.AskedEndpoints;
import dev.drover.analysis.switchover.EndpointAnswer;
import dev.drover.analysis.switchover.SwitchoverPlanner;
import dev.drover.analysis.switchover.SwitchoverPlanner.Accepted;
import dev.drover.analysis.switchover.SwitchoverPlanner.Rejected;
import dev.drover.analysis.switchover.SwitchoverPlanner.Verdict;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.PreviewLimit;
import dev.drover.daemon.command.PreviewThreads;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.surveys.EndpointSurvey;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.readiness.LiveClusterReader;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Begins switchovers, and reports their progress. On the event loop only. */
public final class SwitchoverHandler {

  /** Together with the simulation, this is less than the time for which a client waits. */
  private static final Duration MAX_BLOCK_WAIT = Duration.ofSeconds(30);

  private final NodeContext context;
  private final LiveClusterReader reader;
  private final StoredConfiguration stored;
  private final PreviewThreads threads;
  private final SwitchoverFinisher finisher;
  private final EndpointSurvey endpoints;

  public SwitchoverHandler(
      NodeContext context,
      LiveClusterReader reader,
      StoredConfiguration stored,
      PreviewThreads threads,
      SwitchoverFinisher finisher,
      EndpointSurvey endpoints) {
    this.endpoints = endpoints;
    this.context = context;
    this.reader = reader;
    this.stored = stored;
    this.threads = threads;
    this.finisher = finisher;
  }

  public void begin(BeginSwitchover command, LeaderCommandContext request) {
    Optional<String> refusal = stored.versions().findRefusal(context.site().memberNames());
    if (refusal.isPresent()) {
      request.reject("nothing was changed: " + refusal.get());
      return;
    }
    PreviewLimit limit = new PreviewLimit(PreviewLimit.FULL, context, request);
    SwitchoverPlanner planner = createPlanner(request, limit);
    List<ConfigurationOverride> before = stored.locationOverrides();
    threads.<Verdict>compute(
        limit,
        () -> planner.plan(command),
        new Rejected(limit.describe() + "\nhint: try again, or use `drover resource move`"),
        verdict -> {
          if (verdict instanceof Rejected rejected) {
            request.reject("nothing was changed: " + rejected.reason());
          } else if (verdict instanceof Accepted accepted) {
            askEndpoints(
                command,
                accepted,
                request,
                asked ->
                    whenChainAdvances(
                        asked, request, () -> carryOut(command, asked, before, request)));
          }
        },
        request.respond());
  }

  public void show(ShowSwitchover command, LeaderCommandContext request) {
    finisher.report(command.id(), request);
  }

  private SwitchoverPlanner createPlanner(LeaderCommandContext request, PreviewLimit limit) {
    LiveCluster cluster = reader.read(request.leader());
    Instant now = context.clock().instant();
    return new SwitchoverPlanner(
        cluster,
        new OutagePredictor(cluster, now, limit::isReached),
        stored.captureEffective(),
        stored.snapshot().overrides(),
        now);
  }

  /** Notes which parts answer other nodes now. Only their silence afterwards is a failure. */
  private void askEndpoints(
      BeginSwitchover command,
      Accepted accepted,
      LeaderCommandContext request,
      Consumer<Accepted> then) {
    SwitchoverRecord record =
        accepted.overrides().isEmpty() ? null : accepted.overrides().get(0).switchoverRecord();
    if (record == null || command.isSimulation()) {
      then.accept(accepted);
      return;
    }
    Configuration configuration = request.state().configuration();
    List<ClientEndpoint> asked = AskedEndpoints.beforeMove(record, configuration);
    endpoints.ask(
        asked,
        record.source(),
        configuration,
        results -> {
          List<String> answering =
              asked.stream()
                  .filter(each -> results.get(each) == EndpointAnswer.Result.ANSWERS_OTHERS)
                  .map(ClientEndpoint::address)
                  .toList();
          then.accept(accepted.withRecord(record.withAnswering(answering)));
        });
  }

  /** Waits for a block that is late, so that no signer is stopped at the beginning of a halt. */
  private void whenChainAdvances(Accepted accepted, LeaderCommandContext request, Runnable then) {
    ClusterState state = request.leader().clusterController().state();
    List<LateBlock> late =
        LateBlock.findAll(accepted.handovers(), state, context.clock().instant());
    if (!isAwaited(accepted, late, request)) {
      then.run();
      return;
    }
    Instant end = context.monotonicClock().instant().plus(MAX_BLOCK_WAIT);
    NodeEventLoop loop = context.loop();
    loop.whenComplete(
        loop.waitUntil(() ->
            !isAwaited(accepted, late, request) || context.monotonicClock().instant().isAfter(end)),
        ignored -> {
          if (isAwaited(accepted, late, request)) {
            request.reject(
                "nothing was changed: the chain seems to be halted, or the target does not follow it: no new block has arrived for %d s%nhint: try again when it advances"
                    .formatted(MAX_BLOCK_WAIT.toSeconds()));
          } else {
            then.run();
          }
        });
  }

  /** A former leader receives no reports, and rejects the switchover for that reason. */
  private boolean isAwaited(
      Accepted accepted, List<LateBlock> blocks, LeaderCommandContext request) {
    ClusterState state = request.leader().clusterController().state();
    Instant now = context.clock().instant();
    boolean isAdvancing =
        blocks.stream().allMatch(block -> block.hasArrived(state, now))
            && LateBlock.findAll(accepted.handovers(), state, now).isEmpty();
    return finisher.isLeading(request.leader()) && !isAdvancing;
  }

  private void carryOut(
      BeginSwitchover command,
      Accepted accepted,
      List<ConfigurationOverride> before,
      LeaderCommandContext request) {
    if (command.isSimulation() || accepted.overrides().isEmpty()) {
      request.respond(JsonResponse.of(accepted.report()));
      return;
    }
    Optional<String> obstacle = findNewObstacle(command, accepted, before, request);
    if (obstacle.isPresent()) {
      request.reject("nothing was changed: " + obstacle.get());
      return;
    }
    stored.changeOverrides(
        accepted.overrides(),
        request.requestedBy(),
        response ->
            request.respond(response.succeeded() ? JsonResponse.of(accepted.report()) : response));
  }

  /** Returns what has happened since the simulation began that makes its result invalid. */
  private Optional<String> findNewObstacle(
      BeginSwitchover command,
      Accepted accepted,
      List<ConfigurationOverride> before,
      LeaderCommandContext request) {
    if (!finisher.isLeading(request.leader())) {
      return Optional.of("the leader has changed meanwhile\nhint: run the command again");
    }
    if (!before.equals(stored.locationOverrides())) {
      // The move would replace a ban that an operator has just made.
      return Optional.of(
          "another command has moved or banned a resource meanwhile\nhint: run the command again");
    }
    ClusterState state = request.leader().clusterController().state();
    return finisher
        .createJudge(request.leader())
        .findObstacleToBegin(accepted.report().id(), accepted.overrides())
        .or(() ->
            SwitchoverPlanner.findObstacleToHandovers(
                accepted.handovers(), command.timeout(), state, context.clock().instant()));
  }
}
