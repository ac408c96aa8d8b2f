package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests signers that detect another signer, fall behind, or lack their policy. */
@Tag(TestLevel.SWEEPS)
class SickSignerTest {
  private static final GivenFile PAIR = GivenFile.at("scenarios/validator-pair/cluster.yaml");
  private static final String WITH_HEIGHTS = "docs/policies/no-lagging-backup/cluster.yaml";
  private static final String PEER = "peerservice";
  private static final String CONFLICT = "peerservice detected another signer with its key";

  private static ScriptedCluster started(GivenFile file) {
    return start(new ScriptedCluster(Setup.of(1, file, Set.of())), file);
  }

  private static ScriptedCluster start(ScriptedCluster cluster, GivenFile file) {
    cluster.boot("pcmk1", "pcmk2");
    cluster.awaitLeader();
    cluster.succeed("config-apply", toRequest(file.text()));
    cluster.awaitRunning(PEER, "pcmk1");
    cluster.runFor(Duration.ofSeconds(20));
    return cluster;
  }

  /** The simulated fence agent does not declare the parameters of the real one. */
  private static Map<String, String> toRequest(String text) {
    return Map.of("name", "cluster.yaml", "text", text, "force", "");
  }

  private static String withCodes(String codes) {
    return PAIR.text()
        .replace(
            "x-drover-handover-margin",
            String.join(
                "\n          ",
                "failure-timeout: 30s",
                "x-drover-other-signer-exit-codes: " + codes,
                "x-drover-handover-margin"));
  }

  /** The option is added while the signer runs, which must not restart it. */
  private static ScriptedCluster startedWithCodes() {
    ScriptedCluster cluster = started(PAIR);
    cluster.succeed("config-apply", toRequest(withCodes("2")));
    cluster.runFor(Duration.ofSeconds(10));
    return cluster;
  }

  private static void assertHeldUntilCleanup(ScriptedCluster cluster) {
    cluster.runFor(Duration.ofMinutes(2));
    assertThat(cluster.countCalls("start " + PEER)).as(cluster::log).isEqualTo(1);
    cluster.awaitProblem(CONFLICT);

    cluster.succeed("cleanup", Map.of("resource", "Peer"));
    cluster.awaitRunningElsewhere(PEER, "");
    assertThat(cluster.status()).doesNotContain("another signer");
  }

  @Test
  void conflictOutlastsFailureTimeoutElectionsAndReboots() {
    try (ScriptedCluster cluster = startedWithCodes()) {
      cluster.machine("pcmk1").services.detectOtherSigner(PEER);
      cluster.awaitProblem(CONFLICT);
      assertThat(cluster.events()).contains("monitor failed (exit 180)");
      for (String node : List.of("pcmk1", "pcmk2")) {
        cluster.machine(node).reset();
        cluster.runFor(Duration.ofMinutes(2));
      }
      cluster.shutDown("pcmk1", "pcmk2");
      cluster.boot("pcmk1", "pcmk2");
      cluster.runFor(Duration.ofSeconds(30));
      cluster.succeed("cleanup", Map.of("resource", "Ctz"));

      assertHeldUntilCleanup(cluster);
    }
  }

  @Test
  void conflictIsFoundAfterTheDaemonWasDown() {
    try (ScriptedCluster cluster = startedWithCodes()) {
      cluster.machine("pcmk1").killDaemon();
      cluster.machine("pcmk1").services.detectOtherSigner(PEER);

      assertHeldUntilCleanup(cluster);
    }
  }

  @Test
  void conflictThatOnlyTheStopFindsEndsAMove() {
    try (ScriptedCluster cluster = startedWithCodes()) {
      cluster.machine("pcmk1").services.callTimes.put("stop " + PEER, Duration.ofSeconds(5));
      cluster.succeed("amend", Operator.nodeAttribute("pcmk1", "standby", "true"));
      cluster.awaitCall("stop " + PEER);
      cluster.machine("pcmk1").services.detectOtherSigner(PEER);

      assertHeldUntilCleanup(cluster);
    }
  }

  @Test
  void survivorOfAPairRemembersAConflictWhileFencingFails() {
    try (ScriptedCluster cluster = startedWithCodes()) {
      Runnable repair = cluster.begin(Step.Kind.DEVICE_FAILS, "pcmk1");
      cluster.cutPower("pcmk2");
      cluster.runFor(Duration.ofSeconds(30));
      cluster.machine("pcmk1").services.detectOtherSigner(PEER);
      cluster.runFor(Duration.ofMinutes(2));
      repair.run();

      assertHeldUntilCleanup(cluster);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "256", "two"})
  void invalidExitCodeIsRejected(String codes) {
    try (ScriptedCluster cluster = started(PAIR)) {
      assertThat(cluster.send("config-apply", toRequest(withCodes(codes))).text())
          .contains("expected codes from 1 to 255");
    }
  }

  /** Lets the signer's machine lose five blocks every 12 s, so that its height never stalls. */
  private static void fallBehind(ScriptedCluster cluster, int blocks) {
    for (int lag = 5; lag <= blocks; lag += 5) {
      Step step = new Step(0, Step.Trigger.NOW, Step.Kind.LAG, "pcmk1", Integer.toString(lag), 0);
      cluster.simulation.faults.begin(step, cluster.machine("pcmk1"));
      cluster.runFor(Duration.ofSeconds(12));
    }
  }

  @Test
  void shippedPairGivesWayByItsBlockTime() {
    try (ScriptedCluster cluster = started(PAIR)) {
      fallBehind(cluster, 100);
      cluster.runFor(Duration.ofMinutes(3));
      cluster.awaitRunning(PEER, "pcmk2");
      cluster.assertFenced();
    }
  }

  @Test
  void signerThatStaysBehindIsUnhealthyAndGivesWay() {
    try (ScriptedCluster cluster = started(GivenFile.at(WITH_HEIGHTS))) {
      assertThat(cluster.status()).doesNotContain("x-max-lag");
      fallBehind(cluster, 110);

      cluster.awaitProblem("more than 100 behind that of another node");
      cluster.awaitRunning(PEER, "pcmk2");
      cluster.assertFenced();
    }
  }

  @Test
  void statusWarnsOfAnOptionWithoutItsPolicy() {
    GivenFile file = GivenFile.at(WITH_HEIGHTS);
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, file, Set.of()))) {
      cluster.simulation.scheduler = SimulatedCluster.SCHEDULER;
      start(cluster, file).awaitProblem("`x-max-lag` has no effect, because no rule reads it");
    }
  }
}
