package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.ClusterRules.RulesTrialMarker;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides by the cluster's rules. If they fail, the previous rules take their place until others
 * are applied, or the built-in rules.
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

  private @Nullable String problem;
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
    hasDecided = newFiles.isEmpty();
    if (newFiles.isEmpty()) {
      useLoaded(shippedRules);
      fallBackOnShippedRules();
      return;
    }
    try {
      useLoaded(compiler.apply(newFiles));
    } catch (RuntimeException error) {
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
    problem = null;
    needsReload = false;
  }

  /** Handles a failure to load the current rules. Repeated I/O errors are reported once. */
  void loadingFailed(Throwable error) {
    boolean isRetry = needsReload;
    needsReload =
        Stream.iterate(error, Objects::nonNull, Throwable::getCause)
            .anyMatch(IOException.class::isInstance);
    if (!isRetry || !needsReload) {
      stopUsingClusterRules(String.valueOf(error.getMessage()));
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
    return hasDecided && problem == null ? clusterRules : fallbackRules;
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
    if (problem == null) {
      try {
        return clusterRules.plan(state, now);
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError error) {
        stopUsingClusterRules(
            error instanceof Error ? error.toString() : String.valueOf(error.getMessage()));
      } finally {
        if (!hasDecided) {
          hasDecided = true;
          trialMarker.markEnded();
        }
      }
    }
    try {
      return fallbackRules.plan(state, now);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError fallbackError) {
      if (fallbackRules == shippedRules) {
        throw fallbackError;
      }
      fallBackOnShippedRules();
      return shippedRules.plan(state, now);
    }
  }

  private void fallBackOnShippedRules() {
    fallbackRules = shippedRules;
    fallbackFiles = Map.of();
  }

  private void stopUsingClusterRules(String reason) {
    problem = reason;
    String replacement =
        fallbackRules == shippedRules ? "the built-in rules" : "the previous rules";
    onFailure.accept(
        "the cluster's rules are not in use: %s%nThe cluster uses %s until %s"
            .formatted(
                reason,
                replacement,
                needsReload
                    ? "it can load them; it keeps trying"
                    : "you replace them with `drover policy apply`"));
  }
}
