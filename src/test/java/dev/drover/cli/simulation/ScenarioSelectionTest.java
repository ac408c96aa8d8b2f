package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how commands select scenarios, and what they say about them. */
class ScenarioSelectionTest {
  @TempDir private Path folder;

  @BeforeEach
  void writeTests() throws IOException {
    write(
        "cluster.yaml",
        """
        nodes: [a, b]
        resources:
          - {primitive: web, agent: "systemd:nginx"}
          - {primitive: power, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a}}
        """);
    write(
        "start.yaml",
        """
        scenario: start
        tags: [quick]
        cluster: cluster.yaml
        steps:
          - then: {runs: web, on: a}
        """);
    write(
        "web.feature",
        """
        @web
        Feature: f
          Background:
            Given the cluster in "cluster.yaml"
          @quick
          Scenario: It starts
            Then "web" runs on "a"
          Scenario Outline: Standby of <node>
            When node "<node>" goes into standby
            Then "web" does not run on "<node>"
            Examples:
              | node |
              | a    |
              | b    |
        """);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  /** Returns the exit code and the output. {@code ./} stands for the directory of the tests. */
  private String run(String... arguments) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int exitCode =
        Drover.run(
            writer,
            writer,
            Stream.of(arguments)
                .map(each -> each.replace("./", folder + "/"))
                .toArray(String[]::new));
    return (exitCode + "\n" + out).replace(folder + "/", "");
  }

  @Test
  void tagsSelectScenariosOfBothNotations() {
    assertThat(run("test", "./", "--tags", "@quick")).startsWith("0\n2 scenarios passed");
    assertThat(run("test", "./", "--tags", "web and not @quick"))
        .startsWith("0\n2 scenarios passed");
    assertThat(run("test", "./", "--tags", "@web", "--tags", "@quick"))
        .startsWith("0\n1 scenario passed");
  }

  @Test
  void tagsThatSelectNothingAreAnError() {
    assertThat(run("test", "./", "--tags", "@quik"))
        .startsWith("65\nerror: --tags: found `@quik`")
        .contains("the tags @quick, @web");
    assertThat(run("test", "./", "--tags", "@a @b"))
        .startsWith("64\n")
        .contains("expected a tag expression");
  }

  @Test
  void lineSelectsAScenarioOrOneExample() {
    assertThat(run("test", "./web.feature:10")).startsWith("0\n2 scenarios passed");
    assertThat(run("test", "./web.feature:14", "./web.feature:7"))
        .startsWith("0\n2 scenarios passed");
    assertThat(run("test", "./web.feature:99"))
        .startsWith("65\n")
        .contains("line 13: Standby of a");
  }

  @Test
  void simulateShowsAllScenariosOfAFeatureOrTheSelectedOne() {
    assertThat(run("simulate", "./web.feature"))
        .startsWith("0\n")
        .contains("Scenario It starts", "Scenario Standby of b");
    assertThat(run("simulate", "./web.feature", "--scenario", "of B", "--output-as=json"))
        .contains("\"Standby of b\"");
    assertThat(run("simulate", "./web.feature", "--scenario", "other")).startsWith("65\n");
  }

  @Test
  void whyNeedsOneScenario() {
    assertThat(run("why", "web", "./web.feature:13")).startsWith("0\nweb runs on b");
    assertThat(run("why", "web", "./web.feature"))
        .startsWith("65\n")
        .contains("3 scenarios", "--scenario 6");
  }

  @Test
  void simulateWarnsOfANodeWithoutADeviceInAScenario() {
    assertThat(run("simulate", "./start.yaml"))
        .containsPattern("warning: .*no fencing device can fence");
  }

  @Test
  void scenarioWithoutExpectationsGetsAWarning() throws IOException {
    write(
        "web.feature",
        "Feature: f\nScenario: s\nGiven the cluster in \"cluster.yaml\"\nWhen node \"a\" loses power\n");

    assertThat(run("test", "./"))
        .startsWith("0\nwarning: web.feature:2: found no expectation in `s`");
  }

  @Test
  void wrongReasonIsReportedInAFewLines() throws IOException {
    write(
        "start.yaml",
        "{scenario: s, cluster: cluster.yaml, steps: [{}, {when: {loses-power: a}, then: {because: fence a, says: not part of the cluster}}]}");

    assertThat(run("test", "./start.yaml"))
        .startsWith("1\n")
        .contains("no longer part of the cluster", " more (see")
        .hasSizeLessThan(1000);
  }

  @Test
  void cleanupProbesAResourceAgainThatHasNotFailed() throws IOException {
    write(
        "start.yaml",
        """
        scenario: s
        cluster: cluster.yaml
        steps:
          - then: {runs: web, on: a}
          - {when: {cleaned-up: everything}, then: {happens: nothing}}
          - {when: {cleaned-up: web}, then: [{happens: [probe web on a, probe web on b]}, {never: stop web}]}
        """);

    assertThat(run("test", "./start.yaml")).startsWith("0\n1 scenario passed");
  }

  @Test
  void errorsNameCharactersThatCannotBeSeen() throws IOException {
    String feature = Files.readString(folder.resolve("web.feature"));
    write("1.feature", feature.replace("Scenario Outline", "Scenario\u00a0Outline"));
    write("2.feature", "Feature: f\nScenario\u200b: s\nGiven the cluster in \"cluster.yaml\"\n");
    write("3.feature", feature.replace("\"a\"", "“a”"));
    write("4.yaml", "scenario: s\ncluster:\u00a0cluster.yaml\nsteps: []\n");

    assertThat(run("test", "./1.feature"))
        .contains("1.feature:8", "a no-break space (U+00A0): replace it with a space");
    assertThat(run("test", "./2.feature"))
        .contains("2.feature:2", "a zero-width space (U+200B): delete it");
    assertThat(run("test", "./3.feature"))
        .contains("3.feature:7", "a typographic quotation mark (U+201C)");
    assertThat(run("test", "./4.yaml")).contains("line 2, column 9 has a no-break space");
  }

  @Test
  void factsAreListedWithTheirMethods() {
    assertThat(run("rules", "facts", "NodeAttribute")).contains("number()", "isTrue()");
  }
}
