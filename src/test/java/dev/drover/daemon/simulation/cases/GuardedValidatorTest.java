package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.GuardedResources;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the validator pair while a failed policy guards its signer. */
@Tag(TestLevel.SWEEPS)
class GuardedValidatorTest {
  private static final GuardedResources SIGNER = new GuardedResources(List.of("web"), List.of());

  private boolean hasPolicyFailed;

  private ScriptedCluster startAndFail() {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0, Setup.Feature.VALIDATOR));
    cluster.simulation.ruleLoader =
        folder ->
            (state, now) ->
                SimulatedCluster.SCHEDULER.decideWithAgentCalls(
                    hasPolicyFailed
                        ? state.withMemory(state.status().memory().withGuarded(SIGNER))
                        : state,
                    now);
    cluster.start(cluster.configuration().replaceFirst("(locate: peer, on:) \\w+", "$1 n1"));
    hasPolicyFailed = true;
    cluster.runFor(Duration.ofSeconds(70));
    assertThat(cluster.countCalls("stop")).as(cluster::log).isZero();
    return cluster;
  }

  @Test
  void citizenMakesNoRoomForIt() {
    try (ScriptedCluster cluster = startAndFail()) {
      cluster.cutPower("n1");
      cluster.awaitLog("n2 continues alone");
      cluster.runFor(Duration.ofSeconds(20));

      assertThat(cluster.isRunning("spare", "n2")).as(cluster::log).isTrue();
      assertThat(cluster.countCalls("start vip1 n2")).isZero();
    }
  }

  @Test
  void doesNotRestartWithItsAddress() {
    try (ScriptedCluster cluster = startAndFail()) {
      cluster.machine("n1").services.kill("vip1");
      cluster.runFor(Duration.ofSeconds(70));

      assertThat(cluster.countCalls("stop web")).as(cluster::log).isOne();
      assertThat(cluster.countCalls("start web")).as(cluster::log).isOne();
    }
  }
}
