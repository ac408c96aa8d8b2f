package dev.drover.testing;

import dev.drover.rules.example.ExampleResult;
import dev.drover.simulator.report.JUnitReport;
import dev.drover.simulator.report.RunFailure;
import dev.drover.simulator.report.TestResult;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All that decides whether a run of {@code drover test} has passed.
 *
 * @param unreadableFiles the files without results, each with its problem
 * @param otherFailures those that belong to no single test
 */
public record TestRun(
    List<TestResult> scenarios,
    List<ExampleResult> examples,
    Map<String, String> unreadableFiles,
    List<RunFailure> otherFailures) {

  /** Returns a run that an error has ended before it had results. */
  public static TestRun abortedBy(List<String> errors) {
    RunFailure failure =
        new RunFailure("the tests can run", "the tests could not run", String.join("\n", errors));
    return new TestRun(List.of(), List.of(), Map.of(), List.of(failure));
  }

  public TestRun with(RunFailure failure) {
    return new TestRun(
        scenarios,
        examples,
        unreadableFiles,
        Stream.concat(otherFailures.stream(), Stream.of(failure)).toList());
  }

  public boolean hasPassed() {
    return unreadableFiles.isEmpty()
        && otherFailures.isEmpty()
        && examples.stream().allMatch(ExampleResult::holds)
        && scenarios.stream().allMatch(TestResult::holds);
  }

  public void writeJUnitReport(Path file) throws IOException {
    try (Writer writer = Files.newBufferedWriter(file)) {
      JUnitReport.write(scenarios, examples, unreadableFiles, otherFailures, writer);
    }
  }
}
