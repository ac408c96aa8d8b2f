package dev.drover.replay;

import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.loading.BackgroundRules;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingSource;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import dev.drover.scheduler.DecisionDetail;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides again from recordings, by the policy that has decided then and the built-in rules of this
 * release. Thread-safe.
 *
 * <p>Recorded rules are code that may come from anyone. They must pass the same checks as rules for
 * {@code drover policy apply} before they run, and their decisions have a time limit.
 */
public final class RecordingReplay {
  private static final int MAX_LOADED_RULES = 4;

  private final RecordingSource source;
  private final @Nullable RuleEngine otherRules;
  private final RuleFolder builtInRules = BuiltInRules.read();
  private final Map<List<String>, RuleEngine> loadedRules = new HashMap<>();

  /** Why rules were rejected, so that they are not compiled again for each recording. */
  private final Map<List<String>, String> rejections = new HashMap<>();

  /**
   * Creates a replay.
   *
   * @param rulesFolder rules that replace the recorded ones; null for none
   * @throws InvalidRulesException if these rules are invalid
   */
  public RecordingReplay(RecordingSource source, @Nullable Path rulesFolder) {
    this.source = source;
    this.otherRules = rulesFolder == null ? null : RuleEngine.load(rulesFolder);
  }

  /** Makes the decision of a recording again. */
  public ExecutableDecision decide(Recording recording) throws IOException, InputException {
    Scheduler scheduler = scheduler(recording);
    return DecisionTimeLimit.decideOffline(() ->
        scheduler.decideWithAgentCalls(
            recording.state(), recording.summary().time(), DecisionDetail.SCORES));
  }

  /**
   * Returns the scheduler for a recording. Its callers limit the time of its decisions.
   *
   * @throws InputException if the recorded rules are missing or rejected
   */
  public synchronized Scheduler scheduler(Recording recording) throws IOException, InputException {
    RuleEngine rules = otherRules != null ? otherRules : loadedRules.get(recording.ruleVersions());
    if (rules == null) {
      rules = load(recording);
      if (loadedRules.size() == MAX_LOADED_RULES) {
        loadedRules.clear();
      }
      loadedRules.put(recording.ruleVersions(), rules);
    }
    return DefaultScheduler.withRules(rules, Duration.ofMillis(recording.restartTimeoutMs()));
  }

  private RuleEngine load(Recording recording) throws IOException, InputException {
    String rejection = rejections.get(recording.ruleVersions());
    if (rejection == null) {
      try {
        return load(rulesOf(recording));
      } catch (IllegalArgumentException | InvalidRulesException rejected) {
        rejection = String.valueOf(rejected.getMessage()).lines().findFirst().orElse("");
        rejections.put(recording.ruleVersions(), rejection);
      }
    }
    throw new InputException(
        recording.summary().id(),
        new Prose("rules that are rejected (%s)".formatted(rejection)),
        "rules that `drover rules check` accepts",
        "use `--rules DIR` to replay the decision with other rules");
  }

  /** Returns the user's rules of a recording in the names of this release. */
  public StoredRules rulesOf(Recording recording) throws IOException, InputException {
    String ownVersion = recording.ownRules();
    StoredRules own =
        new StoredRules(
            ownVersion == null ? Map.of() : source.readRules(recording, ownVersion).files());
    return adapt(own, builtInRules);
  }

  /** Compiles rules that {@link #adapt} has returned. */
  public static RuleEngine load(StoredRules rules) {
    return rules.isBuiltIn()
        ? BackgroundRules.loadBuiltIn()
        : PlannerLoader.loadFromTexts(rules.entries(), RuleEngine::load);
  }

  /** Returns rules that any release has stored in the names of this one. */
  public static StoredRules adapt(StoredRules own, RuleFolder builtInRules) {
    StoredRules migrated = RuleMigration.migrate(own).rules();
    return migrated
        .policy()
        .map(policy -> StoredRules.of(policy.adaptTo(builtInRules, tolerated -> {})))
        .orElse(migrated);
  }
}
