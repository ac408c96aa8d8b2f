package dev.drover.daemon.recording;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.NodeContext;
import dev.drover.format.Await;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.LeaderToken;
import dev.drover.recording.Decider;
import dev.drover.recording.MadeDecision;
import dev.drover.recording.RecordedPlan;
import dev.drover.recording.RecordedRules;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingSummary;
import dev.drover.recording.RecordingWriter;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Records a member's decisions on a thread of its own. The caller never waits for the disk: if the
 * queue is full or a write fails, the recording is lost, which is logged and counted.
 */
public final class DecisionRecorder implements AutoCloseable {
  static final int MAX_QUEUED = 32;

  /** A recording needs as much processor time as its decision. Most recoveries end sooner. */
  private static final Duration WRITE_DELAY = Duration.ofSeconds(1);

  /** More recordings are written at once, so that a burst of decisions does not fill the queue. */
  private static final int MAX_DELAYED = 4;

  /** An immediate sync would compete with that of the replicated log during a failover. */
  private static final Duration SYNC_DELAY = Duration.ofSeconds(2);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final NodeContext context;
  private final ScheduledExecutorService thread;
  private final Semaphore capacity = new Semaphore(MAX_QUEUED);
  private final Queue<Runnable> queuedWrites = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isLosing = new AtomicBoolean();
  private volatile String lastLoss = "";

  // Only the recorder's thread uses these.
  private @Nullable RecordingWriter writer;
  private @Nullable RecordedRules builtInRules;
  private @Nullable Recording lastSaved;

  public DecisionRecorder(NodeContext context) {
    this.context = context;
    this.thread = context.machine().newThread("recorder");
    if (isEnabled() && context.site().role() != PeerRole.WITNESS) {
      thread.execute(this::prepare);
    }
  }

  private boolean isEnabled() {
    return context.site().recordingLimits().maxCount() > 0;
  }

  /** Returns the directory of this member's recordings. */
  public Path folder() {
    return context.site().dataFolder().resolve(RecordingFolder.NAME);
  }

  /** Reads the built-in rules before an upgrade replaces them, and loads the code that writes. */
  private void prepare() {
    try {
      String version = builtInRules().version();
      RecordingSummary summary =
          new RecordingSummary(
              context.node(),
              0,
              Instant.EPOCH,
              Decider.LEADER,
              null,
              List.of(),
              0,
              List.of(),
              0,
              List.of(),
              null);
      ClusterState state =
          new ClusterState(Configuration.EMPTY, ClusterStateSnapshot.empty().status());
      RecordingFormat.compress(
          new Recording(summary, state, 0, version, null, new RecordedPlan(List.of(), 0), false));
      writer();
    } catch (IOException | RuntimeException failure) {
      // The first recording tries again, and reports the problem.
    }
  }

  /**
   * Returns a planner that records each decision that is adopted and has actions.
   *
   * @param usedRules returns the files of the rules that have made the planner's last decision
   * @param usedState returns the state as these rules have seen it
   */
  public TransitionPlanner record(
      Decider decider,
      TransitionPlanner planner,
      Supplier<Map<String, String>> usedRules,
      UnaryOperator<ClusterState> usedState) {
    return !isEnabled()
        ? planner
        : new TransitionPlanner() {
          private @Nullable MadeDecision last;

          @Override
          public ExecutableDecision plan(ClusterState state, Instant now) {
            ExecutableDecision decision = planner.plan(state, now);
            last =
                new MadeDecision(
                    decider, usedState.apply(state), now, usedRules.get(), decision, null);
            return decision;
          }

          @Override
          public void adoptLastDecision(@Nullable LeaderToken token) {
            MadeDecision made = last;
            last = null;
            if (made != null && RecordedPlan.hasActions(made.decision())) {
              enqueue(
                  new MadeDecision(
                      decider, made.state(), made.time(), made.rules(), made.decision(), token));
            }
          }
        };
  }

  private void enqueue(MadeDecision made) {
    Instant time = made.time();
    if (!capacity.tryAcquire()) {
      countLoss(time, "%d recordings are waiting for the disk".formatted(MAX_QUEUED));
      return;
    }
    // While the disk hangs, the decisions of a large cluster would exhaust the daemon's memory.
    SoftReference<MadeDecision> waiting = new SoftReference<>(made);
    queuedWrites.add(() -> saveOrCountLoss(waiting.get(), time));
    // A member that decides without leading may be about to exit or to be fenced.
    boolean canWait = made.decider() == Decider.LEADER && queuedWrites.size() <= MAX_DELAYED;
    var unused = writeAfter(canWait ? WRITE_DELAY : Duration.ZERO);
  }

  /** Begins to write the queued recordings. The future never completes if the disk hangs. */
  public CompletableFuture<Void> flush() {
    return writeAfter(Duration.ZERO);
  }

  private CompletableFuture<Void> writeAfter(Duration delay) {
    CompletableFuture<Void> written = new CompletableFuture<>();
    Runnable writeAll =
        () -> {
          while (!queuedWrites.isEmpty()) {
            queuedWrites.remove().run();
          }
          written.complete(null);
        };
    try {
      var unused = thread.schedule(writeAll, delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      written.complete(null);
    }
    return written;
  }

  private void saveOrCountLoss(@Nullable MadeDecision made, Instant time) {
    try {
      if (made == null) {
        countLoss(time, "the memory ran short while it waited for the disk");
      } else {
        save(made);
      }
    } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError failure) {
      countLoss(time, describe(failure));
    } finally {
      capacity.release();
    }
  }

  /** Describes a failure. The message of a special exception is often only a path. */
  public static String describe(Throwable failure) {
    return failure.getClass() == IOException.class
        ? String.valueOf(failure.getMessage())
        : failure.toString();
  }

  private void save(MadeDecision made) throws IOException {
    RecordedPlan plan = RecordedPlan.of(made.decision());
    Map<String, RecordedRules> rules = new LinkedHashMap<>();
    String builtInVersion = builtInRules().version();
    rules.put(builtInVersion, builtInRules());
    String ownVersion = null;
    if (!made.rules().isEmpty()) {
      RecordedRules own = new RecordedRules(made.rules());
      ownVersion = own.version();
      rules.put(ownVersion, own);
    }
    Recording previous = lastSaved;
    // The survivor of a pair repeats one decision for as long as fencing fails.
    if (previous != null
        && isSameInput(previous.state(), made.state())
        && Objects.equals(previous.ownRules(), ownVersion)
        && plan.matches(previous.plan())) {
      return;
    }
    RecordingWriter files = writer();
    Recording recording =
        new Recording(
            RecordingSummary.of(context.node(), files.nextNumber(), made, plan),
            made.state(),
            context.site().timeouts().restart().toMillis(),
            builtInVersion,
            ownVersion,
            plan,
            false);
    List<Path> written = files.write(recording, rules);
    lastSaved = recording;
    if (isLosing.getAndSet(false)) {
      context.logger().log("decisions are recorded again");
    }
    if (!thread.isShutdown()) {
      var unused =
          thread.schedule(() -> sync(files, written), SYNC_DELAY.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** A failed policy's decisions each get a copy of the state. */
  private static boolean isSameInput(ClusterState one, ClusterState other) {
    return one == other || (one.status().memory().guarded() != null && one.equals(other));
  }

  private void sync(RecordingWriter files, List<Path> written) {
    try {
      files.sync(written);
    } catch (IOException failure) {
      context.logger().warn("a recording may not survive a power failure: " + failure);
    }
  }

  private RecordingWriter writer() throws IOException {
    if (writer == null) {
      writer = new RecordingWriter(folder(), context.site().recordingLimits());
    }
    return writer;
  }

  private RecordedRules builtInRules() {
    if (builtInRules == null) {
      builtInRules = new RecordedRules(BuiltInRules.read().textsByName());
    }
    return builtInRules;
  }

  private void countLoss(Instant time, String reason) {
    lastLoss = "the last at %s: %s".formatted(time.truncatedTo(ChronoUnit.SECONDS), reason);
    context.statistics().recordingLost();
    if (!isLosing.getAndSet(true)) {
      context.logger().warn("decisions are not recorded in `%s`: %s".formatted(folder(), reason));
    }
  }

  /** Returns why this member lacks recordings. Called on any thread. */
  public List<RecordingList.Gap> findGaps() {
    String node = context.node();
    long lost = context.statistics().lostRecordingCount();
    if (!isEnabled()) {
      return List.of(
          new RecordingList.Gap(
              RecordingList.Gap.Kind.DISABLED,
              node,
              node + " records no decisions: its site file has `recordings: off`"));
    }
    if (lost == 0) {
      return List.of();
    }
    return List.of(
        new RecordingList.Gap(
            RecordingList.Gap.Kind.LOST,
            node,
            "%s could not record %d %s since its daemon started, %s"
                .formatted(node, lost, lost == 1 ? "decision" : "decisions", lastLoss)));
  }

  /** Writes the recordings that are queued, unless the disk hangs. */
  @Override
  public void close() {
    var unused = flush();
    thread.shutdown();
    if (!Await.termination(thread, CLOSE_TIMEOUT)) {
      context.logger().warn("the last decisions may not be recorded: the disk is too slow");
    }
  }
}
