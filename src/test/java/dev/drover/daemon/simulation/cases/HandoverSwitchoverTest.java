package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.OperatorRequest.StopNodes;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests readiness and switchovers of signers with a handover. The cluster checks their votes. */
@Tag(TestLevel.SWEEPS)
class HandoverSwitchoverTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String READY = "Every service can fail over";

  private static ScriptedCluster start(String form, boolean monitorsReadiness) throws IOException {
    String path = "src/test/simulation/validators/" + form + ".yaml";
    Setup setup = Setup.of(1, GivenFile.at(path), Set.of());
    ScriptedCluster cluster = new ScriptedCluster(setup);
    cluster.simulation.monitorsReadiness = monitorsReadiness;
    cluster.boot(setup.machineNames().toArray(String[]::new));
    cluster.awaitLeader();
    // The simulated fence agent lacks the parameters of a real one.
    cluster.succeed(
        "config-apply",
        Map.of("name", "cluster.yaml", "text", Files.readString(Path.of(path)), "force", "yes"));
    cluster.await("a node signs", () -> !signingNodes(cluster).isEmpty());
    cluster.runFor(Duration.ofSeconds(20));
    return cluster;
  }

  private static List<String> signingNodes(ScriptedCluster cluster) {
    return cluster.simulation.setup.nodeNames().stream()
        .filter(node -> cluster.machine(node).signer.canSign())
        .toList();
  }

  private static String backupOf(ScriptedCluster cluster) {
    return cluster.simulation.setup.nodeNames().stream()
        .filter(node -> !signingNodes(cluster).contains(node))
        .findFirst()
        .orElseThrow();
  }

  private static CommandResponse send(ScriptedCluster cluster, OperatorRequest request) {
    OperatorRequest.Encoded encoded = request.encode();
    return cluster.send(encoded.verb(), encoded.arguments().values());
  }

  private static SwitchoverId begin(ScriptedCluster cluster, String signer) {
    CommandResponse response =
        send(cluster, new BeginSwitchover(signer, null, TIMEOUT, true, false));
    return JsonResponse.read(response, SwitchoverReport.class)
        .orElseThrow(() -> new AssertionError(response.text()))
        .id();
  }

  private static String awaitEnd(ScriptedCluster cluster, SwitchoverId id) {
    SwitchoverProgress progress;
    do {
      cluster.runFor(Duration.ofSeconds(2));
      progress =
          JsonResponse.read(send(cluster, new ShowSwitchover(id)), SwitchoverProgress.class)
              .orElseThrow();
    } while (!progress.hasEnded() && cluster.now().compareTo(TIMEOUT) < 0);
    return progress.text();
  }

  /** Returns the reason for a rejection, which must not have stopped anything. */
  private static String reject(ScriptedCluster cluster, String signer, Duration timeout) {
    long disturbances = cluster.countCalls("stop") + cluster.countCalls("demote");
    CommandResponse response =
        send(cluster, new BeginSwitchover(signer, null, timeout, false, false));
    assertThat(response.exitCode()).as(response.text()).isEqualTo(CommandResponse.REJECTED);
    cluster.runFor(Duration.ofSeconds(2));
    assertThat(cluster.countCalls("stop") + cluster.countCalls("demote")).isEqualTo(disturbances);
    return response.text();
  }

  private static void awaitStatus(ScriptedCluster cluster, String text) {
    Supplier<String> status = () -> cluster.status().replaceAll("\\s+", " ");
    for (int i = 0; i < 30 && !status.get().contains(text); i++) {
      cluster.runFor(Duration.ofSeconds(3));
    }
    assertThat(status.get()).contains(text);
  }

  @ParameterizedTest
  @CsvSource({"peer-and-citizen, peerservice", "role-commands, validator", "followers, validator"})
  void readinessAndSwitchoverFollowTheChain(String form, String signer) throws IOException {
    try (ScriptedCluster cluster = start(form, true)) {
      String backup = backupOf(cluster);
      OperatorRequest outages =
          new PredictOutages(new StopNodes(signingNodes(cluster), false, false).encode());
      awaitStatus(cluster, READY);
      assertThat(send(cluster, outages).text()).doesNotContain(signer);

      Runnable resume = cluster.begin(Kind.HALT_CHAIN, backup);
      String halted = "the chain is halted, and %s may sign on".formatted(signer);
      awaitStatus(cluster, halted);
      assertThat(send(cluster, outages).text()).contains(halted);
      assertThat(reject(cluster, signer, TIMEOUT)).contains(halted);

      resume.run();
      awaitStatus(cluster, READY);
      List<String> before = signingNodes(cluster);
      SwitchoverId id = begin(cluster, signer);
      assertThat(awaitEnd(cluster, id)).endsWith("is complete");
      assertThat(signingNodes(cluster)).containsExactly(id.node()).isNotEqualTo(before);
    }
  }

  @Test
  void switchoverThatCannotEndInTimeStopsNothing() throws IOException {
    try (ScriptedCluster cluster = start("peer-and-citizen", false)) {
      String backup = backupOf(cluster);
      assertThat(reject(cluster, "Peer", Duration.ofSeconds(5))).contains("raise `--timeout`");

      Runnable resume = cluster.begin(Kind.HALT_CHAIN, backup);
      cluster.runFor(Duration.ofSeconds(15));
      assertThat(reject(cluster, "Peer", TIMEOUT)).contains("the chain seems to be halted");
      resume.run();

      cluster.runFor(Duration.ofSeconds(15));
      Runnable catchUp = cluster.begin(Kind.LAG, backup);
      cluster.runFor(Duration.ofSeconds(15));
      assertThat(reject(cluster, "Peer", TIMEOUT)).contains("the target does not follow it");
      catchUp.run();
      cluster.runFor(Duration.ofSeconds(30));

      // The backup falls behind gradually, so that its check keeps passing.
      for (int blocks = 10; blocks <= 40; blocks += 10) {
        cluster.begin(Kind.LAG, backup, Integer.toString(blocks));
        cluster.runFor(Duration.ofSeconds(30));
      }
      assertThat(reject(cluster, "Peer", TIMEOUT)).contains(backup + " needs up to");
    }
  }

  /** Its check restarts such a follower, which then reports its old block anew. */
  @ParameterizedTest
  @CsvSource({
    "peer-and-citizen, peerservice, , 25",
    "peer-and-citizen, peerservice, stop, 0",
    "peer-and-citizen, peerservice, start, 3",
    "role-commands, validator, , 25"
  })
  void restartOfAStalledFollowerIsNoNewBlock(
      String form, String signer, @Nullable String awaitedCall, int seconds) throws IOException {
    try (ScriptedCluster cluster = start(form, false)) {
      List<String> before = signingNodes(cluster);
      String backup = backupOf(cluster);
      cluster.begin(Kind.LAG, backup);
      if (awaitedCall != null) {
        long calls = cluster.countCalls(awaitedCall);
        cluster.await("the follower restarts", () -> cluster.countCalls(awaitedCall) > calls);
      }
      cluster.runFor(Duration.ofSeconds(seconds));

      CommandResponse response =
          send(cluster, new BeginSwitchover(signer, backup, TIMEOUT, false, false));

      assertThat(response.exitCode()).as(response.text()).isEqualTo(CommandResponse.REJECTED);
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(signingNodes(cluster)).isEqualTo(before);
    }
  }

  @Test
  void lateBlockShowsThatTheTimeoutIsTooShort() throws IOException {
    try (ScriptedCluster cluster = start("peer-and-citizen", false)) {
      cluster.begin(Kind.LAG, backupOf(cluster), "13");
      cluster.runFor(Duration.ofSeconds(15));

      assertThat(reject(cluster, "Peer", Duration.ofSeconds(25))).contains("raise `--timeout`");
    }
  }

  @Test
  void switchoverBeginsWhenTheLateBlockArrives() throws IOException {
    try (ScriptedCluster cluster = start("peer-and-citizen", false)) {
      String backup = backupOf(cluster);
      Runnable resume = cluster.begin(Kind.HALT_CHAIN, backup);
      cluster.runFor(Duration.ofSeconds(15));
      cluster.simulation.time.after(Duration.ofSeconds(5), resume);

      assertThat(awaitEnd(cluster, begin(cluster, "Peer"))).endsWith("is complete");
      assertThat(signingNodes(cluster)).containsExactly(backup);
    }
  }

  @ParameterizedTest
  @CsvSource({"peer-and-citizen, peerservice", "role-commands, validator"})
  void signerReturnsIfTheChainHaltsDuringItsSwitchover(String form, String signer)
      throws IOException {
    try (ScriptedCluster cluster = start(form, false)) {
      List<String> before = signingNodes(cluster);
      SwitchoverId id = begin(cluster, signer);
      cluster.begin(Kind.HALT_CHAIN, id.node());
      assertThat(awaitEnd(cluster, id))
          .contains("has failed", "no new block within 60 s after the margin");
      cluster.runFor(Duration.ofSeconds(15));
      assertThat(signingNodes(cluster)).isEqualTo(before);
    }
  }
}
