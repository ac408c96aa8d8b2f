package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.OperatorRequest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests daemons whose stored configuration lets only a ping fence {@code n1}. */
@Tag(TestLevel.SWEEPS)
class HeuristicFencingTest {
  private static final String CONFIGURATION =
      """
      cluster: ring
      nodes: [%s]
      resources:
        - {primitive: web, agent: "ocf:simulated:service", operations: {monitor: 10s}}
        - {primitive: ping, agent: "stonith:fence_heuristics_ping", parameters: {pcmk_host_list: n1}}
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: "%s"}}
      constraints:
        - {locate: web, on: n1, score: 50}
      %s
      """;

  @Test
  void operatorIsToldThatNothingWasFenced() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.start(CONFIGURATION.formatted("n1, n2, n3", "n2 n3", ""));
      var request = new OperatorRequest.FenceNode("n1", true).encode();

      var response = cluster.send(request.verb(), request.arguments().values());

      assertThat(response.text()).contains("no usable device or watchdog can fence it");
      assertThat(cluster.simulation.powerSwitch.askedNodes).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | n1 n2 | fencing: [{node: n1, level: 1, devices: [ping]}]
          3 | n2 n3 | ''
          """)
  void nothingTakesOver(int members, String hosts, String levels) {
    Setup setup = Setup.of(members, 0);
    try (ScriptedCluster cluster = new ScriptedCluster(setup)) {
      cluster.simulation.monitorsReadiness = true;
      cluster.start(CONFIGURATION.formatted(String.join(", ", setup.nodeNames()), hosts, levels));
      cluster.runFor(Duration.ofSeconds(25));
      assertThat(cluster.status())
          .containsIgnoringWhitespaces("no fencing device can fence this node")
          .doesNotContain("Every service can fail over");
      assertThat(cluster.send("readiness", Map.of()).succeeded()).isFalse();

      cluster.cutPower("n1");

      cluster.awaitLog("it only observes");
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(cluster.simulation.powerSwitch.askedNodes).isEmpty();
      assertThat(setup.nodeNames()).noneMatch(node -> cluster.isRunning("web", node));
    }
  }
}
