package dev.drover.levels;

import dev.drover.levels.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares the skipped tests with a file that lists those which CI may skip, and for what reason.
 */
final class AllowedSkips {
  private AllowedSkips() {}

  /** Returns a line for each skip, in the form that the file uses. */
  static List<String> describe(List<TestResult> results) {
    return results.stream()
        .filter(result -> result.outcome() == Outcome.SKIPPED)
        .map(result -> result.selector() + ": " + result.reason())
        .distinct()
        .sorted()
        .toList();
  }

  static List<String> findUnlisted(Path file, List<TestResult> results) throws IOException {
    List<String> allowed = Files.readAllLines(file);
    return describe(results).stream()
        .filter(skip -> !allowed.contains(skip))
        .map(skip ->
            "%s does not list the skip `%s`; install what the test needs, or add that line"
                .formatted(file, skip))
        .toList();
  }
}
