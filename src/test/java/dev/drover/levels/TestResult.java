package dev.drover.levels;

/**
 * The result of one test, or of a class or method that was skipped as a whole.
 *
 * @param className the simple name of the test class
 * @param method the test method; empty for a whole class and for Cucumber's scenarios
 * @param name the display name, which tells the cases of one method apart
 * @param reason the reason for a skip; otherwise empty
 */
record TestResult(
    String className, String method, String name, Outcome outcome, String reason, long millis) {
  enum Outcome {
    PASSED,
    FAILED,
    SKIPPED
  }

  /** Returns the name by which {@code -Dtest} selects the test. */
  String selector() {
    return method.isEmpty() ? className : className + "#" + method;
  }
}
