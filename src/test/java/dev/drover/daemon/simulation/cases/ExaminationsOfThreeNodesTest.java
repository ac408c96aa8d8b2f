package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.protocol.OperatorRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what a third node adds: a second backup, and a member that examines while another one
 * fences.
 */
@Tag(TestLevel.SWEEPS)
class ExaminationsOfThreeNodesTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Duration ROUND = Duration.ofSeconds(90);
  private static final Duration AGENT_STARTUP = Duration.ofMillis(50);
  private static final String FILE =
      """
      cluster: ring
      nodes: [n1, n2, n3]
      resources:
        - {primitive: web, agent: "ocf:test:web", operations: {monitor: 10s}}
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: n1 n2 n3}}
      constraints:
        - {locate: web, on: n1, score: 50}
        - {locate: web, on: n2, score: 20}
      """;

  private final ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0));

  @BeforeEach
  void start() {
    cluster.simulation.monitorsReadiness = true;
    cluster.start(FILE);
    cluster.runFor(Duration.ofSeconds(30));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private String statusAfterBreaking(String node) {
    cluster.machine(node).examinations.results = examination -> ExaminationResult.failed("no key");
    cluster.runFor(ROUND);
    return cluster.succeed("status", Map.of("full", "yes")).replaceAll("\\s+", " ");
  }

  @Test
  void secondBackupTakesOver() {
    assertThat(statusAfterBreaking("n2"))
        .contains(
            "n2 is not ready for web",
            "Every service can fail over",
            "if n1 loses power: runs on n3");
    assertThat(statusAfterBreaking("n3"))
        .contains("web would stay down if n1 loses power or its network: n2 is not ready");
  }

  @Test
  void secondBackupIsUselessIfTheClusterBlocksAfterAFailedStart() {
    cluster.apply(FILE.replace("monitor: 10s", "monitor: 10s, start: {on-fail: block}"));
    assertThat(statusAfterBreaking("n2")).contains("web cannot fail over");
  }

  private boolean isAskingDevice(String node) {
    return cluster.machine(node).examinations.isAskingDevice();
  }

  /** Returns a follower whose question the device will never answer. It answers all later ones. */
  private String awaitHungQuestion(String leader) {
    Runnable repair = cluster.begin(Step.Kind.DEVICE_HANGS, "n1");
    for (int second = 0; second < 600; second++) {
      cluster.runFor(Duration.ofSeconds(1));
      Optional<String> asking =
          NODES.stream().filter(node -> !node.equals(leader) && isAskingDevice(node)).findFirst();
      if (asking.isPresent()) {
        repair.run();
        return asking.get();
      }
    }
    throw new AssertionError("no follower has asked the device");
  }

  private void assertFreeWhenFencingBegins(String examiner) {
    cluster.await(
        "the device is asked to fence", () -> !cluster.simulation.powerSwitch.askedNodes.isEmpty());
    cluster.runFor(AGENT_STARTUP);
    assertThat(isAskingDevice(examiner)).isFalse();
  }

  /** The delays vary the moment within the leader's periodic work. */
  @ParameterizedTest
  @ValueSource(ints = {0, 170, 340})
  void followerFreesTheDeviceForTheLeader(int delayMillis) {
    String leader = cluster.awaitLeader();
    String examiner = awaitHungQuestion(leader);
    String target =
        NODES.stream()
            .filter(node -> !List.of(leader, examiner).contains(node))
            .findFirst()
            .orElseThrow();
    cluster.runFor(Duration.ofMillis(delayMillis));
    var request = new OperatorRequest.FenceNode(target, true).encode();
    cluster.succeed(request.verb(), request.arguments().values());
    assertFreeWhenFencingBegins(examiner);
  }

  @Test
  void followerFreesTheDeviceForTheNextLeader() {
    String leader = cluster.awaitLeader();
    String examiner = awaitHungQuestion(leader);
    cluster.begin(Step.Kind.KILL_DAEMON, leader).run();
    cluster.runFor(Duration.ofSeconds(1));
    cluster.awaitLeader();
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(cluster.machine(examiner).examinations.countKilledDeviceQuestions()).isPositive();
  }

  @Test
  void isolatedMemberFreesTheDeviceForItsOwnFencing() {
    String examiner = awaitHungQuestion(cluster.awaitLeader());
    cluster.begin(Step.Kind.ISOLATE, examiner);
    assertFreeWhenFencingBegins(examiner);
  }
}
