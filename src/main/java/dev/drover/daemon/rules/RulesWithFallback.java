package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.ClusterRules.RulesTrialMarker;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.GuardedResources;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides by the cluster's rules. If they fail, the previous rules take their place until others
 * are applied, or the built-in rules. A policy that fails closed keeps its resources from starting
 * meanwhile, and each decision tries it again. Rules that cannot be loaded fail closed by default.
 */
final class RulesWithFallback implements TransitionPlanner {
  private final TransitionPlanner shippedRules;
  private final Function<Map<String, String>, TransitionPlanner> compiler;
  private final RulesTrialMarker trialMarker;
  private final Consumer<String> onFailure;

  /** The cluster's rules: text by path; empty for the built-in ones. */
  private Map<String, String> ruleFiles = Map.of();

  /** The index of the log entry that has applied them. */
  private long rulesIndex;

  private TransitionPlanner clusterRules;

  /** The rules that decide if the cluster's rules fail. */
  private TransitionPlanner fallbackRules;

  private Map<String, String> fallbackFiles = Map.of();

  /** Null unless the rules fail closed. */
  private @Nullable GuardedResources guarded;

  private @Nullable String problem;
  private boolean isRetried;
  private boolean needsReload;
  private boolean hasDecided;

  /**
   * Creates a planner that uses the built-in rules.
   *
   * @param compiler loads other rules
   * @param onFailure receives a line for people if the cluster's rules fail
   */
  RulesWithFallback(
      TransitionPlanner shippedRules,
      Function<Map<String, String>, TransitionPlanner> compiler,
      RulesTrialMarker trialMarker,
      Consumer<String> onFailure) {
    this.shippedRules = shippedRules;
    this.compiler = compiler;
    this.trialMarker = trialMarker;
    this.onFailure = onFailure;
    this.clusterRules = shippedRules;
    this.fallbackRules = shippedRules;
  }

  /**
   * Uses the given rules from now on. Rules that have failed are loaded again if they were applied
   * again.
   *
   * @param index the index of the log entry that has applied them
   */
  void useRules(Map<String, String> newFiles, long index) {
    boolean isUnchanged = newFiles.equals(ruleFiles) && (problem == null || index == rulesIndex);
    rulesIndex = index;
    if (isUnchanged) {
      return;
    }
    if (hasDecided && problem == null) {
      fallbackRules = clusterRules;
      fallbackFiles = ruleFiles;
    }
    ruleFiles = newFiles;
    isRetried = false;
    hasDecided = newFiles.isEmpty();
    if (newFiles.isEmpty()) {
      useLoaded(shippedRules);
      fallBackOnShippedRules();
      return;
    }
    try {
      useLoaded(compiler.apply(newFiles));
    } catch (RuntimeException | StackOverflowError error) {
      needsReload = false;
      loadingFailed(error);
    }
  }

  /** Returns whether the current rules could not be loaded because of an I/O error. */
  boolean needsReload() {
    return needsReload;
  }

  /** Decides by a planner that was loaded from the current rules. */
  void useLoaded(TransitionPlanner planner) {
    clusterRules = planner;
    guarded = new StoredRules(ruleFiles).guarded();
    problem = null;
    needsReload = false;
  }

  /** Handles a failure to load the current rules. Repeated I/O errors are reported once. */
  void loadingFailed(Throwable error) {
    guarded = new StoredRules(ruleFiles).guardedIfUnloadable();
    boolean isRetry = needsReload;
    needsReload = hasCause(error, IOException.class);
    if (!isRetry || !needsReload) {
      stopUsingClusterRules(describe(error));
    }
  }

  /** Returns whether these are the current rules. */
  boolean uses(Map<String, String> files) {
    return files.equals(ruleFiles);
  }

  /** Returns why the cluster's rules are not used; null if they are. */
  @Nullable String problem() {
    return problem;
  }

  /** Returns the rules that have decided last. They are thread-safe, and do not fall back. */
  TransitionPlanner provenRules() {
    if (problem != null) {
      return guard(fallbackRules);
    }
    return hasDecided ? clusterRules : fallbackRules;
  }

  /** Returns a thread-safe planner that starts nothing that the cluster's policy guards. */
  TransitionPlanner guard(TransitionPlanner substitute) {
    GuardedResources resources = guarded;
    return resources == null
        ? substitute
        : (state, now) -> substitute.plan(guard(state, resources), now);
  }

  private static ClusterState guard(ClusterState state, GuardedResources resources) {
    return state.withMemory(state.status().memory().withGuarded(resources));
  }

  /** Returns a state as the rules of the last decision have seen it. */
  ClusterState asDecided(ClusterState state) {
    return problem == null || guarded == null ? state : guard(state, guarded);
  }

  /** Returns whether the cluster's rules are loaded, but have not made their first decision. */
  boolean needsTrial() {
    return !ruleFiles.isEmpty() && problem == null && !hasDecided;
  }

  TransitionPlanner shippedRules() {
    return shippedRules;
  }

  /** Returns the files of the {@link #provenRules}, which have made the last decision. */
  Map<String, String> provenFiles() {
    return hasDecided && problem == null ? ruleFiles : fallbackFiles;
  }

  @Override
  public ExecutableDecision plan(ClusterState state, Instant now) {
    if (ruleFiles.isEmpty()) {
      return shippedRules.plan(state, now);
    }
    if (problem == null && !hasDecided && !trialMarker.markStarted(ruleFiles, rulesIndex)) {
      stopUsingClusterRules("the daemon crashed each time that it used them");
    }
    if (problem == null || isRetried) {
      try {
        ExecutableDecision decision = clusterRules.plan(state, now);
        problem = null;
        return decision;
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError error) {
        // Each further try would leave another thread running, or endanger the daemon.
        isRetried =
            guarded != null
                && !hasCause(error, TimeoutException.class)
                && !hasCause(error, OutOfMemoryError.class);
        if (problem == null || !isRetried) {
          stopUsingClusterRules(describe(error));
        }
      } finally {
        if (!hasDecided) {
          hasDecided = true;
          trialMarker.markEnded();
        }
      }
    }
    try {
      return fallbackRules.plan(asDecided(state), now);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError fallbackError) {
      if (fallbackRules == shippedRules) {
        throw fallbackError;
      }
      fallBackOnShippedRules();
      return shippedRules.plan(asDecided(state), now);
    }
  }

  private void fallBackOnShippedRules() {
    fallbackRules = shippedRules;
    fallbackFiles = Map.of();
  }

  private void stopUsingClusterRules(String reason) {
    problem =
        guarded == null
            ? reason
            : reason + "\nThe policy fails closed: what it guards is not started or promoted";
    String replacement =
        fallbackRules == shippedRules ? "the built-in rules" : "the previous rules";
    onFailure.accept(
        "the cluster's rules are not in use: %s%nThe cluster uses %s until %s"
            .formatted(problem, replacement, describeEndOfFallback()));
  }

  private String describeEndOfFallback() {
    if (needsReload) {
      return "it can load them; it keeps trying";
    }
    return isRetried
        ? "they work again; each decision tries them"
        : "you replace them with `drover policy apply`";
  }

  static String describe(Throwable error) {
    return error instanceof Error ? error.toString() : String.valueOf(error.getMessage());
  }

  static boolean hasCause(Throwable error, Class<?> type) {
    return Stream.iterate(error, Objects::nonNull, Throwable::getCause).anyMatch(type::isInstance);
  }
}
