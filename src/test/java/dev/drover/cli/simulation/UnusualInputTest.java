package dev.drover.cli.simulation;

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
