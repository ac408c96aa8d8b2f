package dev.drover.simulator.report;

import static dev.drover.format.xml.XmlElement.attributesOf;

import dev.drover.format.xml.XmlWriter;
import dev.drover.simulator.report.TestResult.Failure;
import java.io.Writer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the results of tests in the XML format of JUnit, which CI servers show. */
public final class JUnitReport {
  private final XmlWriter xml;

  private JUnitReport(XmlWriter xml) {
    this.xml = xml;
  }

  /**
   * Writes a document with a suite for each file.
   *
   * @param unreadableFiles the files without results, each with its problem
   */
  public static void write(
      List<TestResult> results, Map<String, String> unreadableFiles, Writer out) {
    XmlWriter xml = new XmlWriter(out);
    JUnitReport report = new JUnitReport(xml);
    xml.writeDeclaration();
    xml.startElement("testsuites", Map.of());
    results.stream()
        .collect(Collectors.groupingBy(TestResult::file, LinkedHashMap::new, Collectors.toList()))
        .forEach(report::writeSuite);
    unreadableFiles.forEach(report::writeUnreadable);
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

  private void writeUnreadable(String file, String problem) {
    startSuite(file, 1, 0, 1, Duration.ZERO);
    xml.startElement("testcase", attributesOf("name", "can be read", "classname", file));
    xml.writeTextElement("error", Map.of("message", problem), problem);
    xml.endElement();
    xml.endElement();
  }

  private void startSuite(String file, int tests, long failures, int errors, Duration duration) {
    xml.startElement(
        "testsuite",
        attributesOf(
            "name", file,
            "tests", tests,
            "failures", failures,
            "errors", errors,
            "time", seconds(duration)));
  }

  private void writeCase(TestResult result) {
    Map<String, String> attributes =
        attributesOf(
            "name", result.scenario().name(),
            "classname", result.file(),
            "time", seconds(result.duration()));
    List<Failure> failures = result.failures();
    if (failures.isEmpty()) {
      xml.writeEmptyElement("testcase", attributes);
      return;
    }
    Failure first = failures.get(0);
    xml.startElement("testcase", attributes);
    xml.writeTextElement(
        "failure",
        Map.of("message", "expected: " + first.expected() + ", found: " + first.found()),
        TestReport.failure(result));
    xml.endElement();
  }

  private static String seconds(Duration duration) {
    return "%d.%03d".formatted(duration.toSeconds(), duration.toMillisPart());
  }
}
