package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import dev.drover.policy.RecipePolicies;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.rules.source.Policy;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the policies in docs/policies on real daemons in virtual time. */
@Tag(TestLevel.SWEEPS)
class RecipePoliciesInClusterTest {
  private static @Nullable Scheduler misspelt;

  /** Starts a cluster in which {@code web} runs on {@code n1}, and stays wherever it runs. */
  private static ScriptedCluster start(int members, String option, Setup.Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0, features));
    cluster.simulation.scheduler = RecipePolicies.scheduler();
    return cluster.start(
        cluster.configuration().replace("priority: 10", "resource-stickiness: 100, " + option));
  }

  private static void assertStartsAfter(ScriptedCluster cluster, Duration since, int seconds) {
    long starts = cluster.countCalls("start web");
    cluster.runFor(since.plusSeconds(seconds - 1).minus(cluster.now()));
    assertThat(cluster.countCalls("start web")).withFailMessage(cluster::log).isEqualTo(starts);
    cluster.runFor(Duration.ofSeconds(4));
    assertThat(cluster.countCalls("start web")).withFailMessage(cluster::log).isEqualTo(starts + 1);
  }

  private static void standby(ScriptedCluster cluster, String node) {
    cluster.succeed("amend", Operator.nodeAttribute(node, "standby", "true"));
  }

  private static void report(ScriptedCluster cluster, String node, int height) {
    cluster.succeed(
        "attribute-set", Map.of("node", node, "name", "block-height", "value", "" + height));
  }

  @Test
  void waitAfterFencingOutlastsItsLeader() {
    try (ScriptedCluster cluster =
        start(3, "x-wait-after-fencing: 2min", Setup.Feature.SNAPSHOTS)) {
      Runnable restorePower = cluster.cutPower("n1");
      cluster.awaitLog("n1: fencing succeeded");
      Duration fenced = cluster.now();
      restorePower.run();
      cluster.awaitAllOnline();
      String leader = cluster.awaitLeader();
      long elections = cluster.countLogLines(" leads, epoch");
      cluster.machine(leader).killDaemon();
      cluster.awaitLog(" leads, epoch", elections + 1);

      assertStartsAfter(cluster, fenced, 120);
    }
  }

  @Test
  void statusAndWhyNameTheRuleBehindAStandby() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.simulation.scheduler =
          SchedulerLoader.create(Path.of("src/test/resources/explanations/causes/drain"));
      cluster.start(cluster.configuration());
      cluster.succeed("attribute-set", Map.of("node", "n1", "name", "repair", "value", "disk"));
      cluster.runFor(Duration.ofSeconds(20));

      String cause =
          "n1 is in standby because of the rule \"A node that reports a repair is drained\"";
      assertThat(cluster.succeed("status", Map.of()).replaceAll("\\s+", " "))
          .contains(cause)
          .doesNotContain("standby false", "unstandby");
      assertThat(cluster.succeed("why", Map.of("subject", "n1"))).contains(cause);
    }
  }

  @Test
  void nextLeaderKnowsWhichRuleMovedAResource() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0, Setup.Feature.SNAPSHOTS))) {
      cluster.simulation.scheduler =
          SchedulerLoader.create(Path.of("src/test/resources/explanations/attributes"));
      cluster.start(cluster.configuration().replace("priority: 10", "resource-stickiness: 100"));
      for (String value : new String[] {"95", "40"}) {
        cluster.succeed(
            "attribute-set", Map.of("node", "n1", "name", "temperature", "value", value));
        cluster.runFor(Duration.ofSeconds(20));
      }
      long elections = cluster.countLogLines(" leads, epoch");
      cluster.machine(cluster.awaitLeader()).killDaemon();
      cluster.awaitLog(" leads, epoch", elections + 1);
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(cluster.succeed("why", Map.of("subject", "web")))
          .containsPattern(
              "web moved from n1 to .*, because of the rule \"Services leave a node above 80");
    }
  }

  @Test
  void survivorOfAPairWaitsUntilAnOperatorSkipsTheWait() {
    try (ScriptedCluster cluster = start(2, "x-wait-after-fencing: 2min")) {
      assertThat(cluster.succeed("skip-wait", Map.of("resource", "web")))
          .isEqualTo("web has no wait to skip");
      assertThat(cluster.send("skip-wait", Map.of("resource", "wbe")).text()).contains("`wbe`");
      cluster.cutPower("n1");
      cluster.awaitLog("n2 continues alone");
      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(cluster.status().replaceAll("\\s+", " "))
          .contains("holds it back until 20", "(the fencing of n1)");
      assertThat(cluster.succeed("why", Map.of("subject", "web")).replaceAll("\\s+", " "))
          .contains("holds it back until 20");
      assertThat(cluster.countCalls("start web n2")).isZero();

      assertThat(cluster.succeed("skip-wait", Map.of("resource", "web")))
          .contains("the fencing of n1");
      cluster.runFor(Duration.ofSeconds(2));

      assertThat(cluster.countCalls("start web n2")).isOne();
    }
  }

  @Test
  void nodeThatRebootsWithoutFencingCausesTheWait() {
    try (ScriptedCluster cluster = start(3, "x-wait-after-fencing: 2min")) {
      cluster.breakFencing();
      long joins = cluster.countLogLines("n1: joined the cluster");
      cluster.machine("n1").reset();
      cluster.awaitLog("n1: joined the cluster", joins + 1);

      assertStartsAfter(cluster, cluster.now(), 120);
    }
  }

  @Test
  void waitEndsWithoutQuorum() {
    try (ScriptedCluster cluster = start(3, "x-wait-after-fencing: 2min")) {
      cluster.apply(
          cluster
              .configuration()
              .replace("priority: 10", "x-wait-after-fencing: 2min")
              .replace("fencing-action:", "no-quorum-policy: ignore, fencing-action:"));
      cluster.cutPower("n1");
      cluster.awaitLog("n1: fencing succeeded");
      Duration fenced = cluster.now();
      cluster.runFor(Duration.ofSeconds(2));
      cluster.shutDown("n3");

      assertStartsAfter(cluster, fenced, 120);
    }
  }

  @Test
  void secondFailoverWaitsForTheInterval() {
    try (ScriptedCluster cluster = start(3, "x-failover-interval: 100s")) {
      cluster.cutPower("n1");
      cluster.awaitRunningElsewhere("web", "n1");
      cluster.awaitIdle();
      Duration moved = cluster.now();
      standby(cluster, cluster.isRunning("web", "n2") ? "n2" : "n3");

      assertStartsAfter(cluster, moved, 100);
    }
  }

  @Test
  void laggingBackupStartsOnceItHasCaughtUp() {
    try (ScriptedCluster cluster = start(2, "x-max-lag: 10")) {
      report(cluster, "n1", 5000);
      report(cluster, "n2", 100);
      cluster.cutPower("n1");
      cluster.awaitLog("n2 continues alone");
      cluster.restart("n2");
      cluster.awaitLeader();
      cluster.runFor(Duration.ofSeconds(10));
      report(cluster, "n2", 4000);
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(cluster.countCalls("start web n2")).isZero();

      report(cluster, "n2", 4995);

      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void clusterRejectsTheMemoryOfASimulation() {
    try (ScriptedCluster cluster = ScriptedCluster.started(1)) {
      String text = cluster.configuration() + "memory: {}\n";

      assertThat(cluster.send("config-apply", Map.of("name", "c.yaml", "text", text)).text())
          .contains("found `memory`, which only simulations read");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "{options: [x-max-lag]};0",
        "{resources: [web]};0",
        "{resources: [misspelt]};0",
        "true;0",
        "{options: [x-other]};1",
        "false;1"
      })
  void failingPolicyKeepsWhatItGuardsOffALaggingBackup(String guarded, int starts)
      throws IOException {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      RuleLoader builtIn = cluster.simulation.ruleLoader;
      cluster.simulation.ruleLoader =
          folder ->
              Policy.isAt(folder)
                  ? compileOnce(folder)::decideWithAgentCalls
                  : builtIn.load(folder);
      cluster.start(cluster.configuration().replace("priority: 10", "x-max-lag: 10"));
      Map<String, String> policy = RecipePolicies.misspelt();
      policy.put("policy.yaml", "fail-closed: " + guarded);
      cluster.succeed("policy-apply", policy);
      report(cluster, "n1", 5000);
      report(cluster, "n2", 100);

      cluster.cutPower("n1");
      cluster.awaitLog("n2 continues alone");
      cluster.runFor(Duration.ofSeconds(20));

      assertThat(cluster.countCalls("start web n2")).isEqualTo(starts);
      assertThat(cluster.status()).contains("`wbe`");
      if (starts == 0) {
        assertThat(cluster.succeed("why", Map.of("subject", "web"))).contains("the failed policy");
        cluster.restart("n2");
        cluster.runFor(Duration.ofSeconds(50));
        assertThat(cluster.countCalls("start web n2")).isZero();
        report(cluster, "n2", 5001);
        cluster.awaitRunning("web", "n2");
        assertThat(cluster.status()).doesNotContain("`wbe`");
      }
    }
  }

  private static synchronized Scheduler compileOnce(Path folder) {
    if (misspelt == null) {
      misspelt = SchedulerLoader.create(folder);
    }
    return misspelt;
  }

  @Test
  void previewShowsAWaitThatFollowsTheFencing() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      RuleLoader builtIn = cluster.simulation.ruleLoader;
      cluster.simulation.ruleLoader =
          folder ->
              Policy.isAt(folder)
                  ? RecipePolicies.scheduler()::decideWithAgentCalls
                  : builtIn.load(folder);
      cluster.start(cluster.configuration().replace("priority: 10", "x-wait-after-fencing: 1h"));

      assertThat(cluster.succeed(PreviewRules.VERB, Map.of("policy.yaml", "")))
          .contains("if n1 fails: web waits until", "web is Stopped instead of Started on n2");
    }
  }

  @Test
  void nextLeaderKnowsSinceWhenANodeIsBusy() {
    try (ScriptedCluster cluster = start(3, "x-movable: true", Setup.Feature.SNAPSHOTS)) {
      cluster.succeed("attribute-set", Map.of("node", "n1", "name", "cpu-percent", "value", "90"));
      Duration busy = cluster.now();
      cluster.runFor(Duration.ofSeconds(30));
      long elections = cluster.countLogLines(" leads, epoch");
      cluster.machine(cluster.awaitLeader()).killDaemon();
      cluster.awaitLog(" leads, epoch", elections + 1);
      cluster.awaitAllOnline();
      cluster.succeed("attribute-set", Map.of("node", "n2", "name", "cpu-percent", "value", "9"));

      assertStartsAfter(cluster, busy, 180);
    }
  }

  @Test
  void statusNamesTheRuleThatKeepsMovingAResource() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.simulation.scheduler =
          SchedulerLoader.create(Path.of("src/test/resources/explanations/attributes"));
      cluster.start(cluster.configuration().replace("priority: 10", "resource-stickiness: 100"));
      for (int move = 0; move < 6; move++) {
        assertThat(cluster.status()).doesNotContain("keeps moving");
        for (String value : new String[] {"95", "40"}) {
          cluster.succeed(
              "attribute-set",
              Map.of("node", "n" + (1 + move % 2), "name", "temperature", "value", value));
          cluster.runFor(Duration.ofSeconds(3));
        }
      }

      assertThat(cluster.status().replaceAll("\\s+", " "))
          .containsPattern("web keeps moving.*Services leave a node above 80");
    }
  }
}
