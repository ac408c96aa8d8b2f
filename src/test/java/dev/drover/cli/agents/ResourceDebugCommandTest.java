package dev.drover.cli.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import dev.drover.executor.AgentCall;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ResourceDebugCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path temp;
  private String file = "";

  @BeforeEach
  void writeClusterFile() throws IOException {
    Path cluster = temp.resolve("cluster.yaml");
    Files.writeString(
        cluster,
        """
        cluster: small
        nodes: [one, two]
        resources:
          - group: both
            members:
              - {primitive: web, agent: ocf:nobody:web}
              - {primitive: unit, agent: stonith:fence_unit}
        """);
    file = cluster.toString();
  }

  @Test
  void reportsThePathOfAMissingAgent() {
    assertEquals(1, run("resource", "debug", "monitor", "web", file), err::toString);
    assertTrue(
        out.toString().startsWith("monitor of web exited with 5 (Not installed)"), allOutput());
    assertTrue(out.toString().contains("resource.d/nobody/web"), allOutput());
  }

  @Test
  void reportsAnUnsupportedAgentStandard() {
    assertEquals(1, run("resource", "debug", "monitor", "unit", file));
    assertTrue(
        out.toString()
            .contains(
                "reason: found the standard `stonith`, expected one of check, compose, lsb, ocf, service, systemd"),
        allOutput());
  }

  @Test
  void requiresForceForTasksThatChangeTheService() {
    assertEquals(64, run("resource", "debug", "start", "web", file));
    assertEquals(
        """
        error: found `start`, expected one of monitor, validate-all, meta-data: other actions change the service without the cluster's knowledge
        hint: use `--force` to run it anyway
        hint: see `drover resource debug --help`
        """,
        err.toString());
    assertEquals(1, run("resource", "debug", "start", "web", file, "--force"));
    assertTrue(
        out.toString().startsWith("start of web exited with 5 (Not installed)"), allOutput());
  }

  @Test
  void suggestsAResourceForAMisspelledOne() {
    assertEquals(64, run("resource", "debug", "monitor", "wep", file));
    assertEquals(
        "error: found `wep`, expected a primitive of "
            + file
            + "\nhint: did you mean `web`?\nhint: see `drover resource debug --help`\n",
        err.toString());
  }

  @Test
  void suggestsANodeForAMisspelledOne() {
    assertEquals(64, run("resource", "debug", "monitor", "web", file, "--node", "twoo"));
    assertTrue(err.toString().contains("hint: did you mean `two`?"), allOutput());
  }

  @Test
  void rejectsInvalidTimeouts() {
    assertEquals(64, run("resource", "debug", "monitor", "web", file, "--timeout", "0"));
    assertTrue(err.toString().contains("found `0`, expected a duration above 0"), allOutput());
    assertEquals(64, run("resource", "debug", "monitor", "web", file, "--timeout", "soon"));
    assertTrue(err.toString().contains("found `soon`, expected a duration"), allOutput());
  }

  private String allOutput() {
    return out + "\n" + err;
  }

  private int run(String... args) {
    return Drover.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  @ParameterizedTest
  @CsvSource({"one, eth1", "two, eth0"})
  void parametersDependOnTheNameOfTheNode(String node, String expected) throws InputException {
    String cluster =
        """
        nodes: [one, two]
        resources:
          - primitive: web
            agent: ocf:nobody:web
            parameters: [{when: {attribute: "#uname", is: one}, values: {nic: eth1}}, {values: {nic: eth0}}]
        """;
    ResourceDebugCommand command =
        CommandLine.populateCommand(
            new ResourceDebugCommand(), "monitor", "web", file, "--node", node);
    AgentCall call =
        command.createAgentCall(ClusterFileReader.read(cluster, file), Duration.ofSeconds(1));
    assertEquals(expected, call.parameters().get("nic"));
  }
}
