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
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationRecord;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.ConditionEvaluator;
import dev.drover.scheduler.signer.StateWithoutBlocks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides for a simulation, without running the rules for each minute or block of a period in which
 * nothing else changes.
 *
 * <p>A decision that the clock has not influenced ({@link ClockDependence}) lasts until the next
 * deadline, with any rules. The built-in rules also compare the time only with deadlines, and a
 * deadline passes only once. If they decide the same about a state at both ends of a period, they
 * therefore do so in between. The deadlines of a signer on two nodes can cancel each other out, so
 * no period includes one. A period also needs the same result of each date condition. With settings
 * that depend on a block time, the rules run each time.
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

  /** What the rules can tell apart, besides the time. */
  private record Key(StateWithoutBlocks state, List<Boolean> dateResults) {}

  private final Scheduler scheduler;
  private final DecisionDetail detail;
  private final Deque<IdlePeriod> periods = new ArrayDeque<>();
  private Settings settings = Settings.of(Configuration.EMPTY);

  /** Null until a decision has an age, because the answer needs the files of the rules. */
  private @Nullable Boolean mayReadAges;

  public IdlePeriodScheduler(Scheduler scheduler) {
    this(scheduler, DecisionDetail.ACTIONS);
  }

  /** Creates a scheduler whose decisions may have scores or derivations. */
  public IdlePeriodScheduler(Scheduler scheduler, DecisionDetail detail) {
    this.scheduler = scheduler;
    this.detail = detail;
  }

  /** Returns the same as {@link Scheduler#decideWithAgentCalls(ClusterState, Instant)}. */
  @SuppressWarnings(
      "ReferenceEquality") // comparing the contents would cost as much as reading them
  public ExecutableDecision decideWithAgentCalls(ClusterState state, Instant now) {
    if (state.configuration() != settings.configuration) {
      settings = Settings.of(state.configuration());
    }
    if (!mayHavePeriods(state)) {
      return scheduler.decideWithAgentCalls(state, now, detail);
    }
    Key key = keyOf(state, now);
    Optional<IdlePeriod> period = findPeriod(key, now);
    if (period.isPresent()) {
      return period.get().decide(state, now);
    }
    FinishedDecision finished = scheduler.decide(state, now, detail);
    ExecutableDecision decision = finished.makeExecutable();
    boolean isTimeless = isTimeless(finished.clockDependence());
    if (isTimeless || (mayCompareEnds() && !delaysAction(decision.decision()))) {
      Instant end = findDeadline(state, now, decision.decision()).minusSeconds(1);
      periods.addFirst(new IdlePeriod(key, state, now, end, decision, isTimeless));
      if (periods.size() > MAX_PERIODS) {
        periods.removeLast();
      }
    }
    return decision;
  }

  /** Returns until when an earlier decision about a state lasts; the present if that is unknown. */
  public Instant keepsDecisionUntil(ClusterState state, Instant now) {
    return findPeriod(keyOf(state, now), now)
        .filter(period -> period.endsAlike && period.key.dateResults.isEmpty())
        .map(period -> period.end)
        .orElse(now);
  }

  private Optional<IdlePeriod> findPeriod(Key key, Instant now) {
    return periods.stream().filter(each -> each.contains(key, now)).findFirst();
  }

  private Key keyOf(ClusterState state, Instant now) {
    ConditionContext context = ConditionContext.atTime(now);
    return new Key(
        withoutUnread(state),
        settings.times.dateTests().stream()
            .map(test -> ConditionEvaluator.holds(test, context))
            .toList());
  }

  private StateWithoutBlocks withoutUnread(ClusterState state) {
    ClusterMemory memory = state.status().memory();
    Map<String, Location> locations = new HashMap<>(memory.locations());
    locations.replaceAll((resource, last) ->
        new Location(last.role(), last.node(), last.since(), null, last.moves()));
    ClusterState withoutReasons = state.withMemory(memory.withLocations(locations));
    return mayCompareEnds()
        ? StateWithoutBlocks.of(withoutReasons, settings.signers)
        : new StateWithoutBlocks(withoutReasons, List.of());
  }

  /** A derivation would show the age in a fact. */
  private boolean isTimeless(ClockDependence dependence) {
    if (dependence != ClockDependence.THROUGH_AGES) {
      return dependence == ClockDependence.NONE;
    }
    if (mayReadAges == null) {
      mayReadAges = ClockDependence.mayReadAges(scheduler.rules());
    }
    return !mayReadAges && detail != DecisionDetail.DERIVATIONS;
  }

  /**
   * Scenarios have scores. They test the rules, so they rely on no assumption about them. A date
   * condition can begin and end within a period.
   */
  private boolean mayCompareEnds() {
    return !scheduler.hasOwnRules()
        && detail == DecisionDetail.ACTIONS
        && settings.times.dateTests().isEmpty();
  }

  /** A signer without a record counts as having signed until the time of each decision. */
  private boolean mayHavePeriods(ClusterState state) {
    return !settings.times.readsBlockTime()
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
    private final Key key;
    private final ClusterState firstState;
    private final Instant start;
    private final Instant end;
    private final ExecutableDecision first;
    private boolean isCompared;
    private boolean endsAlike;

    IdlePeriod(
        Key key,
        ClusterState firstState,
        Instant start,
        Instant end,
        ExecutableDecision first,
        boolean isTimeless) {
      this.key = key;
      this.firstState = firstState;
      this.start = start;
      this.end = end;
      this.first = first;
      isCompared = isTimeless;
      endsAlike = isTimeless;
    }

    boolean contains(Key other, Instant time) {
      return !time.isBefore(start) && !time.isAfter(end) && key.equals(other);
    }

    ExecutableDecision decide(ClusterState state, Instant now) {
      return now.equals(start) || endsAlike()
          ? first.withDecision(
              scheduler.addReports(withBlocksOf(state, first.decision()), state, now))
          : scheduler.decideWithAgentCalls(state, now, detail);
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
