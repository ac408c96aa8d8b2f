package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestCommandTest {
  @TempDir private Path folder;

  @BeforeEach
  void writeTests() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        options: {fencing-enabled: false}
        nodes: [a, b]
        resources: [{primitive: web, agent: "systemd:nginx"}]
        """);
    Files.writeString(
        folder.resolve("scenario.yaml"),
        """
        scenario: start
        cluster: cluster.yaml
        steps:
          - then:
              - {runs: web, on: a}
        """);
    Files.writeString(
        folder.resolve("web.feature"),
        """
        Feature: f
          Scenario: a node shuts down
            Given the cluster in "cluster.yaml"
            When node "a" is shut down
            Then "web" runs on "a"
        """);
  }

  /** Runs the command, and returns its exit code and output without the folder and times. */
  private String run(String... arguments) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int exitCode = Drover.run(writer, writer, arguments);
    writer.flush();
    return (exitCode + "\n" + out).replace(folder + "/", "").replaceAll(" \\(\\d+\\.\\d s\\)", "");
  }

  @Test
  void missingFileHasAnExitCodeOfItsOwn() {
    assertEquals(
        "66\nerror: missing.yaml: file not found\n",
        run("test", folder.resolve("missing.yaml").toString()));
  }

  @Test
  void switchoverMovesAPromotedRoleAndNeedsOneActiveNode() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        options: {fencing-enabled: false}
        defaults: {resource: {resource-stickiness: 100}}
        nodes: [a, b]
        resources:
          - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:test:db"}}
          - {clone: webs, of: {primitive: web, agent: "systemd:nginx"}}
        """);
    Path feature =
        Files.writeString(
            folder.resolve("web.feature"),
            """
            Feature: f
              Background:
                Given the cluster in "cluster.yaml"
              Scenario: promoted
                When attribute "master-db" of node "a" is set to "10"
                And attribute "master-db" of node "b" is set to "10"
                Then "db" is promoted on "a"
                When "db" is switched over to "b"
                Then "db" is promoted on "b"
                And "db" was not stopped
                # A constraint that was left would outweigh this score.
                When attribute "master-db" of node "a" is set to "1000"
                Then "db" is promoted on "a"
              Scenario: everywhere
                When "webs" is switched over to "b"
                Then "web" runs on "a", "b"
            """);

    assertThat(run("test", feature.toString()))
        .contains(
            "webs serves on 2 nodes, but a switchover needs exactly one",
            "1 of 2 scenarios failed");
  }

  @Test
  void exampleInTheManualPrintsWhatItShows() throws IOException {
    String page = Files.readString(Path.of("docs/policy-tests.md"));
    Files.writeString(folder.resolve("cluster.yaml"), codeBlock(page, "```yaml\n"));
    Path feature =
        Files.writeString(folder.resolve("web.feature"), codeBlock(page, "```gherkin\n"));
    String shown = codeBlock(page, "$ drover test web.feature\n").replaceAll(" \\(.* s\\)", "");
    assertEquals("1\n" + shown, run("test", feature.toString()));
    String head = Files.readString(feature).split("  Scenario:", 2)[0];
    Files.writeString(feature, head + codeBlock(page, "it:\n\n```gherkin\n"));
    assertEquals("0\n1 scenario passed\n", run("test", feature.toString()));
  }

  private static String codeBlock(String page, String beginning) {
    int start = page.indexOf(beginning) + beginning.length();
    return page.substring(start, page.indexOf("```", start));
  }

  @Test
  void failureNamesTheExpectationItsPlaceAndWhatHappened() {
    assertEquals(
        """
        1
        FAILED: a node shuts down
          web.feature:5, after: a is shut down
            expected: web runs on a
            found:    web runs on b

        1 of 2 scenarios failed
        """,
        run("test", folder.toString()));
    assertEquals("0\n1 scenario passed\n", run("test", folder.resolve("scenario.yaml").toString()));
  }

  @Test
  void unreadableFileDoesNotStopTheOthers() throws IOException {
    Files.writeString(folder.resolve("broken.yaml"), "scenario: x\nsteps: y\n");
    Path report = folder.resolve("report.xml");
    String result = run("test", folder.toString(), "--junit", report.toString());
    assertTrue(result.startsWith("65\nerror: broken.yaml:1:1: found"), result);
    assertTrue(result.endsWith("1 of 2 scenarios failed, 1 file could not be read\n"), result);
    String xml = Files.readString(report);
    assertTrue(xml.contains("web.feature\" tests=\"1\" failures=\"1\" errors=\"0\""), xml);
    assertTrue(xml.contains("message=\"expected: web runs on a, found: web runs on b\""), xml);
    assertTrue(xml.contains("broken.yaml\" tests=\"1\" failures=\"0\" errors=\"1\""), xml);
  }

  @Test
  void coverageNamesTheConditionThatWasNeverTrue() {
    String result = run("test", folder.resolve("scenario.yaml").toString(), "--coverage");
    assertTrue(
        result.contains(
            ": With loss-policy stop, a resource without its ticket runs nowhere\n"
                + "    never true: LacksTicket($r : resource, policy == \"stop\", $t : ticket)"),
        result);
    assertTrue(result.endsWith("Every fact is read\n"), result);
  }

  @Test
  void coverageOfAPolicyCountsItsOwnRulesAndHasAThreshold() {
    String rules = "--rules=docs/cucumber/policy";
    assertThat(run("test", folder.resolve("scenario.yaml").toString(), rules, "--min-coverage=1"))
        .startsWith("1")
        .contains("1 of 1 rules never fired", "FAILED: 0% of the rules fired, expected 1%");
    assertThat(run("test", "docs/cucumber/src", rules, "--min-coverage=100"))
        .startsWith("0")
        .contains("0 of 1 rules never fired");
  }
}
