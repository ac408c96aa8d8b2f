package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ReportedVersions;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a pair without any setting that decides a split. */
@Tag(TestLevel.SWEEPS)
class FencingSlotsTest {
  static final String FILE =
      """
      nodes: [n1, n2]
      options: {fencing-action: reboot}
      resources:
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: "n1 n2"}}
        - {primitive: web, agent: "ocf:simulated:service", operations: {monitor: 10s}}
      constraints:
        - {locate: web, on: n1, score: 50}
      """;

  private static final String LEVELS =
      """
        - {primitive: bmc, agent: "stonith:fence_simulated", parameters: {ip: 192.0.2.9, pcmk_host_list: "n1 n2"}}
      fencing:
        - {node: n1, level: 1, devices: bmc}
        - {node: n1, level: 2, devices: power}
      constraints:\
      """;

  private static ScriptedCluster pair(
      UnaryOperator<String> edit, Consumer<ScriptedCluster> prepare, Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0, features));
    prepare.accept(cluster);
    cluster.start(edit.apply(FILE));
    cluster.awaitStatus("survives a split");
    cluster.runFor(Duration.ofMinutes(1));
    return cluster;
  }

  private static ScriptedCluster pairWithServiceOn(String node) {
    return pair(
        file -> file.replace("on: n1", "on: " + node),
        cluster -> {},
        Feature.NETWORK_CHECK,
        Feature.RETRYING_DEVICE);
  }

  /** Returns the time from a fault until the device is asked to turn a machine off. */
  private static Duration timeToCall(ScriptedCluster cluster, Kind fault, String node) {
    cluster.simulation.powerSwitch.askedNodes.clear();
    Duration start = cluster.now();
    cluster.begin(fault, node);
    cluster.await("a call", () -> cluster.simulation.powerSwitch.askedNodes.contains(node));
    return cluster.now().minus(start);
  }

  private static void measure(ScriptedCluster cluster, String node) {
    cluster.succeed("fence-node", Map.of("node", node));
    cluster.runFor(Duration.ofMinutes(1));
    cluster.awaitAllOnline();
    assertThat(cluster.events()).doesNotContain("it does not answer", "it did not answer");
  }

  @ParameterizedTest
  @CsvSource({"n1, n2", "n2, n1"})
  void memberWithTheServiceSurvivesASplit(String active, String idle) {
    try (ScriptedCluster cluster = pairWithServiceOn(active)) {
      assertThat(cluster.status()).contains(active + " survives a split", idle + " waits 10s");

      cluster.begin(Kind.SEPARATE, idle, active);
      cluster.runFor(Duration.ofMinutes(1));

      assertThat(cluster.simulation.powerSwitch.fencedNodes).containsExactly(idle);
      assertThat(cluster.countCalls("stop web")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"n1, n2", "n2, n1"})
  void pulledCableCostsOneSlot(String active, String idle) {
    try (ScriptedCluster cluster = pairWithServiceOn(active)) {
      assertThat(timeToCall(cluster, Kind.ISOLATE, active))
          .isBetween(Duration.ofMillis(10_700), Duration.ofMillis(11_500));
      cluster.awaitRunning("web", idle);
    }
  }

  @Test
  void powerLossEndsTheWait() {
    try (ScriptedCluster cluster = pairWithServiceOn("n1")) {
      assertThat(timeToCall(cluster, Kind.POWER_LOSS, "n1")).isLessThan(Duration.ofSeconds(3));
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void favourFollowsTheService() {
    try (ScriptedCluster cluster = pairWithServiceOn("n1")) {
      cluster.apply(FILE.replace("on: n1, score: 50", "on: n2, score: INFINITY"));
      cluster.awaitRunning("web", "n2");
      cluster.runFor(Duration.ofSeconds(3));

      cluster.begin(Kind.SEPARATE, "n1", "n2");
      cluster.runFor(Duration.ofMinutes(1));

      assertThat(cluster.simulation.powerSwitch.fencedNodes).containsExactly("n1");
    }
  }

  @Test
  void measuredDevicesShortenTheWaitUntilTheyAreReplaced() {
    try (ScriptedCluster cluster = pair(file -> file, each -> {}, Feature.NETWORK_CHECK)) {
      assertThat(cluster.status())
          .contains("On n1, run:", "drover node standby n2 --wait && drover stonith fence n2");
      measure(cluster, "n2");
      assertThat(cluster.status()).contains("stonith fence n1").doesNotContain("stonith fence n2");
      measure(cluster, "n1");
      assertThat(cluster.status())
          .as(cluster::log)
          .contains("survives a split")
          .doesNotContain("stonith fence");

      cluster.apply(FILE.replace("{pcmk_host_list", "{ip: 192.0.2.9, pcmk_host_list"));

      cluster.awaitStatus("waits 10s");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fencing-action: reboot | priority-fencing-delay: 15s",
        "{pcmk_host_list | {pcmk_delay_base: 15s, pcmk_host_list"
      })
  void statedDelayIsTheLeastWait(String text, String replacement) {
    try (ScriptedCluster cluster =
        pair(
            file -> file.replace(text, replacement),
            each -> {},
            Feature.NETWORK_CHECK,
            Feature.RETRYING_DEVICE)) {
      assertThat(cluster.status()).contains("waits 15s", "states a fencing delay of 15s");
      assertThat(timeToCall(cluster, Kind.ISOLATE, "n1"))
          .isBetween(Duration.ofMillis(15_700), Duration.ofMillis(16_500));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"slow", "without status", "two levels", "without reach", "unsteady"})
  void pairFailsOverWithADeviceThatIs(String kind) {
    UnaryOperator<String> edit =
        file ->
            switch (kind) {
              case "slow" ->
                  file.replace("{pcmk_host_list", "{pcmk_reboot_timeout: 90s, pcmk_host_list");
              case "two levels" -> file.replace("constraints:", LEVELS);
              default -> file;
            };
    Feature network = kind.equals("without reach") ? Feature.SNAPSHOTS : Feature.NETWORK_CHECK;
    try (ScriptedCluster cluster =
        pair(
            edit,
            each -> each.simulation.powerSwitch.lacksStatus = kind.equals("without status"),
            network)) {
      cluster.simulation.powerSwitch.deadAddresses.add("192.0.2.9");
      cluster.simulation.powerSwitch.actionDelay = Duration.ofSeconds(kind.equals("slow") ? 60 : 0);

      cluster.begin(Kind.ISOLATE, "n1");
      for (int i = 0; i < 12 && kind.equals("unsteady") && !cluster.isRunning("web", "n2"); i++) {
        Runnable repair = cluster.breakFencing();
        cluster.runFor(Duration.ofSeconds(2));
        repair.run();
        cluster.runFor(Duration.ofSeconds(7));
      }
      cluster.runFor(Duration.ofSeconds(kind.equals("slow") ? 155 : 20));

      assertThat(cluster.isRunning("web", "n2")).as(cluster::log).isTrue();
    }
  }

  @Test
  void partnerThatReturnsEndsTheWaitOfTheSecondLevel() {
    try (ScriptedCluster cluster = pair(file -> file.replace("constraints:", LEVELS), each -> {})) {
      cluster.simulation.powerSwitch.actionDelay = Duration.ofSeconds(30);
      Runnable reconnect = cluster.begin(Kind.ISOLATE, "n1");
      cluster.runFor(Duration.ofSeconds(20));

      reconnect.run();
      cluster.runFor(Duration.ofSeconds(8));

      cluster.assertLogged("n2: fencing n1 failed: `bmc`");
    }
  }

  @Test
  void maintenanceLeavesTheSlotsForTheWayBack() {
    try (ScriptedCluster cluster = pairWithServiceOn("n1")) {
      cluster.apply(FILE.replace("fencing-action: reboot", "maintenance-mode: true"));
      cluster.runFor(Duration.ofSeconds(2));

      assertThat(cluster.status()).doesNotContain("survives a split");
    }
  }

  @Test
  void partnerOfTheLastReleaseGetsItsTurns() {
    String starter = "priority-fencing-delay: 15s, priority-fencing-power-check: true";
    try (ScriptedCluster cluster =
        pair(
            file ->
                file.replace("fencing-action: reboot", starter)
                    .replace("on: n1", "on: n2")
                    .replace("operations:", "options: {priority: 10}, operations:"),
            each -> {},
            Feature.NETWORK_CHECK,
            Feature.RETRYING_DEVICE)) {
      ReportedVersions.reportLastRelease(cluster.machine("n1"), cluster.machine("n2"));
      ReportedVersions.reportLastRelease(cluster.machine("n2"), cluster.machine("n1"));
      cluster.runFor(Duration.ofSeconds(3));

      assertThat(timeToCall(cluster, Kind.ISOLATE, "n2")).isGreaterThan(Duration.ofSeconds(25));
    }
  }
}
