package dev.drover.daemon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.InitialStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a timed wait of new rules excuses only the services that run after it. */
@Tag(TestLevel.SWEEPS)
class WaitComparisonTest {
  private static final String CLUSTER =
      """
      nodes: [a, b, c]
      resources:
        - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a,b,c"}}
        - group: site
          members:
            - {primitive: web, agent: "ocf:test:service", options: {x-pause: %1$s}}
            - {primitive: proxy, agent: "ocf:test:service"}
        - {primitive: %2$s, agent: "ocf:test:service"}
      constraints:
        - {locate: site, on: a, score: 10}
        - {locate: %2$s, on: a, score: 10}
      """;
  private static final Scheduler POLICY =
      SchedulerLoader.create(Path.of("src/test/resources/policies/pause-and-ban"));

  @ParameterizedTest
  @CsvSource({"1min, spared, false", "1h, spared, false", "1min, banned, true", "1h, banned, true"})
  void onlyTheLossOfAnotherServiceIsHarmful(String pause, String other, boolean isHarmful)
      throws Exception {
    TransitionPlanner present = SimulatedCluster.SCHEDULER::decideWithAgentCalls;
    ClusterState empty =
        InitialStatus.allOnline(
            ClusterFileReader.read(CLUSTER.formatted(pause, other), "cluster.yaml"));
    Forecast running = new Forecaster(present, empty, Instant.EPOCH, 3).withoutObstacles();
    RulesChanges changes =
        RulesComparison.compare(
            present,
            POLICY::decideWithAgentCalls,
            running.finalState(),
            new NodeLossRehearsal(List.of("a"), List.of()),
            running.endTime());
    assertThat(changes.text()).contains("if a fails: web waits until");
    assertThat(changes.isHarmful()).as(changes.text()).isEqualTo(isHarmful);
  }
}
