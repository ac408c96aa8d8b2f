package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.cli.Drover;
import dev.drover.format.xml.XmlReader.XmlLimits;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commands on files with excessive values, and with names that a shell would interpret. */
class UnusualInputTest {
  @TempDir Path folder;

  private String run(int exitCode, String name, String text, String... words) throws IOException {
    String file = Files.writeString(folder.resolve(name), text).toString();
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out, true);
    String[] arguments = Stream.concat(Stream.of(words), Stream.of(file)).toArray(String[]::new);
    assertEquals(exitCode, Drover.run(writer, writer, arguments), out::toString);
    return out.toString();
  }

  private static String cib(String resource) {
    return "<cib have-quorum='1'><configuration><crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config><nodes><node id='1' uname='n1'/></nodes><resources>\n"
        + resource
        + "</resources></configuration><status><node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'/></status></cib>";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clone-max | {clone: c, options: {clone-max: 1000000}, of: {primitive: p, agent: 'lsb:x'}}",
        "replicas | {bundle: b, container: {image: x, replicas: 10001}}",
        "clone-max | <clone id='c'><meta_attributes id='m'><nvpair id='v' name='clone-max' value='INFINITY'/></meta_attributes><primitive id='p' class='lsb' type='x'/></clone>",
        "replicas | <bundle id='b'><podman image='x' replicas='10001'/></bundle>",
      })
  void tooManyInstancesAreRejectedUnlessStored(String option, String resource) throws IOException {
    boolean isCib = resource.startsWith("<");
    String name = isCib ? "c.xml" : "c.yaml";
    String text = isCib ? cib(resource) : "nodes: [n1]\nresources: [" + resource + "]";

    String error = run(65, name, text, "simulate");

    assertTrue(error.contains(name + ":2:"), error);
    assertTrue(error.contains("expected at most 10000 for " + option), error);
    assertEquals(1, ConfigurationTextReader.read(name, text).resources().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operations: {monitor: TIME}",
        "operations: {start: {timeout: TIME}}",
        "options: {failure-timeout: TIME}",
        "checks: {up: {tcp: '127.0.0.1:80', interval: TIME}}",
        "checks: {up: {tcp: '127.0.0.1:80', startup: TIME}}",
      })
  void excessiveDurationNamesItsLimit(String keys) throws IOException {
    String text = "nodes: [n1]\nresources: [{primitive: p, agent: 'systemd:p', " + keys + "}]";

    String error = run(65, "c.yaml", text.replace("TIME", "50d"), "cluster", "verify");
    String warning = run(0, "c.yaml", text.replace("TIME", "1200h"), "cluster", "verify");

    assertThat(error).contains("at most 49 days").doesNotContain("did you mean");
    assertThat(warning.replaceAll("\\s+", " "))
        .contains("1200h` is cut to the longest possible duration, which is 49 days");
  }

  @Test
  void simulationNamesTheLimitOfMembers() throws IOException {
    List<String> nodes = IntStream.range(0, 33).mapToObj(number -> "n" + number).toList();

    assertThat(run(0, "c.yaml", "nodes: " + nodes, "simulate")).contains("at most 32 members");
    assertThat(run(0, "c.yaml", "nodes: " + nodes.subList(0, 32), "simulate"))
        .doesNotContain("at most");
  }

  @ParameterizedTest
  @CsvSource({"simulate", "cluster verify"})
  void limitsOfARunningClusterAreNamed(String command) throws IOException {
    String text =
        """
        nodes: [%s]
        resources: [{clone: c, options: {clone-max: 101}, of: {primitive: p, agent: 'lsb:x'}}]
        """
            .formatted("n".repeat(64));

    assertThat(run(0, "c.yaml", text, command.split(" ")).replaceAll("\\s+", " "))
        .contains("name of 64 characters, expected at most 63")
        .contains("101 instances of `c`, expected at most 100");
  }

  @Test
  void limitOfXmlDependsOnHeap() {
    assertEquals(64 << 20, XmlLimits.forHeap(512L << 20).characters());
    assertEquals(16 << 20, XmlLimits.forHeap(32L << 20).characters());
    assertEquals(512 << 20, XmlLimits.forHeap(64L << 30).characters());
  }

  @Test
  void longStepIsShortenedInTheError() throws IOException {
    String feature = "Feature: f\n  Scenario: s\n    Given " + "word ".repeat(180_000) + "\n";

    String error = run(65, "long.feature", feature, "test");

    assertTrue(error.length() < 4000, () -> error.length() + " characters");
    assertTrue(error.contains("long.feature:3:"), error);
  }

  @Test
  void suggestedCommandQuotesResource() throws IOException {
    String resource =
        "<primitive id='a$(echo hi)' class='lsb' type='x'><meta_attributes id='m'><nvpair id='v' name='target-role' value='Stopped'/></meta_attributes></primitive>";

    String explanation = run(0, "c.xml", cib(resource), "why", "a$(echo hi)");

    assertTrue(explanation.contains("drover resource enable 'a$(echo hi)'"), explanation);
  }
}
