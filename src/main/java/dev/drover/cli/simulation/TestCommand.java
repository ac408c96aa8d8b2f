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
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.SkippedRuleFiles;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.FeatureSentences;
import dev.drover.simulator.reader.FeatureSentences.Sentence;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import dev.drover.simulator.reader.TagFilter;
import dev.drover.simulator.report.RunFailure;
import dev.drover.simulator.report.TestResult;
import dev.drover.testing.CoverageReport;
import dev.drover.testing.MutationReport;
import dev.drover.testing.TestFiles;
import dev.drover.testing.TestRun;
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

  @Option(
      names = "--mutate",
      description =
          "Also run the scenarios without each rule of the policy, and exit with 1 if they all pass without one.")
  private boolean mutates;

  @Option(names = "--steps", description = "List the available Gherkin steps, and run nothing.")
  private boolean listSentences;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    PrintWriter out = out();
    if (listSentences) {
      printSentences(out);
      return ExitCode.OK.number();
    }
    if (minCoverage < 0 || minCoverage > 100) {
      throw new UsageException("found `--min-coverage " + minCoverage + "`, expected 0 to 100");
    }
    showCoverage |= minCoverage > 0;
    if (watch) {
      watchTests();
      return ExitCode.OK.number();
    }
    TestRun run;
    try {
      run = runTests();
    } catch (InputException | IOException | RuntimeException failure) {
      writeReport(TestRun.abortedBy(Diagnostics.messages(failure)));
      throw failure;
    }
    out.flush();
    writeReport(run);
    if (!run.unreadableFiles().isEmpty()) {
      return ExitCode.BAD_DATA.number();
    }
    return (run.hasPassed() ? ExitCode.OK : ExitCode.EXPECTATION_FAILED).number();
  }

  private void writeReport(TestRun run) throws IOException {
    if (junitFile != null) {
      run.writeJUnitReport(junitFile);
    }
  }

  private void watchTests() throws IOException, InputException {
    if (showCoverage || mutates) {
      throw new UsageException(
          "`--watch` cannot be used with " + (mutates ? "`--mutate`" : "`--coverage`"));
    }
    TestSuite.Options options = selectTests();
    TestFiles.checkExistence(options.paths());
    new TestWatch(
            new TestSuite(options, output()), options.paths(), rules(), junitFile, out(), err())
        .run();
  }

  private TestSuite.Options selectTests() throws IOException {
    useTestsOfPolicy();
    ScenarioFilter selection = new ScenarioFilter();
    List<Path> tests = paths.isEmpty() ? shippedTests() : selection.takeLines(paths);
    List<TagFilter> filters = tags.stream().map(this::parseTags).toList();
    return new TestSuite.Options(tests, selection, filters, explain, isStrict);
  }

  private TestRun runTests() throws IOException, InputException {
    TestSuite.Options options = selectTests();
    Path rules = rules();
    if (mutates && !Policy.isAt(rules)) {
      throw new UsageException(
          "`--mutate` needs a policy; name its directory, which has a `%s`, with `--rules`"
              .formatted(PolicyManifest.FILE_NAME));
    }
    TestSuite suite = new TestSuite(options, output());
    RuleCoverage coverage = new RuleCoverage();
    RuleReview review = new RuleReview(rules);
    ObservedRules observed = new ObservedRules();
    Supplier<Scheduler> scheduler = loadScheduler(rules, coverage, review, err());
    TestRun run = suite.run(observed.observe(scheduler), () -> false).orElseThrow();
    UnusedFiles.find(options.paths(), rules, suite.sources())
        .forEach(unused -> Diagnostics.warning(err(), unused.toString()));
    if (run.unreadableFiles().isEmpty()) {
      run =
          warnOfRules(
              run,
              Policy.isAt(rules)
                  ? reviewPolicy(rules, suite, review, observed)
                  : observed.warnings());
    }
    if (showCoverage) {
      run = checkCoverage(run, CoverageReport.of(coverage, rules, shippedRules()));
    }
    return mutates ? mutate(run, rules) : run;
  }

  private TestRun warnOfRules(TestRun run, List<String> warnings) {
    warnings.forEach(warning -> Diagnostics.warning(err(), warning));
    if (!isStrict || warnings.isEmpty()) {
      return run;
    }
    return fail(
        run,
        new RunFailure(
            "the rules cause no warnings",
            "`--strict` allows no warnings about the rules",
            String.join("\n", warnings)));
  }

  private TestRun checkCoverage(TestRun run, CoverageReport report) {
    out().print(report.text());
    if (report.percent() >= minCoverage) {
      return run;
    }
    return fail(
        run,
        new RunFailure(
            "enough rules fire",
            "%d%% of the rules fired, expected %d%%".formatted(report.percent(), minCoverage),
            report.text()));
  }

  private TestRun mutate(TestRun run, Path policy) {
    if (!run.unreadableFiles().isEmpty()
        || run.scenarios().stream().anyMatch(result -> !result.failures().isEmpty())) {
      out().println("`--mutate` is skipped, because not all scenarios pass");
      return run;
    }
    MutationReport report =
        MutationReport.of(
            policy,
            RuleReview.findPolicyRules(policy),
            run.scenarios().stream().map(TestResult::scenario).toList());
    RunFailure failure = report.failure().orElse(null);
    if (failure == null) {
      out().println(report.describeSuccess());
      return run;
    }
    TestRun failed = fail(run, failure);
    output().report(failure.details());
    return failed;
  }

  private TestRun fail(TestRun run, RunFailure failure) {
    output().report("FAILED: " + failure.summary());
    return run.with(failure);
  }

  private Path rules() {
    return rulesFolder == null ? shippedRules() : rulesFolder;
  }

  private static Path shippedRules() {
    return DefaultScheduler.installationFolder().resolve("rules");
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }

  private TerminalTestOutput output() {
    return new TerminalTestOutput(out(), err());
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

  /** Returns the warnings about a policy. */
  private List<String> reviewPolicy(
      Path policy, TestSuite suite, RuleReview review, ObservedRules observed)
      throws IOException, InputException {
    LikelyMistakes mistakes = LikelyMistakes.find(policy, Map.of());
    List<String> warnings = new ArrayList<>(mistakes.describe());
    if (!suite.clusters().isEmpty()) {
      warnings.addAll(RuleWarnings.findUnknownNames(policy, suite.clusters()));
    }
    // A mistake in the text of a rule is usually the cause of what the rule did.
    mistakes.inRules().forEach(mistake -> observed.forget(mistake.rule()));
    warnings.addAll(observed.warnings());
    if (runsAllTestsOf(policy, suite)) {
      review.findUnfiredRules(true).ifPresent(warnings::add);
      warnings.addAll(review.findRulesWithoutConclusion(observed));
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
