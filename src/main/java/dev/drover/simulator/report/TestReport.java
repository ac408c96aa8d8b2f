package dev.drover.simulator.report;

import dev.drover.format.Prose;
import dev.drover.simulator.report.TestResult.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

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
  public static String summary(List<TestResult> results, int unreadableFiles, Duration duration) {
    long failed = results.stream().filter(result -> !result.holds()).count();
    String scenarios = Prose.count(results.size(), "scenario");
    String outcome = failed == 0 ? scenarios + " passed" : failed + " of " + scenarios + " failed";
    String unread =
        unreadableFiles == 0
            ? ""
            : ", " + Prose.count(unreadableFiles, "file") + " could not be read";
    return String.format(
        Locale.ROOT, "%s%s (%.1f s)", outcome, unread, duration.toMillis() / 1000.0);
  }
}
