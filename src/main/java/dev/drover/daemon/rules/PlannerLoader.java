package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.executor.process.DaemonPriority;
import dev.drover.format.DurableFiles;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.StageNames;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ClusterStateSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Loads the built-in rules, and rules that a cluster was given as text. */
public final class PlannerLoader {
  /** Port: loads rules from a directory. */
  @FunctionalInterface
  public interface RuleLoader {
    /**
     * Loads new rules.
     *
     * @throws IllegalArgumentException if the rules are invalid
     */
    TransitionPlanner load(Path folder);

    /**
     * Loads rules that the cluster has accepted before, perhaps by an earlier version of Drover.
     *
     * @param onWarning receives problems for which new rules would be rejected
     */
    default TransitionPlanner loadAccepted(Path folder, Consumer<String> onWarning) {
      return load(folder);
    }

    /**
     * Loads rules for a change, in which the members share their classes.
     *
     * @param received what the leader has compiled
     */
    default LoadedRules loadShared(
        Path folder, RulesOrigin origin, List<CompiledRules> received, Consumer<String> onWarning) {
      return new LoadedRules(
          origin == RulesOrigin.NEW ? load(folder) : loadAccepted(folder, onWarning), List.of());
    }

    /**
     * Returns the command that starts a process which tries rules by {@link
     * RulesTrial#runAsProcess}; empty if they are tried in this process.
     */
    default List<String> trialCommand() {
      return List.of();
    }
  }

  private final Path shippedRules;
  private final RuleLoader ruleLoader;
  private final DaemonLogger daemonLogger;

  /** The built-in rules, if their loading has begun in advance. */
  private volatile @Nullable CompletableFuture<TransitionPlanner> preloaded;

  /**
   * Creates a loader.
   *
   * @param shippedRules the directory of the built-in rules
   */
  public PlannerLoader(Path shippedRules, RuleLoader ruleLoader, DaemonLogger daemonLogger) {
    this.shippedRules = shippedRules;
    this.ruleLoader = ruleLoader;
    this.daemonLogger = daemonLogger;
  }

  /** Begins to load the built-in rules, so that a starting daemon can do other work meanwhile. */
  public void preloadShippedRules(Executor thread) {
    preloaded = CompletableFuture.supplyAsync(() -> loadWithWarnings(Map.of()), thread);
  }

  /** Returns a thread-safe planner that loads the built-in rules for its first decision. */
  public TransitionPlanner loadShippedRulesOnDemand() {
    return new TransitionPlanner() {
      private @Nullable TransitionPlanner loaded;

      @Override
      public ExecutableDecision plan(ClusterState state, Instant now) {
        return load().plan(state, now);
      }

      private synchronized TransitionPlanner load() {
        if (loaded == null) {
          loaded = loadAccepted(Map.of());
        }
        return loaded;
      }
    };
  }

  /**
   * Loads rules that the cluster has accepted before, and logs what is wrong with them.
   *
   * @param files text by path; empty for the built-in rules
   * @throws IllegalArgumentException if the rules are invalid
   */
  public TransitionPlanner loadAccepted(Map<String, String> files) {
    CompletableFuture<TransitionPlanner> shipped = preloaded;
    if (shipped == null || !files.isEmpty()) {
      return loadWithWarnings(files);
    }
    try {
      return shipped.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private TransitionPlanner loadWithWarnings(Map<String, String> files) {
    return loadWith(files, folder -> ruleLoader.loadAccepted(folder, this::logProblem));
  }

  private void logProblem(String warning) {
    daemonLogger.warn("the rules in use have a problem: " + warning);
  }

  /**
   * Loads a user's rules for a change, in which the members share their classes.
   *
   * @param received what the leader has compiled
   * @throws IllegalArgumentException if the rules are invalid
   */
  public LoadedRules loadShared(
      Map<String, String> files, RulesOrigin origin, List<CompiledRules> received) {
    return loadOwn(
        files, folder -> ruleLoader.loadShared(folder, origin, received, this::logProblem));
  }

  /**
   * Loads rules as strictly as their origin requires.
   *
   * @throws IllegalArgumentException if the rules are invalid
   */
  TransitionPlanner load(Map<String, String> files, RulesOrigin origin) {
    return origin == RulesOrigin.NEW ? loadWith(files, ruleLoader::load) : loadAccepted(files);
  }

  /**
   * Loads rules from a temporary directory, to which their texts are written.
   *
   * @throws IllegalArgumentException if the rules are invalid
   */
  public static <T> T loadFromTexts(Map<String, String> files, Function<Path, T> load) {
    try {
      Path folder = Files.createTempDirectory("drover-rules");
      try {
        InMemoryRuleLoader.write(folder, new StoredRules(files).toFiles());
        return load.apply(folder);
      } catch (RuntimeException error) {
        throw InMemoryRuleLoader.withRelativePaths(folder, error);
      } finally {
        DurableFiles.deleteWithoutSync(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private TransitionPlanner loadWith(
      Map<String, String> files, Function<Path, TransitionPlanner> loader) {
    return files.isEmpty()
        ? loader.apply(shippedRules)
        : loadOwn(files, folder -> new LoadedRules(loader.apply(folder), List.of())).planner();
  }

  private static LoadedRules loadOwn(
      Map<String, String> files, Function<Path, LoadedRules> loader) {
    return DaemonPriority.computeWithout(() -> InMemoryRuleLoader.load(migrate(files), loader));
  }

  /** New rules need this too, because a command or leader of the last release may send them. */
  private static Map<String, String> migrate(Map<String, String> files) {
    return RuleMigration.migrate(new StoredRules(files)).rules().entries();
  }

  /**
   * Tries rules before the cluster uses them.
   *
   * @param snapshot the cluster as it is, with the new rules
   * @param state the state that the snapshot describes
   * @param losses the nodes whose loss is tried as well
   * @throws IllegalArgumentException if the rules fail to decide
   */
  public void tryRules(
      ClusterStateSnapshot snapshot,
      RulesOrigin origin,
      ClusterState state,
      NodeLossRehearsal losses,
      Instant now) {
    List<String> command = ruleLoader.trialCommand();
    if (command.isEmpty()) {
      RulesTrial.tryDecisions(load(snapshot.rules(), origin), state, losses, now);
    } else {
      RulesTrial.runInNewProcess(command, snapshot, origin, losses);
    }
  }

  /**
   * Compares the decisions by new rules with those by the present ones. That includes all that
   * {@link #tryRules} does, except that fewer worker nodes may be tried.
   *
   * @param snapshot the cluster as it is, with its present rules
   * @param newRules text by path; empty for the built-in rules
   * @param state the state that the snapshot describes
   * @param losses the nodes whose loss is tried as well
   * @throws IllegalArgumentException if the new rules are invalid or fail to decide
   */
  public RulesChanges compareRules(
      ClusterStateSnapshot snapshot,
      Map<String, String> newRules,
      RulesOrigin origin,
      ClusterState state,
      NodeLossRehearsal losses,
      Instant now) {
    List<String> command = ruleLoader.trialCommand();
    return command.isEmpty()
        ? compareHere(snapshot.rules(), newRules, origin, state, losses, now)
        : RulesTrial.compareInNewProcess(command, snapshot, newRules, origin, losses);
  }

  /** Returns whether rules have checks of their own, which run in a separate process. */
  public boolean isolatesChecks(Map<String, String> files) {
    return !ruleLoader.trialCommand().isEmpty()
        && new StoredRules(files).ruleFiles().stages().contains(StageNames.VERIFY);
  }

  /** Returns checks that run in a separate process. */
  public IsolatedChecks isolatedChecks(Instant now) {
    return new IsolatedChecks(ruleLoader.trialCommand(), now);
  }

  /** Compares decisions in this process. */
  RulesChanges compareHere(
      Map<String, String> presentRules,
      Map<String, String> newRules,
      RulesOrigin origin,
      ClusterState state,
      NodeLossRehearsal losses,
      Instant now) {
    TransitionPlanner proposed = load(newRules, origin);
    if (!newRules.isEmpty()) {
      RulesTrial.tryChecks(proposed, state, now);
    }
    PresentRules present =
        new PresentRules(
            () -> presentRules.equals(newRules) ? proposed : loadAccepted(presentRules));
    RulesChanges changes = RulesComparison.compare(present, proposed, state, losses, now);
    return present.failure == null ? changes : changes.afterFailure(present.failure);
  }

  /**
   * Decides by the rules in use. The built-in ones take the place of rules that fail, so that an
   * operator can replace them.
   */
  private final class PresentRules implements TransitionPlanner {
    private TransitionPlanner planner;
    private @Nullable String failure;

    PresentRules(Supplier<TransitionPlanner> loader) {
      try {
        planner = loader.get();
      } catch (RuntimeException | StackOverflowError invalid) {
        planner = loadAccepted(Map.of());
        failure = String.valueOf(invalid.getMessage());
      }
    }

    @Override
    public ExecutableDecision plan(ClusterState state, Instant now) {
      try {
        return planner.plan(state, now);
      } catch (RuntimeException | StackOverflowError failed) {
        planner = loadAccepted(Map.of());
        failure = String.valueOf(failed.getMessage());
        return planner.plan(state, now);
      }
    }
  }

  /**
   * Loads rules that are given as text, by writing them to a temporary directory. Their decisions
   * have a time limit, so that the member responds whatever its rules do.
   */
  static final class InMemoryRuleLoader {
    private InMemoryRuleLoader() {}

    /**
     * Loads rules.
     *
     * @param files text by path
     * @param load loads the rules of a directory
     * @throws IllegalArgumentException if the rules are invalid
     */
    static LoadedRules load(Map<String, String> files, Function<Path, LoadedRules> load) {
      return loadFromTexts(
          files,
          folder -> {
            LoadedRules loaded = load.apply(folder);
            return new LoadedRules(limit(loaded.planner(), folder), loaded.compilations());
          });
    }

    private static TransitionPlanner limit(TransitionPlanner planner, Path folder) {
      return (state, now) -> {
        try {
          return DecisionTimeLimit.decide(
              () -> planner.plan(state, now), DecisionTimeLimit.DEFAULT);
        } catch (CancellationException unwanted) {
          throw unwanted;
        } catch (RuntimeException error) {
          throw withRelativePaths(folder, error);
        }
      };
    }

    /**
     * Removes the temporary directory from a message, because people know the rules by their
     * relative paths.
     */
    private static IllegalArgumentException withRelativePaths(Path folder, RuntimeException error) {
      String message = error.getMessage() == null ? error.toString() : error.getMessage();
      return new IllegalArgumentException(message.replace(folder + "/", ""), error);
    }

    private static void write(Path folder, Map<String, String> files) throws IOException {
      for (Map.Entry<String, String> file : files.entrySet()) {
        Path path = folder.resolve(file.getKey()).normalize();
        if (!path.startsWith(folder)) {
          throw new IllegalArgumentException(
              "`" + file.getKey() + "`: expected a path below the rules directory");
        }
        Files.createDirectories(path.getParent());
        Files.writeString(path, file.getValue());
      }
    }
  }
}
