package dev.drover.rules.example;

import dev.drover.format.InputException.InputProblem;
import java.time.Duration;
import java.util.List;

/**
 * The result of a rule example.
 *
 * @param warnings a problem for each given fact that makes no difference
 */
public record ExampleResult(
    RuleExample example, List<Failure> failures, List<InputProblem> warnings, Duration duration) {
  /** A case in which the rule did not conclude what was expected. */
  public record Failure(RuleExample.Case failedCase, String expected, String found) {}

  public boolean holds() {
    return failures.isEmpty();
  }

  /** Describes what was expected and what the rule did instead, with the places in the file. */
  public String describeFailures() {
    StringBuilder text = new StringBuilder("FAILED: " + example.rule().name() + "\n");
    for (Failure failure : failures) {
      text.append(
          """
            %s:%d, %s
              expected: %s
              found:    %s
          """
              .formatted(
                  example.file(),
                  failure.failedCase().line(),
                  failure.failedCase().description(),
                  failure.expected(),
                  failure.found()));
    }
    return text.toString();
  }
}
