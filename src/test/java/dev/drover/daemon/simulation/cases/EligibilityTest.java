package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.cases.EligibilityTool.Reading;
import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes the record of eligibility while nodes, links and leaders fail. */
@Tag(TestLevel.SWEEPS)
class EligibilityTest {
  private static final int REJECTED = CommandResponse.REJECTED;
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(45);
  private static final String VOIDED = "so it was voided";

  private static Setup setup(int members) {
    return Setup.of(members, 0, Setup.Feature.PROMOTABLE);
  }

  private static String file(Setup setup, String primary) {
    return new ClusterFile(setup).edit("prefer=n1+prefer-primary=" + primary).text();
  }

  /** Returns a cluster with its primary on n1, and a record without marks. */
  private static ScriptedCluster start(int members) {
    return start(new ScriptedCluster(setup(members)));
  }

  private static ScriptedCluster start(ScriptedCluster cluster) {
    cluster.start(file(cluster.simulation.setup, "n1"));
    awaitPrimary(cluster, "n1");
    tool(cluster, "n1").mark("");
    return cluster;
  }

  private static EligibilityTool tool(ScriptedCluster cluster, String node) {
    return new EligibilityTool(cluster.simulation, node);
  }

  private static State stateOn(SimulatedCluster cluster, String node) {
    return cluster.machine(node).services.state("db");
  }

  private static void awaitPrimary(ScriptedCluster cluster, String node) {
    cluster.await(
        node + " is the primary", () -> stateOn(cluster.simulation, node) == State.PROMOTED);
    cluster.awaitIdle();
  }

  private static void assertNeverPromoted(ScriptedCluster cluster, String node) {
    cluster.runFor(FAILOVER_TIME);
    assertThat(stateOn(cluster.simulation, node)).as(cluster::log).isEqualTo(State.STARTED);
    assertThat(cluster.countCalls("promote db " + node)).as(cluster::log).isZero();
  }

  private static void acceptLossOn(ScriptedCluster cluster, String node) {
    var removal = new ConfigurationOverride(Kind.NODE_ATTRIBUTE, node, "ineligible-db", null);
    cluster.succeed(
        OverrideConfiguration.VERB,
        new OverrideConfiguration(removal).encode().arguments().values());
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ");
  }

  @Test
  void delayedOrRepeatedWriteIsRejected() {
    try (ScriptedCluster cluster = start(2)) {
      EligibilityTool primary = tool(cluster, "n1");
      String returning = primary.mark("n2");
      long decision = cluster.simulation.activeLeader().orElseThrow().token().decision();
      String leaving = primary.mark("n2");
      cluster.runFor(Duration.ofMillis(100));

      assertThat(leaving).isNotEqualTo(returning);
      assertThat(cluster.simulation.activeLeader().orElseThrow().token().decision())
          .as("the same marks need no plan")
          .isEqualTo(decision);
      assertThat(primary.write(returning, "").exitCode()).isEqualTo(REJECTED);
      assertThat(primary.write("none", "").exitCode()).isEqualTo(REJECTED);
      assertThat(primary.delete(returning).exitCode()).isEqualTo(REJECTED);
      assertThat(primary.write(leaving, "n9").text()).contains("n9");
      assertThat(tool(cluster, "n2").read()).isEqualTo(new Reading(leaving, List.of("n2")));

      assertThat(primary.write(leaving, "").exitCode()).isZero();
      assertThat(primary.write(leaving, "").exitCode()).isEqualTo(REJECTED);
      assertThat(primary.delete(primary.mark("n2")).exitCode()).isZero();
      assertThat(primary.read()).isEqualTo(new Reading("none", List.of()));
      assertThat(cluster.events().lines().filter(line -> line.contains("eligib")))
          .map(line -> line.substring(line.indexOf("n1: ")))
          .containsExactly(
              "n1: every node is eligible for the promotion of db",
              "n1: n2 is not eligible for the promotion of db",
              "n1: every node is eligible for the promotion of db",
              "n1: n2 is not eligible for the promotion of db",
              "n1: db has no record of the nodes that are eligible for promotion");
    }
  }

  /** Moves the primary of a pair to the leader or to the follower, and returns that node. */
  private static String movePrimary(ScriptedCluster cluster, boolean toLeader) {
    String node = toLeader ? cluster.awaitLeader() : cluster.awaitFollower();
    cluster.apply(file(cluster.simulation.setup, node));
    awaitPrimary(cluster, node);
    return node;
  }

  private static String otherThan(String node) {
    return node.equals("n1") ? "n2" : "n1";
  }

  @Test
  void writeWhoseResponseIsLostStillSucceeds() {
    Setup setup = Setup.of(2, 0, Setup.Feature.PROMOTABLE, Setup.Feature.TWO_LINKS);
    try (ScriptedCluster cluster = start(new ScriptedCluster(setup))) {
      String node = movePrimary(cluster, false);
      EligibilityTool primary = tool(cluster, node);
      AtomicInteger copies = new AtomicInteger();
      cluster.simulation.network.isReplicationSpared = true;
      cluster.simulation.network.messageFilter =
          message -> {
            if (message instanceof ClusterMessage.CommandRequest request
                && request.arguments().containsValue("eligibility-write")) {
              copies.incrementAndGet();
            }
            return true;
          };
      for (int number = 0; number < 2; number++) {
        int cutLink = number;
        String version = primary.read().version();
        cluster.simulation.network.cuts.add((from, to, link) -> link == cutLink && to.equals(node));

        AgentToolResponse response = primary.write(version, otherThan(node));

        assertThat(response.exitCode()).as(response.text()).isZero();
        cluster.simulation.network.cuts.clear();
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(primary.read().version()).isEqualTo(response.text());
      }
      assertThat(copies).as("a write was repeated").hasValueGreaterThan(2);
    }
  }

  @Test
  void onlyThePrimaryWritesFromItsPromotionToItsDemotion() {
    try (ScriptedCluster cluster = start(2)) {
      EligibilityTool former = tool(cluster, "n1");
      EligibilityTool next = tool(cluster, "n2");
      assertThat(next.write(next.read().version(), "n1").text()).contains("not promoted on n2");

      cluster.machine("n1").services.callTimes.put("demote db", Duration.ofSeconds(5));
      cluster.machine("n2").services.callTimes.put("promote db", Duration.ofSeconds(5));
      cluster.apply(file(cluster.simulation.setup, "n2"));
      cluster.awaitCall("demote db n1");
      former.mark("");
      cluster.awaitCall("promote db n2");
      assertThat(former.write(former.read().version(), "n2").text()).contains("not promoted on n1");

      String version = next.mark("n1 n2");
      assertThat(next.write(version, "n1").text()).contains("has not completed");
      awaitPrimary(cluster, "n2");
      next.mark("n1");
    }
  }

  @Test
  void primaryThatHasDiedWritesUntilItIsDemotedOrStopped() {
    try (ScriptedCluster cluster = start(2)) {
      cluster.machine("n1").services.callTimes.put("demote db", Duration.ofSeconds(5));
      cluster.machine("n1").services.kill("db");
      cluster.awaitLog("db on n1: monitor failed");

      tool(cluster, "n1").mark("n2");

      assertNeverPromoted(cluster, "n2");
      awaitPrimary(cluster, "n1");
    }
  }

  @Test
  void writeWithoutALeaderFailsAndIsNotKept() {
    try (ScriptedCluster cluster = start(2)) {
      EligibilityTool primary = tool(cluster, "n1");
      Reading before = primary.read();
      Runnable repair = cluster.breakFencing();
      cluster.cutPower("n2");
      cluster.runFor(Duration.ofSeconds(15));

      assertThat(primary.write(before.version(), "n2").exitCode())
          .isEqualTo(AgentToolResponse.UNAVAILABLE);
      assertThat(primary.read()).isEqualTo(before);

      repair.run();
      cluster.awaitLeader();
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(primary.read()).isEqualTo(before);
      primary.mark("n2");
    }
  }

  @Test
  void primaryThatIsCutOffChangesNothing() {
    try (ScriptedCluster cluster = start(3)) {
      EligibilityTool deposed = tool(cluster, "n1");
      String version = deposed.mark("n3");
      cluster.begin(Step.Kind.PARTITION, "n1");

      CompletableFuture<AgentToolResponse> response =
          deposed.begin(EligibilityTool.writing(version, "n2"));
      awaitPrimary(cluster, "n2");

      assertThat(response.thenApply(AgentToolResponse::exitCode).getNow(1)).isNotZero();
      assertThat(tool(cluster, "n2").read()).isEqualTo(new Reading(version, List.of("n3")));
    }
  }

  @Test
  void unsupportedMemberKeepsTheRecordFromChanging() {
    try (ScriptedCluster cluster = start(2)) {
      EligibilityTool primary = tool(cluster, "n1");
      String version = primary.mark("n2");
      ClusterMember leader = cluster.machine(cluster.awaitLeader()).member().orElseThrow();
      SimulatedMachine older = cluster.machine(cluster.awaitFollower());
      cluster.simulation.network.messageFilter =
          message -> !(message instanceof ClusterMessage.LogStatus);
      cluster.runFor(Duration.ofMillis(100));
      ClusterMessage report =
          new ClusterMessage.NodeReportMessage(
              older.member().orElseThrow().nodeWorker().createReport(),
              Capability.SUPPORTED_RELEASE.version() - 1);
      leader.loop().execute(() -> leader.messageReceived(older.identity, null, report));
      cluster.runFor(Duration.ofMillis(10));

      assertThat(List.of(primary.write(version, ""), primary.delete(version)))
          .allSatisfy(response ->
              assertThat(response.text()).startsWith(older.name + " runs a release before"));
      assertThat(primary.query().text()).isEqualTo(version + " n2");
    }
  }

  @Test
  void primaryWritesAfterItsRestartsWhileTheStandbyIsOff() {
    try (ScriptedCluster cluster = start(2)) {
      EligibilityTool primary = tool(cluster, "n1");
      cluster.shutDown("n2");
      cluster.machine("n1").killDaemon();
      cluster.runFor(Duration.ofSeconds(30));
      awaitPrimary(cluster, "n1");
      primary.mark("n2");

      cluster.shutDown("n1");
      cluster.boot("n1");
      // After a reboot, n1 cannot know that n2 has not continued alone meanwhile.
      cluster.awaitStatus("--accept-data-loss n2");
      assertThat(cluster.succeed("fence-confirm", Map.of("node", "n2", "lose", "true")))
          .contains(VOIDED);
      acceptLossOn(cluster, "n1");
      awaitPrimary(cluster, "n1");

      assertThat(primary.delete(primary.mark("n2")).exitCode()).isZero();
      assertThat(primary.write("none", "").exitCode()).isZero();
    }
  }

  @Test
  void rebootedPrimaryNeedsNoOperatorIfTheStandbyReturns() {
    try (ScriptedCluster cluster = start(2)) {
      cluster.shutDown("n2");
      String version = tool(cluster, "n1").mark("n2");
      cluster.machine("n1").powerOff();

      cluster.boot("n2", "n1");

      awaitPrimary(cluster, "n1");
      assertThat(tool(cluster, "n1").read()).isEqualTo(new Reading(version, List.of("n2")));
      tool(cluster, "n1").mark("");
    }
  }

  /** The power fails as soon as the primary has its response, before a follower applies it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void survivorKnowsEachConfirmedMark(boolean isPrimaryLeading) {
    try (ScriptedCluster cluster = start(2)) {
      String primary = movePrimary(cluster, isPrimaryLeading);
      String standby = otherThan(primary);
      long promotions = cluster.countCalls("promote db");

      String version = tool(cluster, primary).mark(standby);
      cluster.cutPower(primary);
      String known = appliedOverrides(cluster, standby);
      cluster.runFor(FAILOVER_TIME);

      assertThat(known.contains(version)).as("applied before").isEqualTo(!isPrimaryLeading);
      assertThat(cluster.awaitLeader()).isEqualTo(standby);
      assertThat(tool(cluster, standby).read()).isEqualTo(new Reading(version, List.of(standby)));
      assertThat(cluster.countCalls("promote db")).isEqualTo(promotions);
    }
  }

  private static String appliedOverrides(ScriptedCluster cluster, String node) {
    var observation = cluster.machine(node).member().orElseThrow().observe();
    var decision = observation.planner().plan(observation.state(), cluster.simulation.startTime);
    return observation.observe().apply(decision.decision()).overrides().toString();
  }

  @Test
  void nodeWithoutTheDatabaseIsNoStandby() {
    try (ScriptedCluster cluster = new ScriptedCluster(setup(3))) {
      cluster.start(
          file(setup(3), "n1")
              .replace(
                  "constraints:\n",
                  "constraints:\n  - {locate: db-clone, on: n3, score: -INFINITY}\n"));
      awaitPrimary(cluster, "n1");

      tool(cluster, "n1").mark("n2 n3");
      cluster.runFor(Duration.ofSeconds(10));

      assertThat(oneLine(cluster.status())).contains("only one copy, on n1: n2 is not eligible");
    }
  }

  @Test
  void serviceWaitsForAPrimaryThatWasAlone() {
    try (ScriptedCluster cluster = new ScriptedCluster(setup(2))) {
      cluster.simulation.monitorsReadiness = true;
      start(cluster);
      tool(cluster, "n1").mark("n2");
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(oneLine(cluster.send("status", Map.of("readiness", "yes")).text()))
          .containsOnlyOnce("db has only one copy, on n1")
          .contains("cannot fail over")
          .doesNotContain("accept-data");
      CommandResponse readiness = cluster.send("readiness", Map.of());
      assertThat(readiness.succeeded()).isFalse();
      assertThat(oneLine(readiness.text())).contains("db has only one copy");

      Runnable restorePower = cluster.cutPower("n1");
      assertNeverPromoted(cluster, "n2");
      assertThat(oneLine(cluster.status()))
          .contains("db-clone is not promoted, and waits for n1: n2 is not eligible")
          .containsSubsequence("Bring the last primary", "drover resource accept-data db n2")
          .doesNotContain("only one copy");

      restorePower.run();
      cluster.boot("n1");
      awaitPrimary(cluster, "n1");
    }
  }

  @Test
  void gateRefusesThePromotionIfTheRuleIsDisabled(@TempDir Path policy) throws IOException {
    Files.writeString(
        policy.resolve("policy.yaml"),
        "disable: [An instance is not promoted on a node that is marked as not eligible]\n");
    try (ScriptedCluster cluster = new ScriptedCluster(setup(2))) {
      cluster.simulation.scheduler = SchedulerLoader.create(policy);
      start(cluster);
      tool(cluster, "n1").mark("n2");

      cluster.cutPower("n1");

      assertNeverPromoted(cluster, "n2");
      assertThat(oneLine(cluster.status()))
          .contains("the safety gate refuses that, because n2 is not eligible");
      acceptLossOn(cluster, "n2");
      awaitPrimary(cluster, "n2");
    }
  }

  /** Confirms that n1 is off with a loss, and requires that only the operator promotes n2. */
  private static void assertConfirmationVoids(ScriptedCluster cluster) {
    String output = cluster.succeed("fence-confirm", Map.of("node", "n1", "lose", "true"));

    assertThat(oneLine(output)).contains(VOIDED, "drover resource accept-data db NODE");
    assertNeverPromoted(cluster, "n2");
    assertThat(tool(cluster, "n2").read().marked()).isEqualTo(cluster.simulation.setup.nodeNames());
    assertThat(oneLine(cluster.status())).contains("no node is eligible");
    acceptLossOn(cluster, "n2");
    awaitPrimary(cluster, "n2");
  }

  @Test
  void confirmationVoidsTheRecordOfAnOutdatedLog() {
    try (ScriptedCluster cluster = start(2)) {
      loseMarkWithItsLog(cluster);
      assertConfirmationVoids(cluster);

      cluster.restart("n2");
      cluster.awaitLeader();
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(tool(cluster, "n2").read().marked()).as("voided once").containsExactly("n1");
    }
  }

  private static void loseMarkWithItsLog(ScriptedCluster cluster) {
    cluster.shutDown("n2");
    tool(cluster, "n1").mark("n2");
    cluster.machine("n1").powerOff();
    cluster.boot("n2");
    cluster.awaitStatus("--accept-data-loss n1");
  }

  @Test
  void nextLeaderVoidsTheRecordIfTheFirstDiesAtOnce() {
    try (ScriptedCluster cluster = start(2)) {
      loseMarkWithItsLog(cluster);
      long elections = cluster.countLogLines("n2 leads");
      AtomicBoolean isAnswered = new AtomicBoolean();
      cluster.simulation.operator.send(
          "n2",
          "fence-confirm",
          Map.of("node", "n1", "lose", "true"),
          response -> isAnswered.set(true));
      while (cluster.countLogLines("n2 leads") == elections) {
        assertThat(isAnswered).isFalse();
        cluster.runFor(Duration.ofMillis(1));
      }

      cluster.machine("n2").killDaemon();

      cluster.awaitLeader();
      cluster.runFor(FAILOVER_TIME);
      assertThat(tool(cluster, "n2").read().marked()).containsExactly("n1", "n2");
      assertThat(cluster.countCalls("promote db n2")).isZero();
    }
  }

  /** One of two members is still fencing, and two of three have a leader. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void confirmationVoidsTheRecordWhileFencingFails(int members) {
    try (ScriptedCluster cluster = start(members)) {
      cluster.breakFencing();
      cluster.cutPower("n1");
      cluster.runFor(Duration.ofSeconds(20));

      assertConfirmationVoids(cluster);
    }
  }

  @Test
  void salvageVoidsTheRecordAndLeavesThePrimaryAlone() {
    try (ScriptedCluster cluster = start(1)) {
      String version = tool(cluster, "n1").read().version();
      cluster.machine("n1").damageSnapshot();
      cluster.awaitStatus("drover cluster salvage");

      assertThat(cluster.succeed("log-salvage", Map.of())).contains(VOIDED);

      cluster.runFor(Duration.ofSeconds(20));
      assertThat(tool(cluster, "n1").read().marked()).containsExactly("n1");
      assertThat(tool(cluster, "n1").write(version, "").exitCode()).isEqualTo(REJECTED);
      tool(cluster, "n1").mark("");
      assertThat(cluster.countCalls("demote db")).as(cluster::log).isZero();
    }
  }

  @Test
  void marksOutlastChangesOfTheFile() {
    try (ScriptedCluster cluster = start(2)) {
      String file = file(cluster.simulation.setup, "n1");
      tool(cluster, "n1").mark("n2");

      String renamed = file.replace("primitive: db,", "primitive: db-b,");
      assertThat(
              cluster.send("config-apply", Map.of("name", "cluster.yaml", "text", renamed)).text())
          .contains("`db` seems to be renamed to `db-b`, but n2 is not eligible");

      cluster.apply(new ClusterFile(Setup.of(2, 0)).edit("prefer=n1").text());
      cluster.runFor(Duration.ofSeconds(20));
      cluster.apply(file(cluster.simulation.setup, "n2"));
      assertNeverPromoted(cluster, "n2");
    }
  }

  @Test
  void newNodeIsNotEligible() {
    Setup setup = Setup.of(2, 1, Setup.Feature.PROMOTABLE);
    try (ScriptedCluster cluster = new ScriptedCluster(setup)) {
      String worker = setup.nodeNames().get(2);
      cluster.start(file(setup(2), "n1"));
      awaitPrimary(cluster, "n1");
      String version = tool(cluster, "n1").mark("");

      cluster.apply(file(setup, worker));

      assertNeverPromoted(cluster, worker);
      assertThat(tool(cluster, worker).read().marked()).containsExactly(worker);
      assertThat(tool(cluster, "n1").write(version, "").exitCode()).isEqualTo(REJECTED);
      acceptLossOn(cluster, worker);
      awaitPrimary(cluster, worker);
      assertThat(tool(cluster, worker).write(tool(cluster, worker).read().version(), "").text())
          .contains("is a worker node");
    }
  }

  private static String run(CommandCluster cluster, String command) {
    return oneLine(cluster.run("ann", List.of(command.split(" "))));
  }

  @Test
  void commandsExplainMarksAndRestoreVoidsThem(@TempDir Path folder) throws Exception {
    try (CommandCluster cluster = CommandCluster.withSimulatedAgents(setup(2), folder)) {
      SimulatedCluster simulation = cluster.simulation();
      cluster.start();
      Path file = Files.writeString(folder.resolve("cluster.yaml"), file(setup(2), "n1"));
      assertThat(run(cluster, "config apply --force " + file)).startsWith("0");
      cluster.waitUntil("n1 is the primary", () -> stateOn(simulation, "n1") == State.PROMOTED);
      simulation.time.runFor(Duration.ofSeconds(20));
      EligibilityTool primary = new EligibilityTool(simulation, "n1");
      String saved = primary.mark("");
      Path backup = folder.resolve("backup.tar.gz");
      assertThat(run(cluster, "attribute set n2 master-db -1000")).startsWith("0");
      assertThat(run(cluster, "cluster backup " + backup)).startsWith("0");
      assertThat(run(cluster, "attribute unset n2 master-db")).startsWith("0");
      String latest = primary.mark("n2");

      for (String target : List.of("", " n2")) {
        assertThat(run(cluster, "resource switchover db-clone" + target))
            .startsWith("1")
            .containsSubsequence("n2 is not eligible", "wait until");
      }
      assertThat(run(cluster, "why db-clone")).doesNotContain("accept-data");

      assertThat(run(cluster, "cluster restore " + backup))
          .startsWith("0")
          .contains(VOIDED)
          .doesNotContain("master-db");
      simulation.time.runFor(Duration.ofSeconds(20));
      assertThat(primary.read().marked()).containsExactly("n1", "n2");
      assertThat(primary.read().version()).isNotIn(saved, latest);
      assertThat(simulation.agentCalls).noneMatch(call -> call.startsWith("demote db"));

      primary.mark("n2");
      simulation.machine("n2").services.fixedPromotionScore = "-1000";
      simulation.time.runFor(Duration.ofSeconds(20));
      assertThat(run(cluster, "node standby n1")).startsWith("0");
      simulation.time.runFor(Duration.ofSeconds(20));
      assertThat(run(cluster, "why db-clone"))
          .containsSubsequence(
              "n2 is not eligible", "ring the last primary", "drover resource accept-data db n2");
    }
  }
}
