package dev.drover.analysis.readiness;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.reader.ScenarioReader;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ForecastLimitTest {
  private static final String POOL =
      """
      nodes: [a]
      options: {fencing-enabled: false}
      resources:
        - clone: pool
          options: {clone-max: 50, clone-node-max: 50, globally-unique: true}
          of: {primitive: slot, agent: "ocf:heartbeat:Dummy"}
      """;

  /** The change needs a few decisions, and more than a hundred actions. */
  @Test
  void forecastEndsWithinALongTransition() throws InputException {
    ClusterState state = ClusterFileReader.read(POOL, "cluster.yaml");
    TransitionPlanner planner = DefaultScheduler.create()::decideWithAgentCalls;
    MemberVotes votes =
        new MemberVotes(List.of("a"), new TreeMap<>(), true, Set.of(), MemberVotes.Marks.UNUSED);
    AtomicInteger checks = new AtomicInteger();
    Forecaster forecaster =
        new LiveCluster(state, planner, planner, votes, List.of(), () -> {})
            .withCheck(LiveCluster.endingIf(() -> checks.incrementAndGet() > 40))
            .createForecaster(ScenarioReader.DEFAULT_START_TIME);

    assertThatThrownBy(() -> forecaster.afterChange(state))
        .isInstanceOf(CancellationException.class);
  }
}
