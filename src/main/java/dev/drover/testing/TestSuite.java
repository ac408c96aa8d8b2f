package dev.drover.testing;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.loading.InputSources;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.loading.ScenarioFilter;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.example.ExampleFiles;
import dev.drover.rules.example.ExampleResult;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.reader.TagFilter;
import dev.drover.simulator.report.RunFailure;
import dev.drover.simulator.report.TestReport;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.warning.ScenarioWarnings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads, runs and reports the tests of {@code drover test}. It keeps their results, so that another
 * run repeats only what a change affects.
 */
public final class TestSuite {
  /**
   * What the user asks for.
   *
   * @param paths files and directories
   * @param tags the filters that a scenario must all match
   * @param explain whether to show what the cluster did in a scenario that fails
   * @param isStrict whether a warning fails the run
   */
  public record Options(
      List<Path> paths,
      ScenarioFilter selection,
      List<TagFilter> tags,
      boolean explain,
      boolean isStrict) {}

  /** A scenario with its last result. */
  private static final class Test {
    final Path file;
    final Scenario scenario;
    @Nullable TestResult result;

    /** Whether it was edited or has failed, so that the user waits for its result. */
    boolean isUrgent;

    Test(Path file, Scenario scenario, boolean isUrgent) {
      this.file = file;
      this.scenario = scenario;
      this.isUrgent = isUrgent;
    }
  }

  /**
   * The content of a file.
   *
   * @param sources the file itself and its cluster files
   * @param failure why it cannot be read; null if it can
   */
  private record TestFile(
      List<Test> tests,
      Set<Path> sources,
      @Nullable Exception failure,
      List<InputProblem> warnings) {}

  private final Options options;
  private final TestOutput output;
  private Map<Path, TestFile> files = Map.of();

  /** The files with rule examples. These are quick, so each run reads and runs them again. */
  private List<Path> exampleFiles = List.of();

  public TestSuite(Options options, TestOutput output) {
    this.options = options;
    this.output = output;
  }

  /** Returns the files that the tests were read from, including cluster files. */
  public Set<Path> sources() {
    return Stream.concat(
            files.values().stream().map(TestFile::sources),
            exampleFiles.stream().map(file -> InputSources.of(file, List.of())))
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  /** Returns the files with scenarios or rule examples. */
  public List<Path> testFiles() {
    return Stream.concat(files.keySet().stream(), exampleFiles.stream()).toList();
  }

  /** Returns the cluster with which each test begins. */
  public List<ClusterState> clusters() {
    return files.values().stream()
        .flatMap(file -> file.tests().stream())
        .map(test -> test.scenario.cluster())
        .toList();
  }

  /** Forgets the tests that were read from these files. */
  public void forgetFiles(Set<Path> changed) {
    files = new HashMap<>(files);
    files.values().removeIf(file -> file.sources().stream().anyMatch(changed::contains));
  }

  /** Forgets all results, because the rules have changed. */
  public void forgetResults() {
    files.values().forEach(file -> file.tests().forEach(test -> test.result = null));
  }

  /**
   * Runs the tests that have no result, and reports on all. A file with mistakes does not stop the
   * others.
   *
   * @param isCancelled asked before each test, from several threads
   * @return empty if the run was cancelled
   * @throws InputException if there is no test, or the tags select none
   */
  public Optional<TestRun> run(Supplier<Scheduler> schedulerSupplier, BooleanSupplier isCancelled)
      throws IOException, InputException {
    long start = System.nanoTime();
    Map<String, String> unreadableFiles = readFiles();
    boolean runsExamples =
        !exampleFiles.isEmpty() && options.tags().stream().allMatch(TagFilter::matchesUntagged);
    List<Test> tests = selectTests(unreadableFiles.isEmpty() && !runsExamples);
    ExampleRun examples = ExampleRun.NONE;
    if (!tests.isEmpty() || runsExamples) {
      Scheduler scheduler = schedulerSupplier.get();
      if (runsExamples) {
        examples = ExampleRun.of(exampleFiles, scheduler.rules());
        report(examples, unreadableFiles);
      }
      Map<Boolean, List<Test>> byUrgency =
          tests.stream().collect(Collectors.partitioningBy(test -> test.isUrgent));
      List<Test> urgent = byUrgency.getOrDefault(true, List.of());
      List<Test> others = byUrgency.getOrDefault(false, List.of());
      run(urgent, scheduler, isCancelled);
      printProgress(urgent, others);
      run(others, scheduler, isCancelled);
    }
    List<TestResult> results = resultsOf(tests);
    if (results.size() < tests.size()) {
      return Optional.empty();
    }
    output.report(
        TestReport.summary(
            results,
            examples.results(),
            unreadableFiles.size(),
            Duration.ofNanos(System.nanoTime() - start)));
    TestRun run = new TestRun(results, examples.results(), unreadableFiles, List.of());
    return Optional.of(
        options.isStrict() && unreadableFiles.isEmpty() ? rejectWarnings(run, examples) : run);
  }

  private TestRun rejectWarnings(TestRun run, ExampleRun examples) {
    List<String> warnings =
        Stream.concat(
                files.values().stream()
                    .flatMap(file -> file.warnings().stream())
                    .map(Object::toString),
                examples.warnings())
            .toList();
    if (warnings.isEmpty()) {
      return run;
    }
    RunFailure failure =
        new RunFailure(
            "the files cause no warnings",
            "`--strict` allows no warnings about the files",
            String.join("\n", warnings));
    output.report("FAILED: " + failure.summary());
    return run.with(failure);
  }

  /** Reads the files that are new or cannot be read, and returns the problems of the latter. */
  private Map<String, String> readFiles() throws IOException, InputException {
    Map<Path, TestFile> current = new LinkedHashMap<>();
    Map<String, String> unreadableFiles = new LinkedHashMap<>();
    List<Path> paths =
        new ArrayList<>(TestFiles.find(options.paths()).stream().distinct().toList());
    exampleFiles = paths.stream().filter(ExampleFiles::contains).toList();
    paths.removeAll(exampleFiles);
    for (Path path : paths) {
      TestFile known = files.get(path);
      TestFile file = known == null || known.failure() != null ? read(path) : known;
      current.put(path, file);
      if (file.failure() != null) {
        reportUnreadable(path, file.failure(), unreadableFiles);
      }
    }
    files = current;
    return unreadableFiles;
  }

  private void reportUnreadable(Path file, Exception failure, Map<String, String> unreadableFiles) {
    unreadableFiles.put(file.toString(), String.join("\n", output.error(failure)));
  }

  private TestFile read(Path path) {
    List<InputProblem> warnings = new ArrayList<>();
    try {
      List<Scenario> scenarios =
          options.selection().selectByLines(path, TestFiles.read(path, warnings::add));
      return new TestFile(
          scenarios.stream().map(scenario -> new Test(path, scenario, !files.isEmpty())).toList(),
          InputSources.of(path, scenarios),
          null,
          List.copyOf(warnings));
    } catch (InputException invalid) {
      return new TestFile(List.of(), InputSources.ofInvalid(path, invalid), invalid, List.of());
    } catch (IOException unreadable) {
      return new TestFile(List.of(), InputSources.of(path, List.of()), unreadable, List.of());
    } finally {
      warnings.forEach(warning -> output.warning(warning.toString()));
    }
  }

  private boolean hasTags(Scenario scenario) {
    return options.tags().stream().allMatch(filter -> filter.matches(scenario));
  }

  private List<Test> selectTests(boolean isOneRequired) throws InputException {
    List<Test> all = files.values().stream().flatMap(file -> file.tests().stream()).toList();
    List<Test> selected = all.stream().filter(test -> hasTags(test.scenario)).toList();
    if (selected.isEmpty() && isOneRequired) {
      List<String> known =
          all.stream()
              .flatMap(test -> test.scenario.origin().tags().stream())
              .distinct()
              .sorted()
              .toList();
      throw new InputException(
          "--tags",
          options.tags().stream()
              .map(TagFilter::text)
              .collect(Collectors.joining("` and `", "`", "`")),
          "an expression that selects a scenario",
          known.isEmpty()
              ? "no scenario has a tag"
              : "the scenarios have the tags " + String.join(", ", known));
    }
    return selected;
  }

  /** Prints each failure as soon as those before it are known. */
  private void run(List<Test> tests, Scheduler scheduler, BooleanSupplier isCancelled) {
    tests.parallelStream()
        .map(test -> {
          if (test.result == null && !isCancelled.getAsBoolean()) {
            test.result = run(test, scheduler);
          }
          return test;
        })
        .forEachOrdered(this::report);
  }

  private TestResult run(Test test, Scheduler scheduler) {
    long start = System.nanoTime();
    TransitionPlanner planner = ScenarioDecisions.forScenario(scheduler, false, test.scenario);
    List<StepReport> steps = ScenarioSimulator.run(planner, test.scenario);
    List<ScenarioWarning> warnings = ScenarioWarnings.find(test.scenario, steps, planner);
    boolean passed =
        steps.stream().allMatch(StepReport::holds) && (!options.isStrict() || warnings.isEmpty());
    if (options.explain() && !passed) {
      steps =
          ScenarioSimulator.run(
              ScenarioDecisions.forScenario(scheduler, true, test.scenario), test.scenario);
    }
    // The steps of a passed test are not reported, and would fill the memory.
    return new TestResult(
        test.file.toString(),
        test.scenario,
        passed ? List.of() : steps,
        Duration.ofNanos(System.nanoTime() - start),
        warnings,
        options.isStrict());
  }

  private void report(Test test) {
    TestResult result = test.result;
    if (result == null) {
      return;
    }
    test.isUrgent = !result.holds();
    if (!options.isStrict()) {
      result.describeWarnings().forEach(warning -> output.warning(warning));
    }
    if (!result.holds()) {
      output.report(TestReport.failure(result));
      if (options.explain()) {
        output.report(TestReport.explanation(result));
      }
    }
  }

  private void report(ExampleRun examples, Map<String, String> unreadableFiles) {
    examples
        .invalidFiles()
        .forEach((file, failure) -> reportUnreadable(file, failure, unreadableFiles));
    for (ExampleResult result : examples.results()) {
      result.warnings().forEach(warning -> output.warning(warning.toString()));
      if (!result.holds()) {
        output.report(result.describeFailures());
      }
    }
  }

  private void printProgress(List<Test> urgent, List<Test> others) {
    int remaining = others.size() - resultsOf(others).size();
    long passed = resultsOf(urgent).stream().filter(TestResult::holds).count();
    if (!urgent.isEmpty() && remaining > 0) {
      output.report(
          "%d of %d edited or failed scenarios passed; running %d more"
              .formatted(passed, urgent.size(), remaining));
    }
  }

  private static List<TestResult> resultsOf(List<Test> tests) {
    return tests.stream().flatMap(test -> Stream.ofNullable(test.result)).toList();
  }
}
