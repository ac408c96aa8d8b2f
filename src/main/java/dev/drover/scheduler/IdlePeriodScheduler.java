package dev.drover.scheduler;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.TimeSettings;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationRecord;
import dev.drover.scheduler.signer.StateWithoutBlocks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides for a simulation, without running the rules for each minute or block of a period in which
 * nothing else changes.
 *
 * <p>The built-in rules compare the time with deadlines, and a deadline passes only once. If they
 * decide the same about a state at both ends of a period, they therefore do so in between. The
 * deadlines of a signer on two nodes can cancel each other out, so no period includes one. With
 * users' rules, or settings that depend on the date or on a block time, the rules run each time.
 *
 * <p>This class is not thread-safe.
 */
public final class IdlePeriodScheduler {
  private static final Duration MAX_LENGTH = Duration.ofDays(1);

  /** Each partition of a cluster has its own state, and so its own periods. */
  private static final int MAX_PERIODS = 8;

  /** What is needed of a configuration for each decision. */
  private record Settings(
      Configuration configuration, TimeSettings times, List<SignerConfig> signers) {
    static Settings of(Configuration configuration) {
      return new Settings(
          configuration, TimeSettings.of(configuration), SignerConfig.in(configuration));
    }
  }

  private final Scheduler scheduler;
  private final Deque<IdlePeriod> periods = new ArrayDeque<>();
  private Settings settings = Settings.of(Configuration.EMPTY);

  public IdlePeriodScheduler(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Returns the same as {@link Scheduler#decideWithAgentCalls(ClusterState, Instant)}. */
  @SuppressWarnings(
      "ReferenceEquality") // comparing the contents would cost as much as reading them
  public ExecutableDecision decideWithAgentCalls(ClusterState state, Instant now) {
    if (state.configuration() != settings.configuration) {
      settings = Settings.of(state.configuration());
    }
    if (!mayHavePeriods(state)) {
      return scheduler.decideWithAgentCalls(state, now);
    }
    StateWithoutBlocks key = StateWithoutBlocks.of(state, settings.signers);
    Optional<IdlePeriod> period =
        periods.stream().filter(each -> each.contains(key, now)).findFirst();
    if (period.isPresent()) {
      return period.get().decide(state, now);
    }
    ExecutableDecision decision = scheduler.decideWithAgentCalls(state, now);
    if (!delaysAction(decision.decision())) {
      Instant end = findDeadline(state, now, decision.decision()).minusSeconds(1);
      periods.addFirst(new IdlePeriod(key, state, now, end, decision));
      if (periods.size() > MAX_PERIODS) {
        periods.removeLast();
      }
    }
    return decision;
  }

  /** A signer without a record counts as having signed until the time of each decision. */
  private boolean mayHavePeriods(ClusterState state) {
    return !scheduler.hasOwnRules()
        && !settings.times.hasDateConditions()
        && !settings.times.readsBlockTime()
        && settings.signers.stream()
            .map(SignerConfig::resource)
            .allMatch(state.status().memory().signerRecords()::containsKey);
  }

  /** The delay of a monitor with an interval origin changes all the time, and repeats itself. */
  private static boolean delaysAction(Decision decision) {
    return decision.transition().executedActions().stream()
        .anyMatch(action -> action.parameters().containsKey(Action.START_DELAY));
  }

  private Instant findDeadline(ClusterState state, Instant now, Decision decision) {
    Instant awaited = decision.executionPolicy().timedWaits().nextDecision();
    return Stream.of(Stream.ofNullable(awaited), possibleExpiries(state), overdueTimes(state))
        .flatMap(Function.identity())
        .filter(now::isBefore)
        .min(Comparator.naturalOrder())
        .orElse(now.plus(MAX_LENGTH));
  }

  /** Estimates when failures expire. A wrong estimate only costs time, because it is verified. */
  private Stream<Instant> possibleExpiries(ClusterState state) {
    return state.status().nodes().stream()
        .flatMap(node -> node.history().stream())
        .flatMap(history -> history.operations().stream())
        .filter(OperationRecord::recordsLastFailure)
        .map(failure -> Instant.ofEpochSecond(failure.lastChange()))
        .flatMap(time -> settings.times.failureTimeouts().stream().map(time::plus));
  }

  /** Returns when the handover of each signer to each node becomes overdue. */
  private Stream<Instant> overdueTimes(ClusterState state) {
    return settings.signers.stream()
        .flatMap(signer ->
            state.status().nodes().stream()
                .map(node -> recordOf(signer.resource(), state).unrecalledUntil(node.name()))
                .map(end -> Instant.ofEpochMilli(end + signer.marginMs())))
        .map(awaited -> awaited.plusMillis(999).truncatedTo(ChronoUnit.SECONDS))
        .map(awaited -> awaited.plus(HandoverWait.LIMIT));
  }

  private static SignerRecord recordOf(String signer, ClusterState state) {
    return Objects.requireNonNull(state.status().memory().signerRecords().get(signer));
  }

  /** Returns a decision whose waits name the newest blocks of another state. */
  private static Decision withBlocksOf(ClusterState state, Decision decision) {
    TimedWaits waits = decision.executionPolicy().timedWaits();
    if (waits.handovers().isEmpty()) {
      return decision;
    }
    List<HandoverWait> handovers =
        waits.handovers().stream()
            .map(wait -> wait.withBlockOf(recordOf(wait.resource(), state).blockTimes()))
            .toList();
    return decision.withExecutionPolicy(
        decision.executionPolicy().withTimedWaits(waits.withHandovers(handovers)));
  }

  /** The time from a decision until just before the next known deadline. */
  private final class IdlePeriod {
    private final StateWithoutBlocks key;
    private final ClusterState firstState;
    private final Instant start;
    private final Instant end;
    private final ExecutableDecision first;
    private boolean isCompared;
    private boolean endsAlike;

    IdlePeriod(
        StateWithoutBlocks key,
        ClusterState firstState,
        Instant start,
        Instant end,
        ExecutableDecision first) {
      this.key = key;
      this.firstState = firstState;
      this.start = start;
      this.end = end;
      this.first = first;
    }

    boolean contains(StateWithoutBlocks other, Instant time) {
      return !time.isBefore(start) && !time.isAfter(end) && key.equals(other);
    }

    ExecutableDecision decide(ClusterState state, Instant now) {
      return now.equals(start) || endsAlike()
          ? first.withDecision(
              scheduler.addReports(withBlocksOf(state, first.decision()), state, now))
          : scheduler.decideWithAgentCalls(state, now);
    }

    private boolean endsAlike() {
      if (!isCompared) {
        endsAlike = isLikeFirst(scheduler.decideWithAgentCalls(firstState, end));
        isCompared = true;
      }
      return endsAlike;
    }

    private boolean isLikeFirst(ExecutableDecision last) {
      Decision expected = first.decision();
      return last.agentCalls().equals(first.agentCalls())
          && last.decision()
              .withExplanation(expected.explanation())
              .withChecks(expected.checks())
              .equals(expected);
    }
  }
}
