package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.RecordingCheck;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that previews, events and the status give the true reasons. */
@Tag(TestLevel.SWEEPS)
class OperatorTextsTest {
  @ParameterizedTest
  @ValueSource(strings = {"primitive: app,", "group: stack,"})
  void disabledResourceStopsBecauseItIsDisabled(String resource) {
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(1, 0, Setup.Feature.GROUP, Setup.Feature.RECORDINGS))) {
      cluster.start(cluster.configuration());
      cluster.awaitIdle();
      String disabled =
          cluster.configuration().replace(resource, resource + " options: {target-role: Stopped},");
      assertThat(cluster.succeed("config-plan", Map.of("name", "cluster.yaml", "text", disabled)))
          .contains("due to being disabled")
          .doesNotContain("node availability");

      cluster.apply(disabled);
      cluster.awaitIdle();

      assertThat(cluster.events())
          .contains("changed the configuration", "stop requested (being disabled)")
          .doesNotContain("cluster.yaml", "node availability");
      assertThat(new RecordingCheck(cluster.simulation).checkAll())
          .flatMap(recording -> recording.summary().changes())
          .anyMatch(change -> "being disabled".equals(change.reason()));
    }
  }

  @Test
  void statusExplainsALostNodeInPlainWordsAlsoInJson() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.cutPower("n1");
      cluster.cutPower("n2");
      cluster.awaitProblem("n1 is not fenced yet, although it does not answer");

      assertThat(cluster.status()).doesNotContain("peer is");
      assertThat(cluster.succeed("status", Map.of("as", "json")))
          .contains("n1 is not fenced yet, although it does not answer");
    }
  }

  @Test
  void statusOfStartingSingleMemberAwaitsElection() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 0))) {
      cluster.boot("n1");
      cluster.awaitStatus("WITHOUT quorum until a leader is elected (1 of 1 vote)");
    }
  }

  @Test
  void statusSaysWhyMajorityHasNoQuorumYet() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.boot("n1", "n2");
      cluster.awaitStatus("WITHOUT quorum until a leader is elected (2 of 3 votes)");
    }
  }
}
