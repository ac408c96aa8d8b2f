package dev.drover.simulator.report;

import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlWriter;
import dev.drover.model.Grouping;
import dev.drover.rules.example.ExampleResult;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Writes the results of tests in the XML format of JUnit, which CI servers show. */
public final class JUnitReport {
  private static final String WHOLE_RUN = "drover test";

  private final XmlWriter xml;

  private JUnitReport(XmlWriter xml) {
    this.xml = xml;
  }

  /**
   * Writes a document with a suite for each file.
   *
   * @param unreadableFiles the files without results, each with its problem
   * @param otherFailures these form a further suite
   */
  public static void write(
      List<TestResult> results,
      List<ExampleResult> examples,
      Map<String, String> unreadableFiles,
      List<RunFailure> otherFailures,
      Writer out) {
    XmlWriter xml = new XmlWriter(out);
    JUnitReport report = new JUnitReport(xml);
    xml.writeDeclaration();
    xml.startElement(XmlElement.of("testsuites"));
    results.stream().collect(Grouping.by(TestResult::file)).forEach(report::writeSuite);
    examples.stream()
        .collect(Grouping.by(each -> each.example().file()))
        .forEach(report::writeExamples);
    unreadableFiles.forEach(report::writeUnreadable);
    if (!otherFailures.isEmpty()) {
      report.writeOtherFailures(otherFailures);
    }
    xml.endElement();
    xml.endDocument();
  }

  private void writeSuite(String file, List<TestResult> results) {
    long failures = results.stream().filter(result -> !result.holds()).count();
    Duration duration =
        results.stream().map(TestResult::duration).reduce(Duration.ZERO, Duration::plus);
    startSuite(file, results.size(), failures, 0, duration);
    results.forEach(this::writeCase);
    xml.endElement();
  }

  private void writeExamples(String file, List<ExampleResult> results) {
    long failures = results.stream().filter(result -> !result.holds()).count();
    Duration duration =
        results.stream().map(ExampleResult::duration).reduce(Duration.ZERO, Duration::plus);
    startSuite(file, results.size(), failures, 0, duration);
    for (ExampleResult result : results) {
      xml.startElement(
          XmlElement.of("testcase")
              .with("name", result.example().rule().name())
              .with("classname", file)
              .with("time", seconds(result.duration())));
      if (!result.holds()) {
        ExampleResult.Failure first = result.failures().get(0);
        String message = "expected: " + first.expected() + ", found: " + first.found();
        xml.writeTextElement(
            XmlElement.of("failure").with("message", message), result.describeFailures());
      }
      xml.endElement();
    }
    xml.endElement();
  }

  private void writeUnreadable(String file, String problem) {
    startSuite(file, 1, 0, 1, Duration.ZERO);
    xml.startElement(XmlElement.of("testcase").with("name", "can be read").with("classname", file));
    xml.writeTextElement(XmlElement.of("error").with("message", problem), problem);
    xml.endElement();
    xml.endElement();
  }

  private void writeOtherFailures(List<RunFailure> failures) {
    startSuite(WHOLE_RUN, failures.size(), failures.size(), 0, Duration.ZERO);
    for (RunFailure failure : failures) {
      xml.startElement(
          XmlElement.of("testcase")
              .with("name", failure.requirement())
              .with("classname", WHOLE_RUN));
      xml.writeTextElement(
          XmlElement.of("failure").with("message", failure.summary()), failure.details());
      xml.endElement();
    }
    xml.endElement();
  }

  private void startSuite(String file, int tests, long failures, int errors, Duration duration) {
    xml.startElement(
        XmlElement.of("testsuite")
            .with("name", file)
            .with("tests", tests)
            .with("failures", failures)
            .with("errors", errors)
            .with("time", seconds(duration)));
  }

  private void writeCase(TestResult result) {
    XmlElement testCase =
        XmlElement.of("testcase")
            .with("name", result.scenario().name())
            .with("classname", result.file())
            .with("time", seconds(result.duration()));
    if (result.holds()) {
      xml.writeTree(testCase);
      return;
    }
    String message =
        result.failures().stream()
            .findFirst()
            .map(first -> "expected: " + first.expected() + ", found: " + first.found())
            .orElseGet(() -> result.warnings().get(0).problem());
    xml.startElement(testCase);
    xml.writeTextElement(
        XmlElement.of("failure").with("message", message), TestReport.failure(result));
    xml.endElement();
  }

  private static String seconds(Duration duration) {
    return "%d.%03d".formatted(duration.toSeconds(), duration.toMillisPart());
  }
}
