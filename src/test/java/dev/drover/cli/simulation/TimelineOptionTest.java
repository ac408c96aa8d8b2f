package dev.drover.cli.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.cli.Drover;
import dev.drover.cli.common.TerminalWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when {@code drover simulate} prints a timeline, and what that says. */
class TimelineOptionTest {
  private static final String PAIR = "scenarios/validator-pair/";
  private static final String FAILOVER = PAIR + "active-node-loses-power.yaml";

  @TempDir private Path folder;

  @Test
  void terminalShowsTheFailoverOnOneScreen() {
    String timeline = onTerminal(FAILOVER);
    assertThat(timeline).isEqualTo(piped("--timeline " + FAILOVER)).doesNotContain("fence-pcmk");
    assertThat(timeline.lines())
        .hasSizeLessThan(19)
        .containsSubsequence(
            "0:00:13 start-up: pcmk1 runs VIP1, peerservice; pcmk2 runs VIP2, ctzservice",
            "0:00:14 pcmk1 loses power",
            "0:00:31 peerservice waits pcmk2 the handover needs a block made after 0:00:36 (margin 5s)",
            "0:00:40 stop ctzservice pcmk2 Peer needs pcmk2, and they cannot share a node",
            "0:00:43 start peerservice pcmk2 it moves from pcmk1, because pcmk1 was fenced (it did not answer)",
            "0:00:46 start VIP2 pcmk1 it can run again, because pcmk1 is back",
            "Downtime: VIP1 28 s, peerservice 29 s, VIP2 8 s, ctzservice 12 s",
            "31 of 31 expectations passed in active-node-loses-power",
            "exit 0");
  }

  @Test
  void repairedFailureIsNoReasonForALaterStart() {
    assertThat(piped("--timeline scenarios/handover/halted-chain.yaml").split("leaves standby")[1])
        .contains("start peer node1 it can run again, because node1 left standby")
        .doesNotContain("failed");
  }

  @Test
  void waitOfARuleIsListedOnceWithTheRuleAndItsReason() {
    String policy = "docs/policies/wait-after-fencing";
    assertThat(simulateWithPolicy(policy, "wait-after-fencing.feature", "active"))
        .containsOnlyOnce("signer waits")
        .containsPattern(
            "signer waits until 0:02:\\d\\d, because of the rule \"After fencing, .*\" \\(the fencing of ash\\)");
  }

  @Test
  void banOfARuleIsListedOnceWithTheRuleAndItsReason() {
    assertThat(simulateWithPolicy("docs/policies/quarantine", "quarantine.feature", "third"))
        .containsOnlyOnce("api is banned fir until 2:")
        .contains("closes a node for two hours\" (repeated fencing)");
  }

  private static String simulateWithPolicy(String policy, String feature, String word) {
    return piped(
        "--timeline --rules %1$s --scenario %3$s %1$s/%2$s".formatted(policy, feature, word));
  }

  @Test
  void pipesFilesAndOtherOptionsKeepTheFullReport() {
    String start = PAIR + "first-start.yaml";
    assertThat(piped(start))
        .contains("Transition Summary")
        .isEqualTo(onTerminal("--output-as=text " + start));
    assertThat(onTerminal("--explain " + start)).contains("Transition Summary");
    onTerminal("--output-dir " + folder + " " + start);
    assertThat(folder.resolve("first-start.summary")).content().contains("Transition Summary");
    assertThat(piped("--timeline --explain " + start)).endsWith("exit 64");
  }

  @Test
  void eachStepEndsWithItsResultAlthoughARecheckFallsIntoItsLastTransition() throws IOException {
    JsonNode steps =
        new ObjectMapper()
            .readTree(piped("--output-as=json src/test/lab/validator-pair.yaml"))
            .get("steps");

    assertThat(steps)
        .isNotEmpty()
        .allSatisfy(step ->
            assertThat(step.get("decisions"))
                .map(decision -> decision.get("at"))
                .contains(step.get("ended")));
  }

  @ParameterizedTest
  @CsvSource({"a, 15", "b, 15"})
  void fencingDelayIsTheSameForEitherMember(String active, int seconds) throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        options: {priority-fencing-delay: 15s}
        nodes: [a, b]
        witnesses: []
        resources:
          - {primitive: web, agent: "systemd:web", options: {priority: 10}}
          - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
        constraints:
          - {locate: web, on: %s, score: 100}
        """
            .formatted(active));
    Path scenario =
        Files.writeString(
            folder.resolve("hang.yaml"),
            """
            scenario: hang
            cluster: cluster.yaml
            steps:
              - step: start
              - when: [{stops-answering: %s}]
            """
                .formatted(active));

    assertThat(piped("--timeline " + scenario)).contains("after a delay of " + seconds + " s");
  }

  @Test
  void namesTheWatchdogLevel() {
    String scenario = "scenarios/fencing/watchdog-as-last-level.yaml";
    for (String report : List.of(onTerminal(scenario), piped(scenario))) {
      assertThat(report)
          .contains("c was fenced by its last level, the watchdog")
          .containsOnlyOnce("was fenced by its last level");
    }
  }

  @Test
  void clusterFileHasTheLayoutOfATimelineOnATerminal() {
    String cluster = "--set-datetime 2026-01-05T08:00:00Z " + PAIR + "cluster.yaml";
    assertThat(onTerminal(cluster))
        .isEqualTo(piped("--timeline " + cluster))
        .contains("start VIP2 pcmk1 Peer waits to take over pcmk1")
        .doesNotContain("Pseudo action", "no effect");
    assertThat(piped(cluster))
        .contains("Pseudo action")
        .isEqualTo(onTerminal("--output-as=text " + cluster));
    assertThat(piped("--timeline --run " + cluster)).contains("`--timeline` has no effect");
  }

  @Test
  void optionListsTheActionsOfTheStartup() {
    assertThat(piped("--show-startup " + FAILOVER))
        .contains("0:00:02 start VIP2 pcmk1 Peer waits to take over pcmk1")
        .doesNotContain("start-up:");
  }

  @Test
  void eventfulStartupIsNotFolded() {
    assertThat(onTerminal("scenarios/probes/that-fails.yaml"))
        .contains("probe web: failed")
        .doesNotContain("start-up:");
  }

  @Test
  void foldsRepeatedFailures() {
    assertThat(onTerminal(PAIR + "fencing-fails.yaml"))
        .containsOnlyOnce("fence: failed pcmk1")
        .contains("(repeated 9 times)", "VIP2 6 s (still down)");
  }

  @Test
  void addsOutagesWithoutTheTimeBetweenThem() {
    assertThat(onTerminal(PAIR + "peerservice-past-its-threshold.yaml"))
        .contains("Downtime: VIP1 11 s, peerservice 17 s,", "it failed 3 times on pcmk1");
  }

  @Test
  void promotableCloneIsDownWithoutItsPromotedInstance() {
    assertThat(onTerminal("scenarios/postgresql/postgresql-switchover.yaml"))
        .contains(
            "promote db node2 the promoted role moves from node1, because of the constraint `db-clone-on-node2`",
            "Downtime: db 4 s,");
  }

  @Test
  void failingCheckCountsAsDowntimeAlthoughTheClusterToleratesIt() throws IOException {
    String scenario =
        """
        scenario: slow-to-answer
        cluster:
          nodes: [a]
          options: {fencing-enabled: false}
          resources:
            - primitive: web
              agent: systemd:nginx
              checks:
                up: {tcp: "127.0.0.1:80", startup: 1h}
                primary: {tcp: "127.0.0.1:81", role: Promoted}
        steps:
          - when: [{check: {name: up, fails: true}}, {check: {name: primary, fails: true}}]
          - when: [{time-passes: 5min}]
        """;
    Path file = Files.writeString(folder.resolve("slow.yaml"), scenario);
    assertThat(onTerminal(file.toString())).contains("Downtime: web 301 s (a check still fails)");

    Files.writeString(file, scenario + "  - when: [{check: {name: up}}, {time-passes: 5min}]\n");
    assertThat(onTerminal(file.toString())).contains("Downtime: web 301 s\n");
  }

  @Test
  void showsOnlyTheFailedExpectationsOfEachScenario() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        nodes: [a]
        options: {fencing-enabled: false}
        resources:
          - {primitive: web, agent: "systemd:nginx"}
          - {primitive: db, agent: "systemd:db", options: {target-role: Stopped}}
        """);
    Path feature =
        Files.writeString(
            folder.resolve("web.feature"),
            """
            Feature: f
              Background:
                Given the cluster in "cluster.yaml"
              Scenario: right
                Then "web" runs on "a"
              Scenario: wrong
                Then "db" runs on "a"
            """);
    assertThat(onTerminal(feature.toString()))
        .containsSubsequence(
            "web 0 s, db never ran", "1 of 1", "FAILED: db runs on a", "0 of 1", "exit 1")
        .doesNotContain("passed:");
  }

  private static String onTerminal(String arguments) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return simulate(arguments, new TerminalWriter(bytes), bytes);
  }

  private static String piped(String arguments) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return simulate(arguments, new PrintWriter(bytes, true, UTF_8), bytes);
  }

  /** Returns the output without its alignment, and the exit code. */
  private static String simulate(String arguments, PrintWriter out, ByteArrayOutputStream bytes) {
    int exitCode = Drover.run(out, out, ("simulate " + arguments).split(" "));
    return bytes.toString(UTF_8).replaceAll(" +", " ") + "exit " + exitCode;
  }
}
