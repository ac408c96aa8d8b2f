package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares what nodes tell a load balancer with the true state of their services. */
@Tag(TestLevel.SWEEPS)
class ServingRolesTest {
  private static List<String> primaries(ScriptedCluster cluster) {
    return Stream.of("n1", "n2", "n3")
        .filter(node ->
            cluster.machine(node).member().stream()
                .anyMatch(member -> member.health().roles().get("db") == Role.PROMOTED))
        .toList();
  }

  /** Lets a minute pass, and returns the only primary. None may be named while it changes roles. */
  private static String watch(ScriptedCluster cluster) {
    for (int i = 0; i < 1200; i++) {
      cluster.runFor(Duration.ofMillis(50));
      assertThat(primaries(cluster))
          .allMatch(node ->
              cluster.machine(node).services.state("db") == SimulatedServices.State.PROMOTED);
    }
    assertThat(primaries(cluster)).as(cluster::log).hasSize(1);
    return primaries(cluster).get(0);
  }

  @Test
  void roleFollowsCleanupRestartSwitchoverAndPartition() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.PROMOTABLE)) {
      String first = watch(cluster);
      cluster.succeed("cleanup", Map.of("resource", "db"));
      for (int i = 0; i < 500; i++) {
        cluster.runFor(Duration.ofMillis(10));
        assertThat(primaries(cluster)).containsExactly(first);
      }
      cluster.restart(first);
      assertThat(watch(cluster)).isEqualTo(first);

      cluster.succeed("amend", Operator.nodeAttribute(first, "standby", "true"));
      String second = watch(cluster);
      assertThat(second).isNotEqualTo(first);
      cluster.begin(Step.Kind.ISOLATE, second);
      assertThat(watch(cluster)).isNotIn(first, second);
    }
  }
}
