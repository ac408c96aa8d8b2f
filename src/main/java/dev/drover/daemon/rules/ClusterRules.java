package dev.drover.daemon.rules;

import dev.drover.controller.DecisionFailedException;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DaemonStatistics;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.recording.DecisionRecorder;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.recording.Decider;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Provides the planner for the rules that the cluster uses now. On the event loop only. */
public final class ClusterRules {
  private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(10);

  private final ReplicatedState replicatedState;
  private final PlannerLoader plannerLoader;
  private final RulesWithFallback rules;
  private final DecisionRecorder recorder;
  private final DaemonStatistics statistics;
  private final DaemonLogger logger;
  private final boolean isWitness;

  /** Whether the last decision has failed. Each series of failures is logged once. */
  private volatile boolean isFailing;

  /** The latest rules that were compiled before the cluster switched to them. */
  private Map<String, String> compiledFiles = Map.of();

  private @Nullable TransitionPlanner compiledPlanner;

  /** The rules that {@link #prepare} has compiled, or is compiling, while they are current. */
  private Map<String, String> preparedFiles = Map.of();

  /** Whether {@link #prepare} is compiling, or pauses after a failure. */
  private boolean isPreparing;

  /** The rules that this member has failed to load last, unless it has loaded them since. */
  private @Nullable LoadFailure loadFailure;

  /**
   * Creates a provider that starts with the built-in rules.
   *
   * @param role a witness decides only for its metrics, so it loads no rules until those are read
   * @param onFailure receives a line for people if the cluster's rules cannot be used
   */
  public ClusterRules(
      PeerRole role,
      ReplicatedState replicatedState,
      PlannerLoader plannerLoader,
      RulesTrialMarker trialMarker,
      DecisionRecorder recorder,
      DaemonStatistics statistics,
      DaemonLogger logger,
      Consumer<String> onFailure) {
    this.logger = logger;
    this.statistics = statistics;
    this.recorder = recorder;
    this.replicatedState = replicatedState;
    this.plannerLoader = plannerLoader;
    this.isWitness = role == PeerRole.WITNESS;
    TransitionPlanner builtIn =
        isWitness ? plannerLoader.loadShippedRulesOnDemand() : plannerLoader.loadAccepted(Map.of());
    this.rules = new RulesWithFallback(builtIn, this::loadOnce, trialMarker, onFailure);
  }

  /** Returns the planner for the rules in the replicated state. */
  public TransitionPlanner planner() {
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    rules.useRules(snapshot.rules(), snapshot.rulesIndex());
    return rules;
  }

  /** Returns the planner for decisions that are carried out, and therefore recorded. */
  public TransitionPlanner planner(Decider decider) {
    return recorder.record(
        decider,
        reportFailures(decider == Decider.LEADER ? statistics.measure(planner()) : planner()),
        rules::provenFiles,
        rules::asDecided);
  }

  /** Returns a planner that logs its failure, and throws {@link DecisionFailedException}. */
  private TransitionPlanner reportFailures(TransitionPlanner planner) {
    return (state, now) -> {
      try {
        ExecutableDecision decision = planner.plan(state, now);
        isFailing = false;
        return decision;
      } catch (RuntimeException | StackOverflowError error) {
        DecisionFailedException failure = new DecisionFailedException(error);
        if (!isFailing) {
          logger.logInternalError(failure);
        }
        isFailing = true;
        throw failure;
      }
    };
  }

  /**
   * Returns a decision for a status, which any thread may make. Only rules that have not decided on
   * this member yet do so now, on the event loop, where their failure is handled.
   */
  public Supplier<ExecutableDecision> decideForStatus(ClusterState state, Instant now) {
    TransitionPlanner current = planner();
    if (rules.needsTrial()) {
      ExecutableDecision first = current.plan(state, now);
      return () -> first;
    }
    TransitionPlanner proven = rules.provenRules();
    TransitionPlanner builtIn = reportFailures(rules.guard(rules.shippedRules()));
    return () -> {
      try {
        return proven.plan(state, now);
      } catch (RuntimeException | StackOverflowError failed) {
        // The status is needed most when the rules fail. The next real decision reports that.
        return builtIn.plan(state, now);
      }
    };
  }

  /** Returns whether {@link #planner()} would return without compiling rules. */
  public boolean isPrepared() {
    Map<String, String> files = replicatedState.current().snapshot().rules();
    return files.isEmpty() || rules.uses(files) || files.equals(compiledFiles);
  }

  /**
   * Has the cluster's rules decide if they have not done so on this member yet. Only then do they
   * become the {@link #plannerForReports}.
   */
  public void makeFirstDecision(ClusterState state, Instant now) {
    TransitionPlanner current = planner();
    if (rules.needsTrial()) {
      current.plan(state, now);
    }
  }

  public DecisionRecorder recorder() {
    return recorder;
  }

  public PlannerLoader loader() {
    return plannerLoader;
  }

  /**
   * Returns a planner for decisions that have no effect, such as those for metrics. It can be used
   * on any thread.
   */
  public TransitionPlanner plannerForReports() {
    return rules.provenRules();
  }

  /**
   * Returns the built-in checks that some rules have not disabled. It can be used on any thread.
   *
   * @param files text by path
   */
  public ConfigurationChecks builtInChecks(
      Map<String, String> files, ClusterState state, Instant now) {
    return new BuiltInChecks(
        rules.shippedRules().plan(state, now).decision().checks(), new StoredRules(files));
  }

  /** Returns the planner of the built-in rules. It can be used on any thread. */
  public TransitionPlanner builtInPlanner() {
    return rules.shippedRules();
  }

  /** Returns the files of the {@link #plannerForReports}; empty for the built-in rules. */
  public Map<String, String> filesForReports() {
    return rules.provenFiles();
  }

  /** Returns why this member does not use the cluster's rules; null if it uses them. */
  public @Nullable String problem() {
    return rules.problem();
  }

  /**
   * Returns why this member cannot load the cluster's rules, and what follows from that; null if it
   * can. Unlike {@link #problem}, a member knows this before it leads.
   */
  public @Nullable String describeLoadFailure() {
    LoadFailure failure = loadFailure;
    return failure != null && areCurrent(failure.files()) ? failure.describe() : null;
  }

  private boolean areCurrent(Map<String, String> files) {
    return files.equals(replicatedState.current().snapshot().rules());
  }

  /**
   * Compiles the cluster's rules on another thread if this member has not compiled them yet. That
   * happens to a member that was unreachable when they were applied. Otherwise the next decision
   * would compile them on the event loop, where nothing else is handled meanwhile. Also retries
   * after an I/O error.
   *
   * @param onReloaded runs if a retry has succeeded, so that other rules decide from now on
   */
  public void prepare(NodeContext context, Runnable onReloaded) {
    Map<String, String> files = replicatedState.current().snapshot().rules();
    if (!files.equals(preparedFiles)) {
      // After a rollback, the rules that were prepared earlier must be compiled again.
      preparedFiles = Map.of();
    }
    boolean isNeeded =
        rules.uses(files)
            ? rules.needsReload()
            : !files.isEmpty() && !files.equals(preparedFiles) && !files.equals(compiledFiles);
    if (isWitness || isPreparing || !isNeeded) {
      return;
    }
    isPreparing = true;
    preparedFiles = files;
    Map<String, String> formerCompiledFiles = compiledFiles;
    Consumer<TransitionPlanner> onLoaded =
        planner -> {
          isPreparing = false;
          forgetLoadFailure(files);
          if (rules.uses(files) && rules.needsReload()) {
            rules.useLoaded(planner);
            context.logger().log("the cluster's rules are in use again");
            onReloaded.run();
          } else if (compiledFiles == formerCompiledFiles) {
            keepCompiled(files, planner);
          }
        };
    Consumer<Throwable> onError =
        error -> {
          context.loop().schedule(RELOAD_INTERVAL, () -> isPreparing = false);
          if (!rules.uses(files)) {
            preparationFailed(context.node(), files, error);
          } else if (rules.needsReload()) {
            rules.loadingFailed(error);
          }
        };
    context
        .machine()
        .newThread("rules")
        .execute(() -> {
          try {
            TransitionPlanner planner = plannerLoader.loadAccepted(files);
            context.loop().execute(() -> onLoaded.accept(planner));
          } catch (RuntimeException | StackOverflowError error) {
            context.loop().execute(() -> onError.accept(error));
          }
        });
  }

  /**
   * Reports rules that no decision has needed yet, so that the operator can act before one does.
   */
  private void preparationFailed(String node, Map<String, String> files, Throwable error) {
    boolean isKnown = describeLoadFailure() != null;
    LoadFailure failure = LoadFailure.of(files, error);
    loadFailure = failure;
    String description = describeLoadFailure();
    if (description != null && !isKnown) {
      logger.warn(LoadFailure.toProblem(node, description).sentence());
    }
    if (!failure.isLasting()) {
      // The next call of `prepare` tries again.
      preparedFiles = Map.of();
    }
  }

  private void forgetLoadFailure(Map<String, String> loadedFiles) {
    if (loadFailure != null && loadFailure.files().equals(loadedFiles)) {
      loadFailure = null;
    }
  }

  /** Keeps compiled rules until the cluster switches to them, or others are compiled. */
  public void keepCompiled(Map<String, String> files, TransitionPlanner planner) {
    compiledFiles = Map.copyOf(files);
    compiledPlanner = planner;
    forgetLoadFailure(files);
  }

  /**
   * Keeps the compiled rules of a backup, unless they would displace those that a takeover needs.
   * The backup may only be checked.
   */
  public void keepRestorable(Map<String, String> files, TransitionPlanner planner) {
    if (compiledFiles.isEmpty() || !areCurrent(compiledFiles) || rules.uses(compiledFiles)) {
      keepCompiled(files, planner);
    }
  }

  private TransitionPlanner loadOnce(Map<String, String> files) {
    TransitionPlanner compiled = compiledPlanner;
    if (compiled != null && files.equals(compiledFiles)) {
      return compiled;
    }
    LoadFailure known = loadFailure;
    if (known != null && known.isLasting() && known.files().equals(files)) {
      // Fencing would wait for another compilation.
      throw new IllegalArgumentException(known.reason());
    }
    try {
      TransitionPlanner loaded = plannerLoader.loadAccepted(files);
      forgetLoadFailure(files);
      return loaded;
    } catch (RuntimeException | StackOverflowError error) {
      loadFailure = LoadFailure.of(files, error);
      throw error;
    }
  }

  /**
   * Marks on disk that rules make their first decision. If they exhaust the memory and crash the
   * daemon, the next process finds the mark and does not use them again.
   */
  public static final class RulesTrialMarker {
    private static final String FILE_NAME = "rules-on-trial";

    /** More than one, because a power failure may end the process as well. */
    private static final int MAX_CRASHES = 2;

    private final Path file;
    private final DaemonLogger daemonLogger;

    private RulesTrialMarker(Path file, DaemonLogger daemonLogger) {
      this.file = file;
      this.daemonLogger = daemonLogger;
    }

    /** Creates a marker in a node's data directory. */
    public static RulesTrialMarker in(Path data, DaemonLogger daemonLogger) {
      return new RulesTrialMarker(data.resolve(FILE_NAME), daemonLogger);
    }

    /**
     * Marks that the first decision starts.
     *
     * @param index the index of the log entry that has applied the rules
     * @return false if the process crashed too often during the first decision by these rules
     */
    boolean markStarted(Map<String, String> rules, long index) {
      String rulesHash = Integer.toHexString(new TreeMap<>(rules).hashCode()) + "@" + index;
      try {
        String[] content =
            Files.exists(file) ? Files.readString(file).split(" ", 2) : new String[0];
        int crashes =
            content.length == 2 && content[0].equals(rulesHash)
                ? Integer.parseInt(content[1].strip())
                : 0;
        if (crashes >= MAX_CRASHES) {
          return false;
        }
        Files.writeString(file, rulesHash + " " + (crashes + 1) + "\n");
      } catch (IOException | NumberFormatException unreadable) {
        daemonLogger.warn("`%s` cannot be used: %s".formatted(file, unreadable.getMessage()));
      }
      return true;
    }

    /** Removes the mark after the first decision, whether it succeeded or not. */
    void markEnded() {
      try {
        Files.deleteIfExists(file);
      } catch (IOException kept) {
        daemonLogger.warn("`%s` cannot be deleted: %s".formatted(file, kept.getMessage()));
      }
    }
  }
}
