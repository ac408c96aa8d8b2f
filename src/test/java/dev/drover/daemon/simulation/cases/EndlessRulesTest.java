package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.rules.AddedRules;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gives a running cluster rules that never stop firing. The cluster must continue to decide. */
@Tag(TestLevel.SWEEPS)
class EndlessRulesTest {
  private static final String ENDLESS_RULE = "One more failure follows each failure";
  private static final Map<String, String> RACK =
      Map.of("node", "n2", "name", "rack", "value", "1");
  private static final Map<String, String> NO_RACK = Map.of("node", "n2", "name", "rack");

  @Test
  void endlessRulesAreRejectedOrReplacedByWorkingRules() throws IOException {
    Map<String, String> rules = AddedRules.withEndlessRules();
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.succeed("attribute-set", RACK);
      CommandResponse response = cluster.send("policy-apply", rules);
      assertEquals(CommandResponse.INVALID, response.exitCode(), response::text);
      assertTrue(response.text().contains("1-assess/endless.drl:5"), response::text);
      assertTrue(response.text().contains(ENDLESS_RULE), response::text);
      assertEquals(
          Map.of(),
          cluster
              .machine("n1")
              .member()
              .orElseThrow()
              .replicatedState()
              .current()
              .snapshot()
              .rules());

      cluster.succeed("attribute-set", NO_RACK);
      // The follower applies the change with the next heartbeat.
      cluster.runFor(Duration.ofSeconds(1));
      cluster.succeed("policy-apply", rules);
      cluster.succeed("attribute-set", RACK);
      cluster.awaitStatus("The cluster's rules are not in use:");
      assertTrue(cluster.status().replaceAll("\\s+", " ").contains(ENDLESS_RULE), cluster::status);

      cluster.machine("n1").services.kill("web");
      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
    }
  }
}
