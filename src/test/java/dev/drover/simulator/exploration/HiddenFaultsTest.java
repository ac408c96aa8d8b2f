package dev.drover.simulator.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.simulator.Violation;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.report.ExplorationReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the faults and warnings without which an exploration would look better than its cluster is.
 */
class HiddenFaultsTest {
  private static final TransitionPlanner PLANNER =
      SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls;

  private static final String PAIR =
      """
      nodes: [a, b]
      witnesses: []
      resources:
        - {primitive: web, agent: "systemd:web", options: {migration-threshold: 1}}
        - {primitive: power, agent: "stonith:fence_ipmilan"}
      constraints:
        - {locate: web, on: a, score: 50}
      """;

  private static final String PING_BAN =
      "  - {locate: web, where: {any: [{attribute: pingd, defined: false}, {attribute: pingd, less-than: 200}]}, score: -INFINITY}";

  private static final String SIGNERS =
      """
      nodes: [a, b]
      witnesses: []
      resources:
        - clone: signers
          options: {promotable: true}
          of: {primitive: signer, agent: "systemd:signer", roles: {promote: up, demote: down, query: role}%s}
        - {primitive: power, agent: "stonith:fence_ipmilan"}
      """;

  private static StartingPoint startOf(String cluster) throws InputException {
    return StartingPoint.of(
        "test",
        ClusterFileReader.read(cluster, "test"),
        ScenarioReader.DEFAULT_START_TIME,
        PLANNER);
  }

  private static Exploration explore(String cluster, Fault.Kind kind) throws InputException {
    return Explorer.explore(
        PLANNER,
        startOf(cluster),
        new Explorer.Limits(1, 3, Duration.ofHours(1), 1),
        (faults, done, total, findings) -> {},
        fault -> fault.kind() == kind);
  }

  private static List<String> rows(String cluster, Fault.Kind kind) throws InputException {
    return explore(cluster, kind).table().rows().stream()
        .map(row -> row.title() + ": " + row.effects().get(0).description())
        .toList();
  }

  @Test
  void saysFirstThatAServiceNeverRan() throws InputException {
    Exploration result = explore(PAIR + PING_BAN, Fault.Kind.NETWORK_LOSS);
    assertThat(result.result()).isEqualTo(Exploration.Result.INCOMPLETE);
    assertThat(ExplorationReport.of(result))
        .startsWith("WARNING: Even without a fault, web does not run");
  }

  @Test
  void assumesThatPingSucceedsAndTriesItsLoss() throws InputException {
    String ping =
        "  - {clone: pings, of: {primitive: ping, agent: 'ocf:pacemaker:ping', parameters: {host_list: 192.0.2.1 192.0.2.2, multiplier: 100}}}\n";
    assertThat(
            rows(
                PAIR.replace("constraints:", ping + "constraints:") + PING_BAN,
                Fault.Kind.ATTRIBUTE_CHANGE))
        .containsExactly(
            "pingd drops to 0 on a: moves to b, 2 s",
            "pingd drops to 0 on b: unaffected",
            "pingd drops to 0 everywhere: stays down");
  }

  @Test
  void downtimeIncludesTheNodeTimeout() throws InputException {
    assertThat(rows(PAIR + "options: {node-timeout: 1min}", Fault.Kind.POWER_LOSS))
        .contains("a loses power: moves to b, 63 s");
  }

  @Test
  void virtualMachineIsAwaitedUnlessItIsOff() throws InputException {
    String virtual = PAIR.replace("fence_ipmilan", "fence_virsh");
    assertThat(rows(virtual + "options: {node-timeout: 1min}", Fault.Kind.POWER_LOSS))
        .contains("a loses power: moves to b, 3 s");
    String delayed =
        virtual.replace("migration-threshold: 1", "priority: 10")
            + "options: {priority-fencing-delay: 15s}";
    assertThat(rows(delayed, Fault.Kind.NETWORK_LOSS))
        .contains("a loses its network: moves to b, 28 s");
  }

  @Test
  void physicalMemberOfAPairHasTheTimeoutOfItsVirtualPartner() throws InputException {
    String mixed =
        PAIR.replace(
            "constraints:",
            "  - {primitive: host, agent: \"stonith:fence_virsh\", parameters: {pcmk_host_list: b}}\nconstraints:");
    assertThat(rows(mixed, Fault.Kind.POWER_LOSS)).contains("a loses power: moves to b, 13 s");
  }

  @Test
  void serviceIsDownWhileItsMemberHasNoNetwork() throws InputException {
    String cluster =
        PAIR.replace("migration-threshold: 1", "priority: 10")
            + "options: {priority-fencing-delay: 15s, node-timeout: 1min}";
    assertThat(rows(cluster, Fault.Kind.NETWORK_LOSS))
        .containsExactly(
            "a loses its network: moves to b, 78 s", "b loses its network: unaffected");
  }

  @Test
  void memberWithoutANetworkNeverWins() throws InputException {
    assertThat(explore(PAIR, Fault.Kind.NETWORK_LOSS).table().rows())
        .extracting(FaultTable.Row::fenced)
        .containsExactly(List.of("a"), List.of("b"));
  }

  @Test
  void serviceOnARedNodeIsImpaired() throws InputException {
    String health =
        "options: {node-health-strategy: progressive, node-health-red: -10}\nchecks: {disk: {command: check-disk}}";
    assertThat(explore(PAIR + health, Fault.Kind.CHECK_FAILURE).table().reasons())
        .contains("web stays on a, whose health is red");
  }

  @Test
  void markWorksOnlyInAPair() throws InputException {
    String marked = PAIR.replace("migration-threshold: 1", "x-drover-safe-to-run-twice: true");
    assertThat(explore(marked, Fault.Kind.RETURN).warnings()).isEmpty();
    assertThat(explore(marked.replace("[a, b]", "[a, b, c]"), Fault.Kind.RETURN).warnings())
        .singleElement()
        .asString()
        .contains("only in a pair");
  }

  @Test
  void roleReturnsFromASpareThatCannotBePromoted() throws InputException {
    assertThat(rows(SIGNERS.formatted(""), Fault.Kind.FAILING_SWITCHOVER))
        .singleElement()
        .asString()
        .startsWith("move to b, promote of signer always fails: restarts");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          attribute: height                 | impaired
          attribute: height, max-behind: 50 | moves to b
          block-time: icon, max-behind: 1min | moves to b
          """)
  void slowSignerGivesWayOnlyWithALimit(String keys, String effect) throws InputException {
    String check =
        ", checks: {head: {http: 'http://127.0.0.1:9000/', advances-within: 30s, interval: 5s, %s}}"
            .formatted(keys);
    assertThat(rows(SIGNERS.formatted(check), Fault.Kind.SLOW_PROGRESS))
        .singleElement()
        .asString()
        .startsWith("signer falls behind on a: " + effect);
  }

  @ParameterizedTest
  @EnumSource(names = {"NETWORK_LOSS", "FAILING_SWITCHOVER"})
  void savedScenarioHasTheSameEvents(Fault.Kind kind, @TempDir Path folder)
      throws IOException, InputException {
    String cluster = SIGNERS.formatted("");
    Files.writeString(folder.resolve("cluster.yaml"), cluster);
    FaultSequence faults = explore(cluster, kind).table().rows().get(0).sequences().get(0);
    var violation = new Violation(Violation.Kind.NEVER_SETTLES, "", List.of(), "it repeats");
    String text =
        ScenarioWriter.forCluster(startOf(cluster).scenario(), false)
            .withClusterFile("cluster.yaml")
            .write("saved", new Finding(List.of(), faults, List.of(violation), null));
    assertThat(ScenarioReader.read(text, "saved", folder).steps().get(0).events())
        .isEqualTo(faults.faults().get(0).events());
  }
}
