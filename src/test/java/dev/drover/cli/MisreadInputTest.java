package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that commands read a file, or say why they do not. */
class MisreadInputTest {
  private static final String CLUSTER =
      "{options: {fencing-enabled: false}, nodes: [a], resources: [{primitive: web, agent: 'systemd:web'}]}";
  private static final String SCENARIO =
      "scenario: s\ncluster: " + CLUSTER + "\nsteps: [{then: [{runs: web, on: a}]}]\n";
  private static final String FEATURE =
      """
      Feature: f
        Background:
          Given the cluster
            \"""
            %s
            \"""
      """
          .formatted(CLUSTER);
  private static final String RULE = "rule \"A rule\"\nwhen\nthen\nend\n";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3-score/a.DRL",
        "3-score/a.drl.txt",
        "3-score/a.dlr",
        "3-score/a",
        "a.rules",
        "a/b/c/d/e.drl"
      })
  void ruleFileThatWouldBeSkippedIsRejected(String name) throws IOException {
    write("policy.yaml", "");
    write(name, RULE);
    assertThat(run("rules", "check", "@")).startsWith("65\nerror: " + name + ": found `");
    assertThat(run("test", "@")).startsWith("65\nerror: " + name + ": found `");
    assertThat(run("policy", "apply", "@")).startsWith("65\nerror: " + name + ": found `");
  }

  @ParameterizedTest
  @ValueSource(strings = {"policy.YAML", "Policy.yml", "policy.yaml.txt", "polcy.yaml"})
  void manifestWithAnotherNameIsRejected(String name) throws IOException {
    write(name, "fail-closed: true\n");
    write("s.yaml", SCENARIO);
    assertThat(run("test", "@")).startsWith("65\n").contains("one manifest named `policy.yaml`");
    write("policy.yaml", "");
    assertThat(run("rules", "check", "@")).startsWith("65\nerror: " + name);
  }

  @Test
  void brokenLinkIsReported() throws IOException {
    write("rules/policy.yaml", "");
    Path stage = Files.createDirectory(folder.resolve("rules/3-score"));
    Files.createSymbolicLink(stage.resolve("a.drl"), Path.of("gone"));
    assertThat(run("rules", "check", "@rules")).contains("a.drl: found a broken link");
    write("tests/s.yaml", SCENARIO);
    Files.createSymbolicLink(folder.resolve("tests/t.feature"), Path.of("gone"));
    assertThat(run("test", "@tests")).startsWith("65\n").contains("t.feature");
  }

  @Test
  void backupsAndDocumentsAreIgnored() throws IOException {
    write("policy.yaml", "");
    for (String name : new String[] {"a.drl~", "a.drl.disabled", ".a.drl", "README.md"}) {
      write("3-score/" + name, RULE);
    }
    assertThat(run("rules", "--rules", "@")).startsWith("0\n").doesNotContain("A rule\n");
  }

  @Test
  void testsWithUnusualNamesOrBehindLinksAreRun() throws IOException {
    write("tests/a.yaml.txt", SCENARIO);
    write("tests/b.features", FEATURE + "  Scenario: s\n    Then \"web\" runs on \"a\"\n");
    write("tests/c.yaml.bak", SCENARIO);
    write("tests/cluster.yaml", CLUSTER);
    write("elsewhere/d.yaml", SCENARIO);
    Files.createSymbolicLink(folder.resolve("tests/link"), folder.resolve("elsewhere"));
    Files.createSymbolicLink(folder.resolve("tests/loop"), folder.resolve("tests"));
    assertThat(run("test", "@tests")).startsWith("0\n3 scenarios passed").doesNotContain("warning");
  }

  @Test
  void filesThatNoTestUsesAreReported() throws IOException {
    write("s.yaml", SCENARIO);
    write("typo.yaml", SCENARIO.replace("scenario:", "senario:").replace("steps:", "step:"));
    write("mine/3-score/a.drl", RULE);
    assertThat(run("test", "@"))
        .startsWith("0\n")
        .contains("warning: typo.yaml: found a file that no test uses")
        .contains("warning: mine: found rules that these tests do not use");
    write("empty.yaml", "# to be written\n");
    assertThat(run("test", "@")).startsWith("65\nerror: empty.yaml");
  }

  @ParameterizedTest
  @CsvSource({
    "800000, 1, 1, '100,000 lines'",
    "10001, 1, 1, '10,000 scenarios'",
    "5000, 50, 1, '200,000 steps'",
    "5000, 1, 5000, '16,777,216 characters'"
  })
  void hugeOutlineIsRejected(int rows, int steps, int length, String limit) throws IOException {
    String step = "    Then \"<r>\" runs on \"" + "a".repeat(length) + "\"\n";
    write(
        "a.feature",
        FEATURE
            + "  Scenario Outline: s\n"
            + step.repeat(steps)
            + "    Examples:\n      | r |\n"
            + "| web |\n".repeat(rows));
    assertThat(run("test", "@a.feature")).startsWith("65\n").contains("found more than " + limit);
  }

  @ParameterizedTest
  @CsvSource({
    "'node 1: ash;primitive ip IPaddr2 params ip=192.0.2.1', crm configure show",
    "'vrrp_instance front {;  priority 100;}', keepalived.conf"
  })
  void fileOfAnotherProgramIsNamed(String lines, String format) throws IOException {
    write("other", lines.replace(';', '\n'));
    write("s.yaml", SCENARIO.replace(CLUSTER, "other"));
    for (String command :
        new String[] {
          "cluster verify @other",
          "simulate @other",
          "config convert @other",
          "test @s.yaml",
          "resource config -f @other"
        }) {
      assertThat(run(command.split(" "))).as(command).startsWith("65\n").contains(format);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-03-01T12:00:00+0000",
        "2026-03-01 14:00:00 +0200",
        "2026-03-01T13:00+01",
        "2026-03-01T12:00:00Z"
      })
  void offsetOfTheClockHasAnyIsoForm(String time) throws InputException {
    String text = "clock: '" + time + "'\n" + SCENARIO;
    assertThat(ScenarioReader.read(text, "s", folder, warning -> {}).startTime())
        .isEqualTo(Instant.parse("2026-03-01T12:00:00Z"));
  }

  @Test
  void commandFindsAnOperationByAnyFormOfItsInterval() throws IOException {
    write("c.yaml", CLUSTER);
    assertThat(run("resource op add web monitor interval=1m30s -f @c.yaml".split(" ")))
        .startsWith("0\n");
    assertThat(run("resource op remove web monitor interval=1.5min -f @c.yaml".split(" ")))
        .startsWith("0\n");
    assertThat(folder.resolve("c.yaml")).content().doesNotContain("monitor");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  /** Returns the exit code and the output. {@code @} stands for the directory. */
  private String run(String... arguments) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    String[] words =
        Stream.of(arguments).map(word -> word.replace("@", folder + "/")).toArray(String[]::new);
    int exitCode = Drover.run(writer, writer, words);
    writer.flush();
    return (exitCode + "\n" + out).replace(folder + "/", "");
  }
}
