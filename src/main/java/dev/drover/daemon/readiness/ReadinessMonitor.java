package dev.drover.daemon.readiness;

import dev.drover.analysis.readiness.ClusterChanges;
import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.readiness.ReadinessEvents;
import dev.drover.analysis.readiness.ReadinessPredictor;
import dev.drover.analysis.readiness.TakeoverPlans;
import dev.drover.analysis.signer.ChainWatcher;
import dev.drover.controller.ClusterController;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterReadiness.Limitation;
import dev.drover.model.status.ExaminationState;
import dev.drover.model.status.ServiceReadiness;
import dev.drover.protocol.LeaderToken;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the readiness current while this member leads. It simulates on a thread of its own, once
 * the cluster is idle after a change, and gives way to the next transition. On the event loop only.
 */
public final class ReadinessMonitor {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Applies while an answer is due, so that a simulation begins soon and gives way soon. */
  private static final Duration SHORT_POLL_INTERVAL = Duration.ofMillis(100);

  /** How long the cluster must be idle and unchanged before a simulation begins. */
  private static final Duration START_DELAY = Duration.ofMillis(200);

  /** The same before its result counts. A new voter can take over after this time. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(1);

  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  /** Rules may depend on the time, or on measured values, in ways that no takeover plan shows. */
  private static final Duration MAX_AGE = Duration.ofMinutes(15);

  /** The pause after a prediction is this many times as long as it took. */
  private static final int PREDICTION_PAUSE_FACTOR = 1;

  /** The same for a comparison of takeover plans, and for a prediction without any change. */
  private static final int ROUTINE_PAUSE_FACTOR = 20;

  /**
   * The cluster at one moment.
   *
   * @param token identifies the leader's latest decision
   */
  private record Basis(
      ActiveLeader leader,
      LiveCluster cluster,
      List<Object> rulesVersion,
      List<String> chainObstacles,
      LeaderToken token) {
    boolean differsFrom(@Nullable Basis earlier) {
      return earlier == null
          || leader != earlier.leader
          || !rulesVersion.equals(earlier.rulesVersion)
          || !chainObstacles.equals(earlier.chainObstacles)
          || ClusterChanges.isSignificant(earlier.cluster, cluster);
    }
  }

  /** A prediction, with the plans of the same moment; they are null if it has failed. */
  private record Result(ClusterReadiness readiness, @Nullable TakeoverPlans plans) {}

  private final NodeContext context;
  private final LeadershipManager leadership;
  private final Supplier<List<ExaminationState>> examinations;
  private final LiveClusterReader reader;
  private final ReadinessEvents events = new ReadinessEvents();
  private final ChainWatcher chains = new ChainWatcher();

  /** Null unless this monitor was started. */
  private @Nullable ExecutorService thread;

  /** The cluster at the last poll; null if this member did not lead. */
  private @Nullable Basis observed;

  private Result result = noResult();
  private boolean isOutdated = true;
  private boolean isUnreported;

  /** The latest decision for which the result is known to hold. */
  private LeaderToken confirmedToken = LeaderToken.NONE;

  /** Tells the running task to end; null if none runs. */
  private @Nullable AtomicBoolean cancellation;

  private Instant quietSince = Instant.MIN;
  private Instant nextPrediction = Instant.MIN;
  private Instant nextComparison = Instant.MIN;
  private Instant expiry = Instant.MAX;

  public ReadinessMonitor(
      NodeContext context,
      LeadershipManager leadership,
      Supplier<List<ExaminationState>> examinations,
      LiveClusterReader reader) {
    this.examinations = examinations;
    this.context = context;
    this.leadership = leadership;
    this.reader = reader;
  }

  private static Result noResult() {
    return new Result(ClusterReadiness.unknown(Limitation.OUTDATED), null);
  }

  public void start() {
    thread = context.machine().newThread("readiness");
    context.loop().schedule(POLL_INTERVAL, this::pollRepeatedly);
  }

  private void pollRepeatedly() {
    try {
      poll();
    } finally {
      boolean mayPredictSoon = isOutdated && now().plus(POLL_INTERVAL).isAfter(nextPrediction);
      boolean isAnswerDue = observed != null && (mayPredictSoon || cancellation != null);
      context
          .loop()
          .schedule(isAnswerDue ? SHORT_POLL_INTERVAL : POLL_INTERVAL, this::pollRepeatedly);
    }
  }

  public LiveClusterReader reader() {
    return reader;
  }

  /** Returns what this member knows now; null unless this monitor was started. */
  public @Nullable ClusterReadiness current() {
    if (thread == null) {
      return null;
    }
    if (observe() == null) {
      return ClusterReadiness.unknown(Limitation.NO_LEADER);
    }
    ClusterReadiness predicted = isOutdated ? result.readiness.outdated() : result.readiness;
    return predicted.withExaminations(examinations.get()).withMissingVotes(reader.missingVotes());
  }

  /**
   * Notes changes since the last call, and returns the present cluster; null unless this member
   * leads.
   */
  private @Nullable Basis observe() {
    ActiveLeader leader = leadership.activeLeader();
    Basis earlier = observed;
    if (earlier != null && earlier.leader != leader) {
      result = noResult();
      events.reset();
      outdate();
    }
    if (leader == null) {
      observed = null;
      return null;
    }
    ClusterController controller = leader.clusterController();
    boolean isIdle = !controller.isBusy() && controller.executionPolicy().isPresent();
    if (!isIdle && earlier != null && earlier.leader == leader) {
      // No simulation begins now, so the event loop is spared the comparison.
      outdate();
      return earlier;
    }
    Basis present =
        new Basis(
            leader,
            reader.read(leader),
            reader.rulesVersion(),
            chains.findObstacles(controller.state(), context.clock().instant()),
            controller.token());
    if (!isIdle || present.differsFrom(earlier)) {
      outdate();
    }
    observed = present;
    return present;
  }

  private void outdate() {
    isOutdated = true;
    quietSince = now();
    cancel();
  }

  private void cancel() {
    if (cancellation != null) {
      cancellation.set(true);
    }
  }

  /** Adds the events of the result, but calls no cluster ready before it has been examined. */
  private void reportResult(ActiveLeader leader) {
    ClusterReadiness found = result.readiness.withMissingVotes(reader.missingVotes());
    if (found.withExaminations(examinations.get()).verdict() == found.verdict()) {
      isUnreported = false;
      events.changesTo(found).forEach(leader::addEvent);
    }
  }

  private void poll() {
    Basis present = observe();
    if (present != null && isUnreported && !isOutdated) {
      reportResult(present.leader);
    }
    Instant now = now();
    if (present == null
        || cancellation != null
        || Objects.requireNonNull(thread).isShutdown()
        || now.isBefore(quietSince.plus(START_DELAY))
        || reader.awaitsDeviceCheck()) {
      return;
    }
    if (isOutdated ? !now.isBefore(nextPrediction) : now.isAfter(expiry)) {
      predict(present);
    } else if (!isOutdated
        && !present.token.equals(confirmedToken)
        && !now.isBefore(nextComparison)) {
      comparePlans(present);
    }
  }

  private void predict(Basis basis) {
    Instant time = context.clock().instant();
    run(
        isCancelled -> {
          ClusterReadiness readiness =
              ReadinessPredictor.predict(
                  basis.cluster,
                  time,
                  withTimeLimit(isCancelled),
                  risk -> context.loop().execute(() -> addEarlyRisk(risk, time)));
          TakeoverPlans plans = findPlans(basis.cluster, time, isCancelled);
          // Without plans, nothing would show that a measured value has outdated the answer.
          return plans == null
              ? new Result(
                  new ClusterReadiness(readiness.services(), time, Limitation.INCOMPLETE), null)
              : new Result(readiness, plans);
        },
        failure -> {
          context.logger().warn("readiness: the simulation has failed: " + failure);
          return new Result(ClusterReadiness.unknown(Limitation.FAILED), null);
        },
        (found, duration) -> {
          result = found;
          isOutdated = false;
          confirmedToken = basis.token;
          nextPrediction = now().plus(duration.multipliedBy(PREDICTION_PAUSE_FACTOR));
          expiry = now().plus(MAX_AGE).plus(duration.multipliedBy(ROUTINE_PAUSE_FACTOR));
          isUnreported = true;
          reportResult(basis.leader);
        });
  }

  /** Adds what the running simulation has found, so that no alert waits for the other faults. */
  private void addEarlyRisk(ServiceReadiness risk, Instant time) {
    observe();
    if (isOutdated && cancellation != null && !cancellation.get()) {
      result = new Result(result.readiness.withRisk(risk, time), null);
    }
  }

  private void comparePlans(Basis basis) {
    Instant time = context.clock().instant();
    TakeoverPlans known = result.plans;
    run(
        isCancelled -> known != null && !known.equals(findPlans(basis.cluster, time, isCancelled)),
        failure -> true,
        (hasChanged, duration) -> {
          isOutdated = hasChanged;
          confirmedToken = basis.token;
          nextComparison = now().plus(duration.multipliedBy(ROUTINE_PAUSE_FACTOR));
        });
  }

  /** Returns null if the time is up. */
  private @Nullable TakeoverPlans findPlans(
      LiveCluster cluster, Instant time, BooleanSupplier isCancelled) {
    BooleanSupplier mustEnd = withTimeLimit(isCancelled);
    try {
      return TakeoverPlans.of(cluster.withCheck(LiveCluster.endingIf(mustEnd)), time);
    } catch (CancellationException ended) {
      return null;
    }
  }

  /** Returns the condition on which a computation that begins now must end. */
  private BooleanSupplier withTimeLimit(BooleanSupplier isCancelled) {
    Instant end = now().plus(TIME_LIMIT);
    return () -> isCancelled.getAsBoolean() || now().isAfter(end);
  }

  /**
   * Runs a task on the other thread, and drops its result if the cluster changes meanwhile.
   *
   * @param task gets the condition that tells whether it was cancelled
   * @param onResult receives the result and the duration, on the event loop
   */
  private <T> void run(
      Function<BooleanSupplier, T> task,
      Function<Throwable, T> onFailure,
      BiConsumer<T, Duration> onResult) {
    AtomicBoolean isCancelled = new AtomicBoolean();
    cancellation = isCancelled;
    Instant start = now();
    context
        .loop()
        .whenComplete(
            CompletableFuture.supplyAsync(
                    () -> task.apply(isCancelled::get), Objects.requireNonNull(thread))
                .exceptionally(onFailure),
            found -> {
              Duration duration = Duration.between(start, now());
              finishOnceQuiet(isCancelled, () -> onResult.accept(found, duration));
            });
  }

  private void finishOnceQuiet(AtomicBoolean isCancelled, Runnable useResult) {
    NodeEventLoop loop = context.loop();
    loop.whenComplete(
        loop.waitUntil(() -> isCancelled.get() || !now().isBefore(quietSince.plus(QUIET_TIME))),
        ignored -> {
          observe();
          cancellation = null;
          if (!isCancelled.get()) {
            useResult.run();
          }
        });
  }

  private Instant now() {
    return context.monotonicClock().instant();
  }

  public void close() {
    cancel();
    if (thread != null) {
      thread.shutdownNow();
    }
  }
}
