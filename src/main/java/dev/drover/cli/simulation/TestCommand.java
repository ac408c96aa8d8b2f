package dev.drover.cli.simulation;

import dev.drover.cli.common.DefaultScheduler;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.rules.RuleCoverage;
import dev.drover.rules.source.Policy;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.reader.FeatureSentences;
import dev.drover.simulator.reader.FeatureSentences.Sentence;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import dev.drover.simulator.report.JUnitReport;
import dev.drover.simulator.report.TestReport;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
      "Run scenario files and Gherkin features.",
      "Without a path, run the tests of the policy, or else the built-in tests."
    },
    footerHeading = "%nExample:%n",
    footer = "  drover test web.feature --rules my-rules")
public final class TestCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE|DIRECTORY",
      arity = "0..*",
      description = "Scenario files and feature files. A directory is searched recursively.")
  private List<Path> paths = List.of();

  @Option(
      names = "--rules",
      paramLabel = "DIR",
      description = "A policy, or a copy of the rules (default: the built-in rules).")
  private @Nullable Path rulesFolder;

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
      names = {"--steps", "--sentences"},
      description = "List the available Gherkin steps, and run nothing.")
  private boolean listSentences;

  @Spec private CommandSpec spec;

  /** A scenario and its file. */
  private record Test(Path file, Scenario scenario) {}

  @Override
  public Integer call() throws IOException, InputException {
    PrintWriter out = spec.commandLine().getOut();
    if (listSentences) {
      printSentences(out);
      return ExitCode.OK.number();
    }
    useTestsOfPolicy();
    long start = System.nanoTime();
    Path shippedRules = DefaultScheduler.installationFolder().resolve("rules");
    Path rules = rulesFolder == null ? shippedRules : rulesFolder;
    RuleCoverage coverage = new RuleCoverage();
    Supplier<Scheduler> scheduler =
        showCoverage
            ? () -> SchedulerLoader.createWithCoverage(rules, coverage, spec.commandLine().getErr())
            : SchedulerLoader.loadInBackground(rulesFolder, spec.commandLine().getErr());
    Map<String, String> unreadableFiles = new LinkedHashMap<>();
    List<Test> tests =
        readTests(TestFiles.find(paths.isEmpty() ? shippedTests() : paths), unreadableFiles);
    List<TestResult> results = tests.isEmpty() ? List.of() : run(tests, scheduler.get());
    Duration duration = Duration.ofNanos(System.nanoTime() - start);
    print(TestReport.summary(results, unreadableFiles.size(), duration), out);
    if (junitFile != null) {
      try (Writer writer = Files.newBufferedWriter(junitFile)) {
        JUnitReport.write(results, unreadableFiles, writer);
      }
    }
    if (showCoverage) {
      out.print(CoverageReport.of(coverage, rules, shippedRules));
    }
    out.flush();
    if (!unreadableFiles.isEmpty()) {
      return ExitCode.BAD_DATA.number();
    }
    boolean allHold = results.stream().allMatch(TestResult::holds);
    return (allHold ? ExitCode.OK : ExitCode.EXPECTATION_FAILED).number();
  }

  /** Lets a policy's directory name both its rules and its tests, if the user names only one. */
  private void useTestsOfPolicy() throws IOException {
    if (rulesFolder == null && paths.size() == 1 && Policy.isAt(paths.get(0))) {
      rulesFolder = paths.get(0);
    } else if (rulesFolder != null
        && paths.isEmpty()
        && Policy.isAt(rulesFolder)
        && TestFiles.existBelow(rulesFolder)) {
      paths = List.of(rulesFolder);
    }
  }

  private static List<Path> shippedTests() {
    Path home = DefaultScheduler.installationFolder();
    return List.of(home.resolve("features"), home.resolve("scenarios"));
  }

  /**
   * Reads all files. A file with mistakes does not stop the others.
   *
   * @param unreadableFiles receives the problems of each such file
   */
  private List<Test> readTests(List<Path> files, Map<String, String> unreadableFiles) {
    List<Test> tests = new ArrayList<>();
    PrintWriter err = spec.commandLine().getErr();
    for (Path file : files) {
      try {
        TestFiles.read(file, warning -> Diagnostics.warning(err, warning.toString()))
            .forEach(scenario -> tests.add(new Test(file, scenario)));
      } catch (InputException | IOException failure) {
        unreadableFiles.put(file.toString(), String.join("\n", Diagnostics.messages(failure)));
        Diagnostics.error(err, failure);
      }
    }
    return tests;
  }

  /** Runs all tests, and prints each failure as soon as those before it are known. */
  private List<TestResult> run(List<Test> tests, Scheduler scheduler) {
    PrintWriter out = spec.commandLine().getOut();
    List<TestResult> results = new ArrayList<>();
    tests.parallelStream()
        .map(test -> run(test, scheduler))
        .forEachOrdered(
            result -> {
              results.add(result);
              printFailure(result, out);
            });
    return results;
  }

  private TestResult run(Test test, Scheduler scheduler) {
    long start = System.nanoTime();
    List<StepReport> steps = simulate(test, scheduler, false);
    if (explain && !steps.stream().allMatch(StepReport::holds)) {
      steps = simulate(test, scheduler, true);
    }
    return new TestResult(
        test.file().toString(),
        test.scenario(),
        steps,
        Duration.ofNanos(System.nanoTime() - start));
  }

  private static List<StepReport> simulate(
      Test test, Scheduler scheduler, boolean withDerivations) {
    return ScenarioSimulator.run(
        ScenarioDecisions.forScenario(scheduler, withDerivations, test.scenario()),
        test.scenario());
  }

  private void printFailure(TestResult result, PrintWriter out) {
    if (!result.holds()) {
      print(TestReport.failure(result), out);
      if (explain) {
        print(TestReport.explanation(result), out);
      }
      out.flush();
    }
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
    out.println("Instead of one quoted name, most steps accept several: \"a\", \"b\" and \"c\".");
    out.flush();
  }

  private static void print(String report, PrintWriter out) {
    out.println(Highlighter.TEST_RESULTS.apply(PrintableText.of(report), out));
  }
}
