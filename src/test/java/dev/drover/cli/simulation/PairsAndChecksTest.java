package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what {@code simulate}, {@code why} and {@code explore} say of pairs, checks and timeouts.
 */
class PairsAndChecksTest {
  private static final String UNFENCED =
      """
      options: {fencing-enabled: false}
      nodes: [a, b]
      resources:
        - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
      """;

  private static final String CHECKED =
      """
      nodes: [a, b]
      witnesses: []
      resources:
        - primitive: web
          agent: systemd:web
          options: {migration-threshold: 1}
          checks: {up: {tcp: "127.0.0.1:80"}}
        - {primitive: mail, agent: "systemd:mail"}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a b, pcmk_delay_base: "a:5s"}}
      constraints:
        - {colocate: mail, with: web, score: INFINITY}
      """;

  private static final String NO_FAILOVER = "a pair never fails over without fencing";

  @TempDir private Path folder;

  /** Returns the exit code and the output of a command whose last argument is a file. */
  private String run(String command, String text) throws IOException {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.add(Files.writeString(folder.resolve("input.yaml"), text).toString());
    if (command.startsWith("explore")) {
      words.addAll(List.of("--output-dir", folder.resolve("out").toString()));
    }
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    return Drover.run(out, out, words.toArray(String[]::new)) + "\n" + output;
  }

  private static String scenario(String cluster, String events) {
    return "scenario: s\ncluster:\n%ssteps:\n  - step: start\n  - when: [%s]\n"
        .formatted(cluster.indent(2), events);
  }

  @Test
  void exploreWarnsOfRowsThatNeedAWitness() throws IOException {
    assertThat(run("explore --max-sequences=3", UNFENCED))
        .startsWith("1\n")
        .contains("WARNING: The results of `a loses power`, `a stops answering` apply only with")
        .contains(NO_FAILOVER, "moves to b, 1 s [1]");
    assertThat(run("explore --max-sequences=5", UNFENCED + "witnesses: []"))
        .startsWith("1\n")
        .containsPattern("a loses power +web: stays down")
        .containsPattern("the network splits +no service is affected")
        .contains("[1] " + NO_FAILOVER)
        .doesNotContain("WARNING");
    assertThat(run("explore --max-sequences=3", UNFENCED + "witnesses: [q]"))
        .containsPattern("a loses power +web: moves to b, 1 s\n")
        .containsPattern("q loses power +no service is affected")
        .doesNotContain(NO_FAILOVER);
  }

  @Test
  void simulateAndWhySayWhereAPairWouldWait() throws IOException {
    String loss = scenario(UNFENCED, "{loses-power: a}");
    assertThat(run("simulate --timeline", loss))
        .startsWith("0\n")
        .contains("Downtime: web 1 s", "note: this needs a witness, because " + NO_FAILOVER);
    assertThat(run("simulate --timeline", loss + "witnesses: []"))
        .contains(
            "(still down)",
            "note: " + NO_FAILOVER,
            "web is in an unknown state: a is lost, and " + NO_FAILOVER);
    assertThat(run("why web", loss + "witnesses: []"))
        .contains(
            "warning: " + NO_FAILOVER, "web is in an unknown state: a is lost, and " + NO_FAILOVER)
        .doesNotContain("starts on");
    assertThat(run("simulate --timeline", loss + "witnesses: [q]")).doesNotContain(NO_FAILOVER);
    assertThat(run("simulate --timeline", scenario(UNFENCED, "{shuts-down: a}")))
        .contains("Downtime: web 2 s")
        .doesNotContain(NO_FAILOVER);

    String lost = UNFENCED.replace("[a, b]", "{a: {state: lost}, b: {}}");
    assertThat(run("simulate", lost)).contains(NO_FAILOVER);
    assertThat(run("simulate", lost + "witnesses: [q]")).doesNotContain(NO_FAILOVER);
    assertThat(run("simulate", lost.replace("lost", "offline"))).doesNotContain(NO_FAILOVER);
  }

  @Test
  void witnessIsNoNode() throws IOException {
    assertThat(run("simulate", UNFENCED + "witnesses: [a, q, q, none]"))
        .startsWith("65\n")
        .contains("a witness that is not a node", "each witness once", "`[]` if there is none");
    assertThat(run("simulate", scenario(UNFENCED + "witnesses: [q]\n", "{standby: q}")))
        .startsWith("65\n")
        .contains("found `q`, expected the name of a node");
  }

  @Test
  void exploreLetsChecksFailAndListsTheHarm() throws IOException {
    assertThat(run("explore", CHECKED))
        .startsWith("0\n")
        .containsPattern(
            "check up of web fails on a +web: moves to b, \\d\\d s\n +mail: moves to b, \\d s \\(harmed\\)\n")
        .containsPattern("check up of web fails everywhere +web: keeps failing")
        .containsPattern("a loses power +a +web, mail: moves to b, \\d s\n");
  }

  @Test
  void passIsPublishedWithoutAnyResult() throws IOException {
    String waiting =
        CHECKED.replace(
            "{colocate: mail, with: web, score: INFINITY}",
            "{locate: mail, where: {attribute: \"#check-passed-web\", defined: false}, score: -INFINITY}");
    assertThat(run("test", scenario(waiting, "") + "    then: [{runs: mail, on: a}]"))
        .startsWith("0\n");
  }

  @Test
  void timeoutIsNoExitCode() throws IOException {
    String hang =
        scenario(
            CHECKED,
            "{hangs: {resource: web, operation: stop}}, {fence-device-hangs: pdu}, {standby: a}");
    assertThat(run("simulate --timeline", hang))
        .contains("stop web: timed out", "fence: timed out")
        .doesNotContain("exit code");
    assertThat(run("simulate --output-as=text", hang))
        .contains(" timed out\n")
        .doesNotContain("rc=");
    assertThat(run("simulate --output-as=json", hang)).contains("\"timedOut\"");
  }
}
