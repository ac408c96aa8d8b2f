package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.ShellCommand;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StoredRules;
import dev.drover.simulator.exploration.ComparedSide;
import dev.drover.simulator.exploration.Comparison;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.report.ComparisonReport;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares new rules with those of the running cluster, before {@code policy apply} deploys them.
 * The cluster only sends its state, so the comparison costs no member any time.
 */
public final class PolicyPreview {
  private static final int MAX_SEQUENCES = 500_000;

  /** The command may run on a member, and each thread needs memory. */
  private static final int MAX_THREADS = 4;

  private final StoredRules files;
  private final ExploredRules rules;
  private final PrintWriter out;
  private final PrintWriter err;
  private final ComparisonReport report = new ComparisonReport(true);

  /**
   * Compiles the new rules.
   *
   * @param folder their directory; null if they have none
   * @throws InvalidRulesException if they are invalid
   */
  public PolicyPreview(StoredRules rules, @Nullable Path folder, PrintWriter out, PrintWriter err) {
    this.rules = folder == null ? ExploredRules.loadStored(rules, err) : ExploredRules.load(folder);
    this.files = rules;
    this.out = out;
    this.err = err;
  }

  /**
   * Prints the differences, and returns why the rules need {@code --force}; empty if they do not.
   *
   * @param applied the rules that the cluster has stored
   * @throws InvalidRulesException if the new rules fail to decide
   */
  public Optional<String> run(SiteOption site, StoredRules applied, Duration timeLimit)
      throws IOException, InputException {
    RunningCluster running = RunningCluster.read(site);
    if (running.state().configuration().memberNodes().isEmpty()) {
      print("Nothing was compared, because the cluster has no configuration yet.\n");
      return Optional.empty();
    }
    if (!running.rules().equals(applied.entries())) {
      Diagnostics.warning(
          err,
          "the applied rules are not in use, so the comparison begins with those that take their place; services that a policy which fails closed holds back can start now");
    } else if (hasSameLines(ExploredCluster.rulesOf(running))) {
      print("Nothing was compared, because the cluster uses these rules already.\n");
      return Optional.empty();
    }
    ExploredCluster changed = ExploredCluster.of(running, rules).withAttributesOfRules();
    long start = System.nanoTime();
    try {
      return compare(changed.withRules(loadCurrentRules(running)), changed, timeLimit);
    } catch (CurrentRulesFailure failure) {
      // Failing rules must not prevent their own replacement.
      Diagnostics.warning(
          err,
          "the current rules fail, so the built-in rules take their place in the comparison: "
              + failure.getMessage());
      Duration left = timeLimit.minusNanos(System.nanoTime() - start);
      return compare(
          changed.withRules(ExploredRules.builtIn()),
          changed,
          left.isNegative() ? Duration.ZERO : left);
    }
  }

  /** Empty lines do not count, because {@code policy upgrade} removes some. */
  private boolean hasSameLines(StoredRules current) {
    return linesOf(current).equals(linesOf(files));
  }

  private static Map<String, List<String>> linesOf(StoredRules rules) {
    Map<String, List<String>> lines = new HashMap<>();
    rules
        .withoutStamp()
        .entries()
        .forEach(
            (name, text) -> lines.put(name, text.lines().filter(line -> !line.isBlank()).toList()));
    return lines;
  }

  private ExploredRules loadCurrentRules(RunningCluster running) {
    try {
      return ExploredCluster.loadRulesOf(running, err);
    } catch (IllegalArgumentException | InvalidRulesException invalid) {
      throw new CurrentRulesFailure(invalid);
    }
  }

  private Optional<String> compare(
      ExploredCluster current, ExploredCluster changed, Duration timeLimit) {
    ComparedSide baseline =
        current.rules().stored().isBuiltIn()
            ? current.toSide()
            : new ComparedSide(
                current.withAttributesOfRules().start(), new CurrentRules(current.rules()));
    int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
    Comparison comparison =
        new ComparedClusters(baseline, changed.toSide())
            .compare(new Explorer.Limits(1, MAX_SEQUENCES, timeLimit, threads), report, err);
    Optional<String> stalledHandover = findStalledHandover(baseline, changed.toSide());
    print(report.write(comparison, describeFullComparison(current.rules())));
    if (comparison.isDangerous()) {
      return Optional.of(
          "these rules cause a new lasting outage, a violation, the loss of an instance, or other fencing");
    }
    if (!comparison.hasTriedNodeLosses()) {
      return Optional.of(
          "the comparison could not try the loss of each node"
              + (comparison.coverage().hasReachedLimit() ? " within `--time-limit`" : ""));
    }
    if (stalledHandover.isEmpty() && comparison.result() == Comparison.Result.WORSE) {
      print("None of these differences needs `--force`, because the services return.\n");
    }
    return stalledHandover;
  }

  /** The simulated chain makes blocks, even if the real one is halted. */
  private static Optional<String> findStalledHandover(ComparedSide baseline, ComparedSide changed) {
    return findHandoverObstacles(changed).stream()
        .filter(obstacle -> findHandoverObstacles(baseline).isEmpty())
        .findFirst()
        .map(obstacle -> "these rules move a signer now, but " + obstacle);
  }

  private static List<String> findHandoverObstacles(ComparedSide side) {
    ClusterState state = side.start().scenario().cluster();
    Instant now = side.start().scenario().startTime();
    TransitionPlanner planner = side.rules().plannerOf(side.rules().engine());
    return HandoverPreview.findObstacles(state, planner.plan(state, now).decision(), now);
  }

  private String describeFullComparison(ExploredRules current) {
    Path folder = rules.folder();
    String explore =
        "drover explore --all --rules %s --against "
            .formatted(folder == null ? "DIR" : ShellCommand.quote(folder.toString()));
    return current.stored().isBuiltIn()
        ? "`%sbuilt-in`".formatted(explore)
        : "`drover policy export current && %scurrent`".formatted(explore);
  }

  private void print(String text) {
    out.print(Highlighter.EXPLORATION.apply(PrintableText.of(text), out));
    out.flush();
  }

  /** Tells a failure of the cluster's rules from one of the new rules. */
  private static final class CurrentRulesFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    CurrentRulesFailure(RuntimeException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private record CurrentRules(ExploredRules rules) implements ComparedSide.Rules {
    @Override
    public RuleEngine engine() {
      return rules.engine();
    }

    @Override
    public TransitionPlanner plannerOf(RuleEngine variant) {
      TransitionPlanner planner = rules.plannerOf(variant);
      return (state, now) -> {
        try {
          return planner.plan(state, now);
        } catch (InvalidRulesException failure) {
          throw new CurrentRulesFailure(failure);
        }
      };
    }

    @Override
    public String positionOf(RuleDescription rule) {
      return rules.positionOf(rule);
    }
  }
}
