package dev.drover.daemon.idle;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;

/**
 * Rehearses failovers with the real state, so that the JVM has loaded and compiled their code
 * before the first emergency. Every member does so, because any may be the next leader. Rehearsals
 * run on a thread of their own while the cluster is quiet, and end at the next event. On the event
 * loop only.
 */
public final class WarmUp implements AutoCloseable {

  /** After so many rounds, most of the code is compiled. */
  private static final int FIRST_ROUNDS = 20;

  /** Another configuration needs only some further code. */
  private static final int ROUNDS_AFTER_CHANGE = 3;

  /** Limits a series of rounds in a large cluster, whose code is compiled sooner. */
  private static final Duration MAX_SERIES_TIME = Duration.ofSeconds(15);

  /** The time between all later rounds, which keep the code from being discarded or paged out. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(5);

  /** Commits take little time, and each step of them runs once, so they need more repetitions. */
  private static final int REPETITIONS_WITHOUT_RULES = 3;

  /**
   * In a larger cluster, real decisions compile the code. A rehearsal would compete with one for
   * the processor and the memory, because it ends only between two decisions.
   */
  private static final int MAX_RESOURCES = 300;

  /**
   * The pause after a round is this multiple of its duration. It leaves the processor to the
   * services, and to the JVM's compiler, which needs about as long as the round.
   */
  private static final int PAUSE_FACTOR = 3;

  /** A failure often follows a start or another failure, and Java still compiles after those. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(5);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  private enum Outcome {
    COMPLETED,
    INTERRUPTED,
    FAILED
  }

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final FencingService fencing;
  private final ActivityMonitor activity;
  private final BooleanSupplier mustWait;
  private final BooleanSupplier isLeader;
  private final ExecutorService thread;

  private int remainingRounds = FIRST_ROUNDS;
  private Duration remainingTime = MAX_SERIES_TIME;
  private int begunRounds;
  private boolean isStarted;
  private boolean needsAgentMetadata = true;

  /** The configuration and the list of nodes for which rounds were last requested. */
  private List<Long> knownVersions = List.of();

  /** Whether the rules have changed since the last round began. */
  private boolean hasUntriedRules;

  /** Whether a round is scheduled or running. */
  private boolean isInSeries;

  /** Rules that never end would take another thread with each round. Only new rules reset it. */
  private boolean hasFailed;

  /**
   * Creates a warm-up that has not started.
   *
   * @param mustWait whether this member has more urgent work, although the cluster is quiet
   * @param isLeader whether this member leads
   */
  public WarmUp(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      FencingService fencing,
      ActivityMonitor activity,
      BooleanSupplier mustWait,
      BooleanSupplier isLeader) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.fencing = fencing;
    this.activity = activity;
    this.mustWait = mustWait;
    this.isLeader = isLeader;
    this.thread = context.machine().newThread("warm-up");
  }

  public void start() {
    isStarted = true;
    request(FIRST_ROUNDS);
    context.loop().repeat(REFRESH_INTERVAL, () -> request(1));
  }

  /**
   * Handles a change of the configuration or the rules. New rules only make their first decisions,
   * because a rehearsal uses the built-in ones.
   */
  public void configurationChanged(boolean hasNewRules) {
    hasFailed &= !hasNewRules;
    hasUntriedRules |= hasNewRules;
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    List<Long> versions = List.of(snapshot.configurationIndex(), snapshot.nodesVersion());
    boolean isOnlyRules = hasNewRules && versions.equals(knownVersions);
    knownVersions = versions;
    needsAgentMetadata |= !isOnlyRules;
    request(isOnlyRules ? 0 : ROUNDS_AFTER_CHANGE);
  }

  private void request(int rounds) {
    remainingRounds = Math.max(remainingRounds, rounds);
    if (isStarted && !isInSeries && !hasFailed) {
      isInSeries = true;
      remainingTime = MAX_SERIES_TIME;
      context.loop().schedule(RETRY_INTERVAL, this::beginRound);
    }
  }

  private void beginRound() {
    ReplicatedState.View cluster = replicatedState.current();
    if (thread.isShutdown()) {
      return;
    }
    if (cluster.state().configuration().resources().isEmpty()
        || !activity.isQuietFor(QUIET_TIME)
        || !rules.isPrepared()
        || mustWait.getAsBoolean()) {
      context.loop().schedule(RETRY_INTERVAL, this::beginRound);
      return;
    }
    if (cluster.state().configuration().allResources().count() > MAX_RESOURCES) {
      isInSeries = false;
      return;
    }
    Instant start = context.monotonicClock().instant();
    Runnable round;
    try {
      if (needsAgentMetadata) {
        needsAgentMetadata = false;
        fencing.loadAgentMetadata(cluster.state());
      }
      round = prepareRound(cluster);
    } catch (RuntimeException error) {
      roundEnded(report(error), start);
      return;
    }
    thread.execute(() -> {
      Outcome outcome = run(round);
      context.loop().execute(() -> roundEnded(outcome, start));
    });
  }

  /**
   * Returns the work of one round. An operator's rules see only the loss of a member, which their
   * trial has included, and not on the leader: they could exhaust the memory of all members at
   * once.
   */
  private Runnable prepareRound(ReplicatedState.View cluster) {
    List<String> members =
        context.site().members().stream()
            .filter(member -> !member.isWitness())
            .map(SiteConfiguration.Member::name)
            .toList();
    String lostMember = members.get(begunRounds++ % members.size());
    ClusterState afterLoss =
        members.stream()
            .filter(member -> !member.equals(context.node()))
            .findFirst()
            .map(other -> LostNodeMarker.withMemberLost(cluster.state(), other))
            .orElse(cluster.state());
    Instant now = context.clock().instant();
    BooleanSupplier mustEnd = activity.nextEvent();
    rules.makeFirstDecision(afterLoss, now);
    TransitionPlanner inUse = rules.plannerForReports();
    TransitionPlanner builtIn = rules.builtInPlanner();
    boolean triesOwnRules = inUse != builtIn && !isLeader.getAsBoolean();
    boolean isRehearsalDue = remainingRounds > 0;
    hasUntriedRules = false;
    return () -> {
      if (triesOwnRules && !mustEnd.getAsBoolean()) {
        inUse.plan(afterLoss, now);
      }
      if (isRehearsalDue) {
        rehearse(cluster, builtIn, lostMember, now, mustEnd);
      }
    };
  }

  private static void rehearse(
      ReplicatedState.View cluster,
      TransitionPlanner planner,
      String lostMember,
      Instant now,
      BooleanSupplier mustEnd) {
    List<ExecutableDecision> decisions = new ArrayList<>();
    TransitionPlanner recording =
        (state, time) -> {
          ExecutableDecision decision = planner.plan(state, time);
          decisions.add(decision);
          return decision;
        };
    new FailoverRehearsal(cluster, recording, now, mustEnd).run(lostMember);
    for (int i = 0; i < REPETITIONS_WITHOUT_RULES; i++) {
      // The controller asks the same questions again, because it is deterministic.
      Iterator<ExecutableDecision> answers = decisions.iterator();
      new FailoverRehearsal(cluster, (state, time) -> answers.next(), now, mustEnd).run(lostMember);
    }
  }

  private Outcome run(Runnable round) {
    try {
      round.run();
      return Outcome.COMPLETED;
    } catch (CancellationException realEvent) {
      return Outcome.INTERRUPTED;
    } catch (RuntimeException | StackOverflowError error) {
      return report(error);
    }
  }

  private Outcome report(Throwable error) {
    context.logger().warn("warm-up: the rehearsal of a failover has failed: " + error);
    return Outcome.FAILED;
  }

  private void roundEnded(Outcome outcome, Instant start) {
    Duration duration = Duration.between(start, context.monotonicClock().instant());
    remainingTime = remainingTime.minus(duration);
    hasFailed = outcome == Outcome.FAILED;
    if (outcome == Outcome.COMPLETED) {
      remainingRounds--;
    }
    boolean isRoundDue = hasUntriedRules || (remainingRounds > 0 && !remainingTime.isNegative());
    isInSeries = isRoundDue && !hasFailed;
    if (isInSeries) {
      context.loop().schedule(duration.multipliedBy(PAUSE_FACTOR), this::beginRound);
    } else {
      remainingRounds = 0;
    }
  }

  @Override
  public void close() {
    activity.noteActivity();
    thread.shutdownNow();
  }
}
