package dev.drover.simulator.report;

import dev.drover.format.Prose;
import dev.drover.rules.example.ExampleResult;
import dev.drover.simulator.report.TestResult.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Writes the results of tests as text for people. */
public final class TestReport {
  private TestReport() {}

  /** Describes what was expected and what happened instead, with the place in the file. */
  public static String failure(TestResult result) {
    StringBuilder text = new StringBuilder("FAILED: " + result.scenario().name() + "\n");
    for (Failure failure : result.failures()) {
      text.append(
          """
            %s:%d, after: %s
              expected: %s
              found:    %s
          """
              .formatted(
                  result.file(),
                  failure.line(),
                  failure.step(),
                  failure.expected(),
                  failure.found()));
    }
    if (result.isStrict()) {
      result.describeWarnings().forEach(warning -> text.append(("warning: " + warning).indent(2)));
    }
    return text.toString();
  }

  /**
   * Describes everything that the cluster did in a scenario, with the rules and facts behind it.
   */
  public static String explanation(TestResult result) {
    return ScenarioReport.of(result.scenario().name(), result.steps(), true);
  }

  /** Sums up the results in a line, such as {@code 2 of 30 scenarios fail (1.2 s)}. */
  public static String summary(
      List<TestResult> results,
      List<ExampleResult> examples,
      int unreadableFiles,
      Duration duration) {
    List<String> outcomes = new ArrayList<>();
    if (!results.isEmpty() || examples.isEmpty()) {
      outcomes.add(outcome(results, TestResult::holds, "scenario"));
    }
    if (!examples.isEmpty()) {
      outcomes.add(outcome(examples, ExampleResult::holds, "rule example"));
    }
    String outcome = String.join(", ", outcomes);
    String unread =
        unreadableFiles == 0
            ? ""
            : ", " + Prose.count(unreadableFiles, "file") + " could not be read";
    return String.format(
        Locale.ROOT, "%s%s (%.1f s)", outcome, unread, duration.toMillis() / 1000.0);
  }

  private static <T> String outcome(List<T> results, Predicate<T> holds, String noun) {
    long failed = results.stream().filter(holds.negate()).count();
    String tests = Prose.count(results.size(), noun);
    return failed == 0 ? tests + " passed" : failed + " of " + tests + " failed";
  }
}
