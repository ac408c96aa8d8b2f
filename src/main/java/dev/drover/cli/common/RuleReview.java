package dev.drover.cli.common;

import dev.drover.format.ShellCommand;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleCoverage;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import dev.drover.testing.UnfiredRules;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the author of rules, after tests and after each result of {@code --watch}, what is probably
 * wrong with them: the warnings of {@code rules check}, and the rules that never fired.
 */
public final class RuleReview {
  /** A watched command is created anew from its arguments, so nothing else can be passed to it. */
  private static final ThreadLocal<RuleReview> CURRENT = new ThreadLocal<>();

  private record Recording(RuleFolder rules, List<RuleDescription> own, RuleCoverage coverage) {}

  private final Path folder;

  /** Null until a command has loaded the rules. */
  private volatile @Nullable Recording recording;

  public RuleReview(Path folder) {
    this.folder = folder;
  }

  /** Runs work, and records what the rules do that it loads through {@link SchedulerLoader}. */
  public <T> T observe(Supplier<T> work) {
    CURRENT.set(this);
    try {
      return work.get();
    } finally {
      CURRENT.remove();
    }
  }

  /** Returns the way to load a directory, which depends on whether this thread is observed. */
  static Supplier<RuleEngine> loaderOf(Path rules) {
    RuleReview review = CURRENT.get();
    return review != null && review.folder.equals(rules)
        ? review::load
        : () -> RuleEngine.load(rules);
  }

  private RuleEngine load() {
    Recording started = startRecording(RuleCoverage::new);
    return started.own.isEmpty()
        ? RuleEngine.load(folder)
        : RuleEngine.loadWithCoverage(folder, started.coverage);
  }

  /** Uses the coverage of rules that the caller loads. */
  public void use(RuleCoverage coverage) {
    startRecording(own -> coverage);
  }

  private Recording startRecording(Function<List<RuleDescription>, RuleCoverage> coverage) {
    RuleFolder rules = RuleDirectory.read(folder);
    List<RuleDescription> own =
        RuleCatalogue.of(rules).rulesNotIn(BuiltInRules.read()).stream()
            .filter(rule -> !RuleMigration.hasAdded(rule))
            .toList();
    Recording started = new Recording(rules, own, coverage.apply(own));
    recording = started;
    return started;
  }

  /** Returns the rules that a user has written in a policy, even if one equals a built-in rule. */
  public static List<RuleDescription> findPolicyRules(Path policy) {
    return RuleCatalogue.of(RuleDirectory.read(policy)).rules().stream()
        .filter(rule -> rule.isFromPolicy() && !RuleMigration.hasAdded(rule))
        .toList();
  }

  /**
   * Prints the review.
   *
   * @param clusters those in which the rules ran; empty if they are not known
   * @param canRunChecks whether the stages that only report count, which only tests run
   */
  public void print(List<ClusterState> clusters, boolean canRunChecks, PrintWriter err) {
    try {
      RuleWarnings.print(folder, err);
      if (Policy.isAt(folder) && !clusters.isEmpty()) {
        RuleWarnings.printUnknownNames(folder, clusters, err);
      }
      findUnfiredRules(canRunChecks).ifPresent(warning -> Diagnostics.warning(err, warning));
    } catch (InvalidRulesException savedMeanwhile) {
      Diagnostics.error(err, savedMeanwhile);
    }
    err.flush();
  }

  /** Returns the warning about the user's rules that never fired; empty if all have. */
  public Optional<String> findUnfiredRules(boolean canRunChecks) {
    Recording recorded = recording;
    if (recorded == null) {
      return Optional.empty();
    }
    List<RuleDescription> unfired =
        recorded.own.stream()
            .filter(rule -> canRunChecks || !StageNames.onlyReports(rule.stage()))
            .filter(rule -> !recorded.coverage.hasFired(rule))
            .toList();
    if (unfired.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%d of your rules never fired:%n%s%nhint: %s"
            .formatted(
                unfired.size(),
                UnfiredRules.describe(unfired, recorded.rules, recorded.coverage).stripTrailing(),
                adviseOn(unfired.get(0))));
  }

  private String adviseOn(RuleDescription rule) {
    return rule.stage().equals(StageNames.DIAGNOSE)
        ? "no scenario runs this stage, so add a rule example"
        : "each rule needs a scenario in which it fires; to see the facts that came closest, run `drover inspect rule %s FILE --rules %s`"
            .formatted(ShellCommand.quote(rule.name()), ShellCommand.quote(folder.toString()));
  }

  /** Returns a warning for each of the user's rules that has fired, but left no conclusion. */
  public List<String> findRulesWithoutConclusion(ObservedRules observed) {
    Recording recorded = recording;
    return recorded == null
        ? List.of()
        : recorded.own.stream()
            .filter(rule -> !StageNames.onlyReports(rule.stage()))
            .filter(recorded.coverage::hasFired)
            .filter(rule -> !observed.hasConcluded(rule))
            .map(rule ->
                "%s:%d: the rule `%s` fired, but no decision ended with a conclusion of it%nhint: a conclusion disappears when a later fact makes a `not` false; `drover inspect rule` shows that fact"
                    .formatted(recorded.rules.displayPath(rule.file()), rule.line(), rule.name()))
            .toList();
  }
}
