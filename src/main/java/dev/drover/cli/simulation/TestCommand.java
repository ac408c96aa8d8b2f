package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.ObservedRules;
import dev.drover.cli.common.RuleReview;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.UsageException;
import dev.drover.format.FolderWalk;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.loading.ScenarioFilter;
import dev.drover.rules.RuleCoverage;
import dev.drover.rules.check.LikelyMistakes;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.SkippedRuleFiles;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.FeatureSentences;
import dev.drover.simulator.reader.FeatureSentences.Sentence;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import dev.drover.simulator.reader.TagFilter;
import dev.drover.testing.CoverageReport;
import dev.drover.testing.TestFiles;
import dev.drover.testing.TestSuite;
import dev.drover.testing.UnusedFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover test}, which runs scenarios and features as tests. */
@Command(
    name = "test",
    description = {
      "Run scenario files, Gherkin features, and examples of single rules.",
      "Without a path, run the tests of the policy, or else the built-in tests."
    },
    footer = "  drover test web.feature --rules my-rules")
public final class TestCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE|DIRECTORY",
      arity = "0..*",
      description =
          "Files with scenarios, features or rule examples. A directory is searched recursively. `FILE:LINE` is one scenario of a feature.")
  private List<Path> paths = List.of();

  @Option(
      names = "--rules",
      paramLabel = "DIR",
      description = "A policy, or a copy of the rules (default: the built-in rules).")
  private @Nullable Path rulesFolder;

  @Option(
      names = "--tags",
      paramLabel = "EXPRESSION",
      description =
          "Run only the scenarios whose tags match, as in `@fencing and not @slow`. If the option is repeated, all expressions must match.")
  private List<String> tags = new ArrayList<>();

  @Option(
      names = "--watch",
      description =
          "Keep running, and test again whenever a rule, a test or a cluster file is saved.")
  private boolean watch;

  @Option(
      names = "--strict",
      description =
          "Exit with 1 if there are warnings about the rules, such as one that never fired, or about a test that does not check what it says.")
  private boolean isStrict;

  @Option(
      names = "--junit",
      paramLabel = "FILE",
      description = "Also write the results as JUnit XML, for CI servers.")
  private @Nullable Path junitFile;

  @Option(
      names = "--explain",
      description = "Show what the cluster did in a scenario that fails, with the rules behind it.")
  private boolean explain;

  @Option(
      names = "--coverage",
      description =
          "Also list rules that never fired, conditions that were never true, and facts that are never read.")
  private boolean showCoverage;

  @Option(
      names = "--min-coverage",
      paramLabel = "PERCENT",
      description = "Like --coverage, and exit with 1 if a smaller share of your rules has fired.")
  private int minCoverage;

  @Option(names = "--steps", description = "List the available Gherkin steps, and run nothing.")
  private boolean listSentences;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    PrintWriter out = spec.commandLine().getOut();
    if (listSentences) {
      printSentences(out);
      return ExitCode.OK.number();
    }
    if (minCoverage < 0 || minCoverage > 100) {
      throw new UsageException("found `--min-coverage " + minCoverage + "`, expected 0 to 100");
    }
    showCoverage |= minCoverage > 0;
    useTestsOfPolicy();
    Path shippedRules = DefaultScheduler.installationFolder().resolve("rules");
    Path rules = rulesFolder == null ? shippedRules : rulesFolder;
    PrintWriter err = spec.commandLine().getErr();
    ScenarioFilter selection = new ScenarioFilter();
    List<Path> tests = paths.isEmpty() ? shippedTests() : selection.takeLines(paths);
    List<TagFilter> filters = tags.stream().map(this::parseTags).toList();
    TestSuite suite =
        new TestSuite(
            new TestSuite.Options(tests, selection, filters, explain, isStrict, junitFile),
            new TerminalTestOutput(out, err));
    if (watch) {
      if (showCoverage) {
        throw new UsageException("`--watch` cannot be used with `--coverage`");
      }
      TestFiles.checkExistence(tests);
      new TestWatch(suite, tests, rules, out, err).run();
      return ExitCode.OK.number();
    }
    RuleCoverage coverage = new RuleCoverage();
    RuleReview review = new RuleReview(rules);
    ObservedRules observed = new ObservedRules();
    Supplier<Scheduler> scheduler = loadScheduler(rules, coverage, review, err);
    ExitCode exitCode =
        switch (suite.run(observed.observe(scheduler), () -> false).orElseThrow()) {
          case PASSED -> ExitCode.OK;
          case FAILED -> ExitCode.EXPECTATION_FAILED;
          case UNREADABLE_FILES -> ExitCode.BAD_DATA;
        };
    UnusedFiles.find(tests, rules, suite.sources())
        .forEach(unused -> Diagnostics.warning(err, unused.toString()));
    if (exitCode != ExitCode.BAD_DATA) {
      int warnings =
          Policy.isAt(rules)
              ? reviewPolicy(rules, suite, review, observed, err)
              : observed.print(err);
      if (isStrict && warnings > 0) {
        out.println("FAILED: `--strict` allows no warnings about the rules");
        exitCode = ExitCode.EXPECTATION_FAILED;
      }
    }
    if (showCoverage) {
      CoverageReport report = CoverageReport.of(coverage, rules, shippedRules);
      out.print(report.text());
      if (report.percent() < minCoverage && exitCode == ExitCode.OK) {
        out.printf(
            "FAILED: %d%% of the rules fired, expected %d%%%n", report.percent(), minCoverage);
        exitCode = ExitCode.EXPECTATION_FAILED;
      }
    }
    out.flush();
    return exitCode.number();
  }

  private Supplier<Scheduler> loadScheduler(
      Path rules, RuleCoverage coverage, RuleReview review, PrintWriter err) {
    if (showCoverage) {
      return () -> {
        review.use(coverage);
        return SchedulerLoader.createWithCoverage(rules, coverage);
      };
    }
    return Policy.isAt(rules)
        ? review.observe(() -> SchedulerLoader.loadInBackground(rules, err))
        : SchedulerLoader.loadInBackground(rulesFolder, err);
  }

  /** Prints the warnings about a policy, and returns their number. */
  private int reviewPolicy(
      Path policy, TestSuite suite, RuleReview review, ObservedRules observed, PrintWriter err)
      throws IOException, InputException {
    LikelyMistakes mistakes = LikelyMistakes.find(policy, Map.of());
    mistakes.describe().forEach(warning -> Diagnostics.warning(err, warning));
    int warnings = mistakes.describe().size();
    if (!suite.clusters().isEmpty()) {
      warnings += RuleWarnings.printUnknownNames(policy, suite.clusters(), err);
    }
    // A mistake in the text of a rule is usually the cause of what the rule did.
    mistakes.inRules().forEach(mistake -> observed.forget(mistake.rule()));
    warnings += observed.print(err);
    if (runsAllTestsOf(policy, suite)) {
      warnings += review.printUnfiredRules(true, err);
      warnings += observed.printRulesWithoutConclusion(review.firedRules(), err);
    }
    return warnings;
  }

  /** If a policy contains no tests, whole directories elsewhere count as its tests. */
  private boolean runsAllTestsOf(Path policy, TestSuite suite) throws IOException, InputException {
    if (!tags.isEmpty() || !paths.stream().allMatch(Files::exists)) {
      return false;
    }
    if (!TestFiles.existBelow(policy)) {
      return paths.stream().allMatch(Files::isDirectory);
    }
    Set<Path> run = new HashSet<>();
    for (Path file : suite.testFiles()) {
      run.add(file.toAbsolutePath().normalize());
    }
    return TestFiles.find(List.of(policy)).stream()
        .allMatch(file -> run.contains(file.toAbsolutePath().normalize()));
  }

  /** Lets a policy's directory name both its rules and its tests, if the user names only one. */
  private void useTestsOfPolicy() throws IOException {
    if (rulesFolder == null && paths.size() == 1 && hasManifest(paths.get(0))) {
      SkippedRuleFiles.reject(paths.get(0));
    }
    if (rulesFolder == null && paths.size() == 1 && Policy.isAt(paths.get(0))) {
      rulesFolder = paths.get(0);
    } else if (rulesFolder != null
        && paths.isEmpty()
        && Policy.isAt(rulesFolder)
        && TestFiles.existBelow(rulesFolder)) {
      paths = List.of(rulesFolder);
    }
  }

  /** Returns whether a directory has a manifest, perhaps with a wrong name. */
  private static boolean hasManifest(Path folder) throws IOException {
    return Files.isDirectory(folder)
        && FolderWalk.list(folder, below -> false).stream()
            .anyMatch(SkippedRuleFiles::looksLikeManifest);
  }

  private TagFilter parseTags(String text) {
    String expected = "a tag expression such as `@fencing and not (@slow or @draft)`";
    return TagFilter.parse(text)
        .orElseThrow(
            () -> new UsageException("found `" + text + "` after `--tags`, expected " + expected));
  }

  private static List<Path> shippedTests() {
    Path home = DefaultScheduler.installationFolder();
    return List.of(home.resolve("features"), home.resolve("scenarios"));
  }

  private static void printSentences(PrintWriter out) {
    for (SentenceKind kind : SentenceKind.values()) {
      for (Sentence sentence : FeatureSentences.shipped().all()) {
        if (sentence.kind() == kind) {
          out.println(sentence.line());
        }
      }
      out.println();
    }
    out.println("Instead of one quoted name, many steps accept several: \"a\", \"b\" and \"c\".");
    out.flush();
  }
}
