package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.QuickStart;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedRequests;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the checks of the PostgreSQL starter, beside another service and a node without a database.
 */
@Tag(TestLevel.SWEEPS)
class DatabaseChecksTest {
  private static final String STARTER =
      "postgresql --cluster shop --major-version 15 --address 192.0.2.10/24 --replication asynchronous --node a,b,c"
          + " --fence a=fence_ipmilan,ip=192.0.2.201 --fence b=fence_ipmilan,ip=192.0.2.202 --fence c=fence_ipmilan,ip=192.0.2.203";
  private static final List<String> CHECKS =
      List.of("db-streaming", "db-lag", "db-waiting-commits");

  private static ScriptedCluster start() throws Exception {
    String text =
        QuickStart.writeStarter(STARTER)
                .replace(
                    "\nresources:\n",
                    "\nresources:\n  - {primitive: web, agent: \"systemd:web\"}\n")
            + """
              - {locate: db-clone, on: c, score: -INFINITY}
              - {locate: web, on: a, score: 100}
            """;
    GivenFile file = GivenFile.at("scenarios/postgresql-pair/cluster.yaml").withText(text);
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, file, Set.of()));
    cluster.boot("a", "b", "c");
    // No server answers there, whichever resource asks.
    requests(cluster, "c").isRefusing = true;
    requests(cluster, "c").failingNodeChecks.addAll(CHECKS);
    cluster.awaitLeader();
    // The simulated fence agent lacks the parameters of a real one.
    cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", text, "force", "yes"));
    cluster.await("a primary runs", () -> isPromoted(cluster, "a") || isPromoted(cluster, "b"));
    return cluster;
  }

  private static SimulatedRequests requests(ScriptedCluster cluster, String node) {
    return cluster.machine(node).services.requests;
  }

  private static boolean isPromoted(ScriptedCluster cluster, String node) {
    return cluster.machine(node).services.state("db") == State.PROMOTED;
  }

  private static String problems(ScriptedCluster cluster) {
    return cluster.send("status", Map.of("check", "")).text().replaceAll("\\s+", " ");
  }

  private static long countChanges(ScriptedCluster cluster) {
    return cluster.countLogLines("stop succeeded") + cluster.countLogLines("demote succeeded");
  }

  @Test
  void checksFollowTheDatabaseAndOnlyReport() throws Exception {
    try (ScriptedCluster cluster = start()) {
      cluster.runFor(Duration.ofSeconds(80));
      assertThat(problems(cluster)).doesNotContain("health", "The check");
      assertThat(cluster.status())
          .contains("db on a: `db-lag` passing, value 0")
          .doesNotContain("on c: `db-");
      long changes = countChanges(cluster);

      requests(cluster, "a").isRefusing = true;
      requests(cluster, "b").refusedChecks.add("db db-streaming");
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(problems(cluster))
          .contains(
              "The check `db-waiting-commits` of db has failed on a",
              "The check `db-streaming` of db has failed on b")
          .doesNotContain("`db-lag` of db has failed on b", "health", "web");
      assertThat(countChanges(cluster)).as(cluster::log).isEqualTo(changes);
      assertThat(cluster.isRunning("web", "a")).isTrue();

      requests(cluster, "a").isRefusing = false;
      cluster.succeed("amend", Operator.nodeAttribute("b", "standby", "true"));
      cluster.runFor(Duration.ofSeconds(15));
      assertThat(problems(cluster)).doesNotContain("The check");
    }
  }

  @Test
  void lagHoldsARestartedStandbyBackUntilItsCheckHasANewValue() throws Exception {
    try (ScriptedCluster cluster = start()) {
      String primary = isPromoted(cluster, "a") ? "a" : "b";
      String standby = primary.equals("a") ? "b" : "a";
      requests(cluster, standby).ownHeights.put("db db-lag", () -> 1_000_000_000);
      cluster.runFor(Duration.ofSeconds(20));

      requests(cluster, standby).isRefusing = true;
      cluster.succeed("amend", Operator.nodeAttribute(standby, "standby", "true"));
      cluster.await("the standby stops", () -> !cluster.isRunning("db", standby));
      cluster.succeed("amend", Operator.nodeAttribute(standby, "standby", "false"));
      cluster.awaitRunning("db", standby);
      cluster.runFor(Duration.ofSeconds(10));
      cluster.cutPower(primary);
      cluster.runFor(Duration.ofSeconds(60));
      assertThat(isPromoted(cluster, standby)).as(cluster::log).isFalse();

      requests(cluster, standby).ownHeights.clear();
      requests(cluster, standby).isRefusing = false;
      cluster.await("the standby is promoted", () -> isPromoted(cluster, standby));
    }
  }
}
