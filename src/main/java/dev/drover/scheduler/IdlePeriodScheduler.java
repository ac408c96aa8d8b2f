package dev.drover.scheduler;

import dev.drover.model.config.SignerConfig;
import dev.drover.model.config.TimeSettings;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides for a simulation, without running the rules for each minute of an idle period.
 *
 * <p>The built-in rules compare the time with deadlines, and a deadline passes only once. If they
 * decide the same about a state at both ends of a period, they therefore do so in between. That is
 * not true of date conditions, of users' rules, or of a signer, whose deadlines on two nodes can
 * cancel each other out. With any of these, the rules run each time.
 *
 * <p>This class is not thread-safe.
 */
public final class IdlePeriodScheduler {
  private static final Duration MAX_LENGTH = Duration.ofDays(1);

  /** Each partition of a cluster has its own state, and so its own period. */
  private static final int MAX_PERIODS = 4;

  private final Scheduler scheduler;
  private final Deque<IdlePeriod> periods = new ArrayDeque<>();

  public IdlePeriodScheduler(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Returns the same as {@link Scheduler#decideWithAgentCalls(ClusterState, Instant)}. */
  public ExecutableDecision decideWithAgentCalls(ClusterState state, Instant now) {
    Optional<IdlePeriod> period =
        periods.stream().filter(each -> each.contains(state, now)).findFirst();
    if (period.isPresent()) {
      return period.get().decideAt(now);
    }
    ExecutableDecision decision = scheduler.decideWithAgentCalls(state, now);
    if (!scheduler.hasOwnRules() && isIdle(decision.decision())) {
      beginPeriod(state, now, decision);
    }
    return decision;
  }

  private static boolean isIdle(Decision decision) {
    return decision.transition().executedActions().stream()
        .allMatch(action -> action.kind() == ExecutorKind.PSEUDO);
  }

  private void beginPeriod(ClusterState state, Instant now, ExecutableDecision decision) {
    TimeSettings settings = TimeSettings.of(state.configuration());
    if (settings.hasDateConditions() || !SignerConfig.in(state.configuration()).isEmpty()) {
      return;
    }
    Instant awaited = decision.decision().executionPolicy().timedWaits().nextDecision();
    Instant deadline =
        Stream.concat(Stream.ofNullable(awaited), possibleExpiries(state, settings))
            .filter(now::isBefore)
            .min(Comparator.naturalOrder())
            .orElse(now.plus(MAX_LENGTH));
    periods.addFirst(new IdlePeriod(state, now, deadline.minusSeconds(1), decision));
    if (periods.size() > MAX_PERIODS) {
      periods.removeLast();
    }
  }

  /** Estimates when failures expire. A wrong estimate only costs time, because it is verified. */
  private static Stream<Instant> possibleExpiries(ClusterState state, TimeSettings settings) {
    return state.status().nodes().stream()
        .flatMap(node -> node.history().stream())
        .flatMap(history -> history.operations().stream())
        .filter(OperationRecord::recordsLastFailure)
        .map(failure -> Instant.ofEpochSecond(failure.lastChange()))
        .flatMap(time -> settings.failureTimeouts().stream().map(time::plus));
  }

  /** The time from a decision without actions until just before the next known deadline. */
  private final class IdlePeriod {
    private final ClusterState state;
    private final Instant start;
    private final Instant end;
    private final ExecutableDecision first;
    private boolean isCompared;
    private boolean endsAlike;

    IdlePeriod(ClusterState state, Instant start, Instant end, ExecutableDecision first) {
      this.state = state;
      this.start = start;
      this.end = end;
      this.first = first;
    }

    boolean contains(ClusterState other, Instant time) {
      return !time.isBefore(start) && !time.isAfter(end) && state.equals(other);
    }

    ExecutableDecision decideAt(Instant now) {
      if (!isCompared) {
        endsAlike = isLikeFirst(scheduler.decideWithAgentCalls(state, end).decision());
        isCompared = true;
      }
      return endsAlike
          ? first.withDecision(scheduler.addReports(first.decision(), state, now))
          : scheduler.decideWithAgentCalls(state, now);
    }

    private boolean isLikeFirst(Decision last) {
      Decision expected = first.decision();
      return last.withExplanation(expected.explanation())
          .withChecks(expected.checks())
          .equals(expected);
    }
  }
}
