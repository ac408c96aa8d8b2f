package dev.drover.daemon.command.changes;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.readiness.OutagePredictor;
import dev.drover.analysis.switchover.Departure;
import dev.drover.change.ChangeEffect;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.PreviewLimit;
import dev.drover.daemon.command.PreviewThreads;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.readiness.LiveClusterReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastScope;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.rules.Cancellation;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.simulator.exploration.DecisionCache;
import dev.drover.simulator.forecast.ChangeForecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the forecasts of commands within their limits, and tells whether they still hold. On the
 * event loop only.
 */
public final class CommandForecasts {
  /** The further time for one decision, after a simulation has reached its limit. */
  private static final Duration FIRST_ACTIONS_LIMIT = Duration.ofSeconds(1);

  /** Adds a command's own warnings to its effect. It runs on the thread of the forecast. */
  interface Advice {
    Advice USUAL =
        (effect, explanation) ->
            effect
                .withWarnings(effect.describeDefeats())
                .withWarnings(effect.describeUnfitTargets());

    ChangeEffect addTo(ChangeEffect effect, DecisionExplanation explanation);
  }

  private final NodeContext context;
  private final LiveClusterReader reader;
  private final StoredConfiguration stored;
  private final PreviewThreads threads;

  /** An operator's stop must not wait for the long forecasts of others. */
  private final PreviewThreads briefThreads;

  public CommandForecasts(
      NodeContext context,
      LiveClusterReader reader,
      StoredConfiguration stored,
      PreviewThreads threads) {
    this.context = context;
    this.reader = reader;
    this.stored = stored;
    this.threads = threads;
    this.briefThreads = PreviewThreads.withSpare("brief-forecasts", context);
  }

  /** Predicts a change of the configuration or of tickets. A failure goes to the operator. */
  void predict(
      ClusterState after,
      ForecastScope scope,
      Advice advice,
      LeaderCommandContext request,
      Consumer<ChangeEffect> then) {
    String basis = stored.forecastBasis(request.state());
    compute(
        after,
        scope,
        advice,
        request,
        effect ->
            then.accept(
                effect.withForecast(
                    new ForecastSummary(
                        effect.forecast().outages(), effect.forecast().uncertainty(), basis))),
        request.respond());
  }

  /**
   * Returns what adds the warnings of a change to the response of its commit. So neither a slow
   * forecast nor failing rules keep an operator from stopping a service.
   */
  Consumer<CommandResponse> explaining(
      Configuration after, Advice advice, LeaderCommandContext request) {
    CompletableFuture<List<String>> warnings = new CompletableFuture<>();
    compute(
        new ClusterState(after, request.state().status()),
        ForecastScope.BRIEF,
        advice,
        request,
        effect -> warnings.complete(effect.warnings()),
        failure -> warnings.complete(List.of()));
    return response -> {
      CommittedChange change = response.result().change();
      if (change == null) {
        request.respond(response);
      } else {
        var unused =
            warnings.thenAccept(lines ->
                request.respond(
                    new CommittedChange(change.index(), String.join("\n", lines)).toResponse()));
      }
    };
  }

  /** Continues with a move without a target, unless its forecast shows that it is in vain. */
  void guardDeparture(ConfigurationOverride ban, LeaderCommandContext request, Runnable then) {
    LiveCluster cluster = reader.read(request.leader());
    PreviewLimit limit = new PreviewLimit(PreviewLimit.FULL, context, request);
    var predictor = new OutagePredictor(cluster, context.clock().instant(), limit::isReached);
    var effective = stored.captureEffective();
    // Neither a slow forecast nor failing rules may prevent a move.
    threads.compute(
        limit,
        () -> new Departure(ban).findObstacle(cluster, predictor, effective),
        Optional.empty(),
        obstacle ->
            obstacle.ifPresentOrElse(
                reason -> request.reject("nothing was changed: " + reason), then),
        failure -> threads.passOn(ban, unjudged -> then.run(), request.respond()));
  }

  /** Decides about the present state outside the event loop. A failure goes to the operator. */
  void decide(TransitionPlanner planner, LeaderCommandContext request, Consumer<Decision> then) {
    ClusterState state = request.state();
    Instant now = context.clock().instant();
    PreviewLimit limit = new PreviewLimit(PreviewLimit.FULL, context, request);
    briefThreads.<Optional<Decision>>compute(
        limit,
        () -> Optional.of(planner.plan(state, now).decision()),
        Optional.empty(),
        result ->
            result.ifPresentOrElse(
                decision -> request.ifForecastHolds(() -> then.accept(decision)),
                () ->
                    request.reject(
                        "nothing was changed: %s%nhint: run the command again"
                            .formatted(limit.describe()))),
        request.respond());
  }

  private void compute(
      ClusterState after,
      ForecastScope scope,
      Advice advice,
      LeaderCommandContext request,
      Consumer<ChangeEffect> then,
      Consumer<CommandResponse> onFailure) {
    LiveCluster cluster = reader.read(request.leader());
    Instant now = context.clock().instant();
    boolean isBrief = scope == ForecastScope.BRIEF;
    // Commands that wait poll the present state, and could never finish without its decision.
    Duration duration =
        isBrief && !after.equals(request.state()) ? PreviewLimit.BRIEF : PreviewLimit.FULL;
    PreviewLimit limit = new PreviewLimit(duration, context, request);
    PreviewThreads chosen = isBrief ? briefThreads : threads;
    chosen.compute(
        new PreviewLimit(duration.plus(FIRST_ACTIONS_LIMIT), context, request),
        prepare(cluster, now, after, scope, advice, limit),
        ChangeEffect.unknown(limit.describe()),
        then,
        onFailure);
  }

  private Supplier<ChangeEffect> prepare(
      LiveCluster cluster,
      Instant now,
      ClusterState after,
      ForecastScope scope,
      Advice advice,
      PreviewLimit limit) {
    return () -> {
      try {
        if (after.equals(cluster.state())) {
          return describeNextDecision(cluster.planner(), after, now, advice);
        }
        return Cancellation.runUntil(
            limit::isReached, () -> simulate(cluster, now, after, scope, advice, limit));
      } catch (CancellationException timeIsUp) {
        return asIncomplete(
            describeNextDecision(cluster.planner(), after, now, advice), limit.describe());
      } catch (InvalidRulesException failure) {
        throw new IllegalArgumentException(
            "the cluster's rules fail with this configuration: %s%nhint: replace the rules with `drover policy apply` first"
                .formatted(failure.getMessage()),
            failure);
      } catch (RuntimeException failure) {
        // A forecast that is only shown must not prevent the change, and the guards refuse this
        // one.
        ChangeEffect firstActions = describeNextDecision(cluster.planner(), after, now, advice);
        context.logger().logInternalError(failure);
        return asIncomplete(firstActions, "the simulation failed");
      }
    };
  }

  private static ChangeEffect simulate(
      LiveCluster cluster,
      Instant now,
      ClusterState after,
      ForecastScope scope,
      Advice advice,
      PreviewLimit limit) {
    Runnable checkLimit = LiveCluster.endingIf(limit::isReached);
    Forecaster forecaster = cluster.withCheck(checkLimit).createForecaster(now);
    ChangeForecast forecast =
        scope == ForecastScope.UNDONE
            ? forecaster.afterUndoneChange(after)
            : forecaster.afterChange(after);
    return advice.addTo(ChangeEffect.of(forecast, checkLimit), forecast.explanation());
  }

  private static ChangeEffect asIncomplete(ChangeEffect firstActions, String cause) {
    return firstActions
        .withForecast(new ForecastSummary(List.of(), cause, null))
        .withWarnings(List.of("warning: only the first actions are known, because " + cause));
  }

  private static ChangeEffect describeNextDecision(
      TransitionPlanner rules, ClusterState state, Instant now, Advice advice) {
    TransitionPlanner planner = new DecisionCache(rules, state.configuration());
    return advice.addTo(
        ChangeEffect.ofPendingActions(planner, state, now),
        planner.plan(state, now).decision().explanation());
  }

  /** Returns the rejection of a command whose forecast no longer holds. */
  public Optional<CommandResponse> checkBasis(CommandRequest command, ClusterState state) {
    String expected = command.arguments().get(OperatorRequest.ConditionalChange.BASIS);
    if (expected == null) {
      return Optional.empty();
    }
    String present = stored.forecastBasis(state);
    if (expected.equals(present) && !stored.hasUncommittedChanges()) {
      return Optional.empty();
    }
    return Optional.of(
        CommandResponse.rejected(
                "nothing was changed: the cluster has changed since the command was simulated\nhint: run the command again")
            .withData(ForecastSummary.ofBasis(present)));
  }
}
