package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.controller.state.ConfigurationOverride.Kind;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.rules.source.StoredRules;
import dev.drover.rules.upgrade.FirstReleaseCopy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Gives a running cluster a policy. */
class PolicyDeploymentTest {
  private static final Map<String, String> MAINTENANCE =
      new OverrideConfiguration(
              new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "n1", "maintenance", "true"))
          .encode()
          .arguments()
          .values();

  @Test
  void convertedCopyDoesNotStartServiceThatWasLeftRunning() {
    Map<String, String> policy =
        new FirstReleaseCopy()
            .edit("3-score/stickiness.drl", "Stickiness($id, 1)", "Stickiness($id, 7)")
            .convert()
            .files();
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.succeed("policy-apply", StoredRules.ofFiles(policy).entries());
      cluster.succeed("amend", MAINTENANCE);
      cluster.awaitIdle();
      cluster.assertLogged(
          "applied the configuration `cluster.yaml`",
          "applied custom rules",
          "`maintenance` of n1 is `true`");
      cluster.machine("n1").shutDown();
      cluster.await("the daemon has exited", () -> cluster.machine("n1").process() == null);
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(cluster.isRunning("web", "n1")).isTrue();
      assertThat(cluster.countCalls("start web")).isEqualTo(1);
      assertThat(cluster.status()).doesNotContain("rules");
    }
  }

  @Test
  void policyIsRejectedUntilAllMembersUnderstandIt() {
    Map<String, String> request =
        new HashMap<>(StoredRules.ofFiles(Map.of("policy.yaml", "")).entries());
    request.put("skip-missing", "");
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.shutDown("n3");
      // The new daemons have never heard the release of n3.
      cluster.restart("n1");
      cluster.restart("n2");
      cluster.awaitLeader();
      cluster.runFor(Duration.ofSeconds(5));
      CommandResponse response = cluster.send("policy-apply", request);
      assertThat(response.exitCode()).isNotEqualTo(CommandResponse.OK);
      assertThat(response.text()).startsWith("`n3` runs an older release");
      assertThat(cluster.send("policy-support", Map.of()).text()).isEqualTo(response.text());

      cluster.boot("n3");
      cluster.await(
          "n3 has reported",
          () -> cluster.send("policy-support", Map.of()).exitCode() == CommandResponse.OK);
      cluster.succeed("policy-apply", request);
    }
  }
}
