package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StrictOptionTest {
  @TempDir private Path folder;
  private String scenario;

  @BeforeEach
  void writeScenario() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        "{options: {fencing-enabled: false}, nodes: [a], resources: [{primitive: web, agent: 'systemd:web'}]}");
    scenario =
        write(
            "s.yaml",
            "scenario: s",
            "cluster: cluster.yaml",
            "steps:",
            "- when:",
            "  - time-passes: 1s",
            "  - dies: web",
            "  then: [never: stop web]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "simulate"})
  void warningFailsOnlyAStrictRun(String command) {
    String warning = "warning: " + scenario + ":6: the cluster never noticed `web dies`";
    assertThat(run(0, command, scenario)).contains(warning, "`{unnoticed: web}`");
    assertThat(run(1, command, "--strict", scenario)).contains(warning, "`{unnoticed: web}`");
  }

  @Test
  void reportFilesShowTheFailure() {
    Path report = folder.resolve("tests.xml");
    run(1, "test", "--strict", "--junit", report.toString(), scenario);
    assertThat(report).content().contains("failures=\"1\"", "never noticed");
    run(1, "simulate", "--strict", "--output-dir", folder.toString(), scenario);
    assertThat(folder.resolve("s.warnings")).content().contains("never noticed");
  }

  @Test
  void simulationNeedsAnExpectationOnlyIfItIsStrict() throws IOException {
    String events =
        write("e.yaml", "scenario: e", "cluster: cluster.yaml", "steps: [when: {standby: a}]");
    assertThat(run(0, "simulate", events)).doesNotContain("no-expectation");
    assertThat(run(1, "simulate", "--strict", events)).contains("[no-expectation]");
  }

  private String write(String name, String... lines) throws IOException {
    return Files.write(folder.resolve(name), List.of(lines)).toString();
  }

  private static String run(int exitCode, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    assertThat(Drover.run(out, out, arguments)).as("%s", text).isEqualTo(exitCode);
    return text.toString();
  }
}
