package dev.drover.cli.common;

import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleCoverage;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the author of rules, after each result of {@code --watch}, what is probably wrong with
 * them: the warnings of {@code rules check}, and the rules that never fired.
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
    RuleFolder rules = RuleFolder.read(folder);
    List<RuleDescription> own = UnfiredRules.findOwn(rules, BuiltInRules.read());
    RuleCoverage coverage = new RuleCoverage(own);
    recording = new Recording(rules, own, coverage);
    return own.isEmpty() ? RuleEngine.load(folder) : RuleEngine.loadWithCoverage(folder, coverage);
  }

  /**
   * Prints the review.
   *
   * @param clusters those in which the rules ran; empty if they are not known
   * @param canRunChecks whether the checks of {@code verify} count, which only tests run
   */
  public void print(List<ClusterState> clusters, boolean canRunChecks, PrintWriter err) {
    try {
      RuleWarnings.print(folder, err);
      if (Policy.isAt(folder) && !clusters.isEmpty()) {
        RuleWarnings.printUnknownNames(folder, clusters, err);
      }
      printUnfiredRules(canRunChecks, err);
    } catch (InvalidRulesException savedMeanwhile) {
      Diagnostics.error(err, savedMeanwhile);
    }
    err.flush();
  }

  private void printUnfiredRules(boolean canRunChecks, PrintWriter err) {
    Recording recorded = recording;
    if (recorded == null) {
      return;
    }
    List<RuleDescription> unfired =
        recorded.own.stream()
            .filter(rule -> !rule.stage().equals(StageNames.DIAGNOSE))
            .filter(rule -> canRunChecks || !rule.stage().equals(StageNames.VERIFY))
            .filter(rule -> !recorded.coverage.hasFired(rule))
            .toList();
    if (!unfired.isEmpty()) {
      Diagnostics.warning(
          err,
          "%d of your rules never fired:%n%s"
              .formatted(
                  unfired.size(),
                  UnfiredRules.describe(unfired, recorded.rules, recorded.coverage)
                      .stripTrailing()));
    }
  }
}
