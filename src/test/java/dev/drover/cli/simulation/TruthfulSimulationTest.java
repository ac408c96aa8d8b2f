package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what {@code why}, {@code simulate} and {@code test} say where a simple answer would
 * mislead.
 */
class TruthfulSimulationTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private static final String PAIR =
      """
      scenario: test
      cluster:
        options: {%s}
        nodes: [a, b]
        witnesses: []
        resources:
          - {primitive: power, agent: "stonith:fence_ipmilan"}
          - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}, options: {priority: 1, failure-timeout: 10min}}
        constraints: [{locate: web, on: a, score: 100}]
      steps:
        - then: [{runs: web, on: a}]
        - %s
      """;

  @TempDir private Path folder;

  private String output(String scenario, String... command) throws IOException {
    Path file = Files.writeString(folder.resolve("test.yaml"), scenario);
    String[] words =
        Stream.concat(Stream.of(command), Stream.of(file.toString())).toArray(String[]::new);
    assertThat(Drover.run(new PrintWriter(out), new PrintWriter(err), words))
        .as(() -> out + "" + err)
        .isZero();
    return out + "" + err;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node-timeout: 1min | {when: [{loses-power: a}], then: [{happens: start web, within: 30s}]} | `node-timeout` of
          node-timeout: 1min | {when: [{loses-power: a}], then: [{happens: start web, within: 70s}]} |
          node-timeout: 1min | {when: [{loses-power: a}, {time-passes: 10s}]} | `node-timeout` of
          priority-fencing-delay: 20s | {when: [{stops-answering: a}, {time-passes: 5s}, {answers-again: a}]} | instead of 5
          priority-fencing-delay: 20s | {when: [{loses-power: a}, {time-passes: 1min}, {comes-up: a}]} |
          priority-fencing-delay: 20s, priority-fencing-power-check: true | {when: [{stops-answering: a}, {during: {action: fence a, event: {loses-power: a}}}]} | whole fencing delay
          """)
  void warnsOfTimesThatItDoesNotKeep(String options, String step, @Nullable String warning)
      throws IOException {
    String text = output(PAIR.formatted(options, step), "test");
    if (warning == null) {
      assertThat(text).doesNotContain("warning");
    } else {
      assertThat(text).contains(warning);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"brocade", "heuristics_ping"})
  void pairDoesNotTakeOverByADeviceThatCutsNoPower(String agent) throws IOException {
    String step = "{when: [{loses-power: a}], then: [{stopped: web}]}";
    assertThat(output(PAIR.formatted("", step).replace("ipmilan", agent), "test"))
        .contains("1 scenario passed");
  }

  @Test
  void warnsOfAStartOnAGuestWithoutQuorum() throws IOException {
    String scenario =
        PAIR.formatted(
                "no-quorum-policy: freeze",
                "when: [{quorum: lost}, {fails: {resource: web, operation: monitor, code: 7}}]")
            .replace("on: a", "on: guest")
            .replace(
                "  constraints",
                "    - {primitive: vm, agent: \"ocf:heartbeat:VirtualDomain\", options: {remote-node: guest}}\n  constraints");
    assertThat(output(scenario, "test")).contains("`start web on guest` without quorum");
  }

  @ParameterizedTest
  @CsvSource({
    "'failure-timeout: 10min, x-drover-retry-after: 0', 0:10:",
    "x-drover-retry-after: 2min, 0:02:"
  })
  void whyGivesTheTimeOfTheNextAttempt(String option, String time) throws IOException {
    String step =
        "when: [{fails: {resource: web, operation: start, times: always}}, {fails: {resource: web, operation: monitor}}]";
    String scenario = PAIR.formatted("", step).replace("failure-timeout: 10min", option);
    assertThat(output(scenario, "why", "web"))
        .containsPattern("next attempt to start web is due at " + time);
  }

  @Test
  void whyNamesTheRedNodeOnWhichAServiceStays() throws IOException {
    String scenario =
        PAIR.formatted(
            "node-health-strategy: progressive, node-health-red: -10",
            "when: [{reports: {node: a, name: '#health-disk', value: red}}]");
    assertThat(output(scenario, "why", "web"))
        .contains(
            "web runs on a",
            "although a is unhealthy",
            "repair what the failing health check of a tests");
  }

  @Test
  void whyNamesTheGroupForWhichAPairWaits() throws IOException {
    String scenario =
        """
        scenario: test
        cluster:
          options: {fencing-enabled: false}
          nodes: [a, b]
          witnesses: []
          resources: [{group: stack, members: [{primitive: web, agent: "systemd:web"}]}]
        steps: [{when: []}, {when: [{loses-power: a}]}]
        """;
    assertThat(output(scenario, "why", "stack"))
        .contains("web, a member of stack, is in an unknown state: ");
  }

  @Test
  void whyNamesTheFailedMemberOfTheGroupThatAServiceNeeds() throws IOException {
    String scenario =
        """
        scenario: test
        cluster:
          options: {fencing-enabled: false}
          nodes: [a, b]
          resources:
            - {group: stack, members: [{primitive: ip, agent: "systemd:ip"}, {primitive: data, agent: "systemd:data"}]}
            - {primitive: web, agent: "systemd:web"}
          constraints: [{colocate: web, with: stack, score: INFINITY}]
        steps: [{when: [{fails: {resource: data, operation: start, times: always}}]}]
        """;
    assertThat(output(scenario, "why", "web").lines().findFirst().orElseThrow())
        .contains("data", "failed");
  }

  @Test
  void timelineNamesTheProxyWhoseFailureMovesAnAddress() throws IOException {
    String scenario =
        """
        scenario: test
        cluster:
          options: {fencing-enabled: false}
          defaults: {resource: {migration-threshold: 2}}
          nodes: [a, b]
          resources:
            - {clone: proxies, of: {primitive: proxy, agent: "systemd:proxy", operations: {monitor: 10s}}}
            - {primitive: address, agent: "systemd:address"}
          constraints: [{colocate: address, with: proxies, score: INFINITY}, {locate: address, on: a, score: 10}]
        steps: [{}, {when: [{fails: {resource: proxy, operation: monitor, on: a, times: 2}}]}]
        """;
    assertThat(output(scenario, "simulate", "--timeline"))
        .containsPattern("address.*proxy cannot run there");
  }
}
