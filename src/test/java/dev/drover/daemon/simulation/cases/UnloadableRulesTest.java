package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.ReportedVersions;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.format.JsonValues;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.CheckStoredRules;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.ConfigurationOverride.Overrides;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Restarts daemons that can no longer load the stored rules, as after an upgrade. The rules keep
 * {@code web} off n1, which the cluster file prefers.
 */
class UnloadableRulesTest {
  private static final String FILE = "3-score/own.drl";
  private static final String ERROR = "own.drl:3:1: found `Gone`, expected a fact";
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  /** Longer than the interval in which a leader asks the members. */
  private static final Duration REPORT_TIME = Duration.ofSeconds(8);

  private @Nullable RuntimeException loadError;
  private int loads;

  /** Null stands for a whole copy, which has no manifest. */
  @ParameterizedTest
  @NullSource
  @ValueSource(
      strings = {"", "fail-closed: true", "fail-closed: {options: [x-other]}", "disable: ["})
  void serviceStaysWhereItIs(@Nullable String manifest) {
    try (ScriptedCluster cluster = start(manifest)) {
      long starts = cluster.countCalls("start web");
      long stops = cluster.countCalls("stop web");

      restartAllWithError(cluster);

      assertThat(cluster.countCalls("stop web")).isEqualTo(stops);
      assertThat(cluster.countCalls("start web")).isEqualTo(starts);
      assertThat(status(cluster)).contains("rules are not in use: " + ERROR, "fails closed");
    }
  }

  @Test
  void manifestCanLetTheBuiltInRulesDecide() {
    try (ScriptedCluster cluster = start("fail-closed: false")) {
      restartAllWithError(cluster);

      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void otherRulesEndTheProtection() {
    try (ScriptedCluster cluster = start("")) {
      restartAllWithError(cluster);

      cluster.succeed("policy-apply", Map.of());

      cluster.awaitRunning("web", "n1");
      cluster.runFor(REPORT_TIME);
      assertThat(status(cluster)).doesNotContain("cluster's rules");
    }
  }

  @Test
  void followerReportsTheErrorBeforeItLeads() {
    try (ScriptedCluster cluster = start("")) {
      String leader = cluster.awaitLeader();
      String follower = restartFollowerWith(new IllegalArgumentException(ERROR), cluster);

      assertThat(cluster.awaitLeader()).isEqualTo(leader);
      String problem = follower + " cannot load the cluster's rules";
      assertThat(cluster.countLogLines(problem)).isEqualTo(1);
      for (String member : MEMBERS) {
        CommandResponse check = cluster.sendTo(member, "status", Map.of("check", "yes"));
        assertThat(check.exitCode()).isEqualTo(CommandResponse.REJECTED);
        assertThat(onOneLine(check.text()))
            .containsOnlyOnce(problem)
            .contains(ERROR, "moves no service", "pgrade no further node");
      }
    }
  }

  @Test
  void followerAddsTheErrorToTheStatusOfAnOlderLeader() {
    try (ScriptedCluster cluster = start("")) {
      String leader = cluster.awaitLeader();
      String follower = restartFollowerWith(new IllegalArgumentException(ERROR), cluster);

      ReportedVersions.reportLastRelease(cluster.machine(leader), cluster.machine(follower));

      assertThat(onOneLine(cluster.sendTo(follower, "status", Map.of()).text()))
          .startsWith("One problem: * " + follower + " cannot load the cluster's rules")
          .contains("The leader " + leader + " runs an older release", "Cluster name");
      String json = cluster.sendTo(follower, "status", Map.of("as", "json")).text();
      assertThat(JsonValues.find(json, "/problems/0/id")).hasValue("rules-failed");
      assertThat(JsonValues.find(json, "/coordinator")).hasValue(leader);
      assertThat(cluster.sendTo(follower, "status", Map.of("as", "xml")).text()).startsWith("<");
    }
  }

  @Test
  void followerWithdrawsItsReportOnceItsDiskWorks() {
    try (ScriptedCluster cluster = start("")) {
      restartFollowerWith(new UncheckedIOException(new IOException("no space left")), cluster);
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(status(cluster)).contains("cannot load the cluster's rules", "no space left");
      assertThat(cluster.countLogLines("cannot load the cluster's rules")).isEqualTo(1);

      loadError = null;
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(status(cluster)).doesNotContain("cluster's rules");
    }
  }

  @Test
  void takeoverWaitsForNoCompilationThatHasFailedBefore() {
    try (ScriptedCluster cluster = start("")) {
      loadError = new IllegalArgumentException(ERROR);
      String leader = cluster.awaitLeader();
      for (String member : MEMBERS) {
        if (!member.equals(leader)) {
          cluster.restart(member);
          cluster.runFor(REPORT_TIME);
          cluster.awaitAllOnline();
        }
      }

      assertThat(countLoadsInTakeover(cluster)).isZero();
    }
  }

  @Test
  void checkOfABackupLeavesTheRulesOfFollowersPrepared() {
    try (ScriptedCluster cluster = start("")) {
      Map<String, String> other = Map.of(FILE, "// other", "policy.yaml", "");
      cluster.succeed(CheckStoredRules.VERB, StoredRules.ofFiles(other).entries());

      assertThat(countLoadsInTakeover(cluster)).isZero();
    }
  }

  private int countLoadsInTakeover(ScriptedCluster cluster) {
    String leader = cluster.awaitLeader();
    int before = loads;
    cluster.cutPower(leader);
    cluster.runFor(Duration.ofSeconds(30));
    cluster.assertFenced(leader);
    return loads - before;
  }

  @Test
  void errorOfAStoppedMemberEndsWithItsRules() {
    try (ScriptedCluster cluster = start("")) {
      String follower = restartFollowerWith(new IllegalArgumentException(ERROR), cluster);
      cluster.shutDown(follower);
      cluster.await("the daemon exits", () -> !cluster.machine(follower).isRunning());
      cluster.runFor(REPORT_TIME);
      assertThat(status(cluster)).contains("cannot load the cluster's rules");

      cluster.succeed("policy-apply", Map.of("skip-missing", "yes"));

      assertThat(status(cluster)).doesNotContain("cannot load the cluster's rules");
    }
  }

  private ScriptedCluster start(@Nullable String manifest) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0));
    RuleLoader builtIn = cluster.simulation.ruleLoader;
    cluster.simulation.ruleLoader =
        folder -> {
          if (!Files.exists(folder.resolve(FILE))) {
            return builtIn.load(folder);
          }
          loads++;
          if (loadError != null) {
            throw loadError;
          }
          return (state, now) ->
              cluster.simulation.scheduler.decideWithAgentCalls(withBan(state), now);
        };
    cluster.start(cluster.configuration());
    cluster.awaitRunning("web", "n1");
    Map<String, String> files =
        manifest == null ? Map.of(FILE, "// ban") : Map.of(FILE, "// ban", "policy.yaml", manifest);
    cluster.succeed("policy-apply", StoredRules.ofFiles(files).entries());
    cluster.awaitRunningElsewhere("web", "n1");
    cluster.awaitIdle();
    return cluster;
  }

  private static ClusterState withBan(ClusterState state) {
    var ban = new ConfigurationOverride(Kind.LOCATION, "web", "n1", "-INFINITY");
    return new ClusterState(
        new Overrides(List.of(ban)).apply(state.configuration()), state.status());
  }

  private void restartAllWithError(ScriptedCluster cluster) {
    loadError = new IllegalArgumentException(ERROR);
    for (String member : MEMBERS) {
      cluster.restart(member);
      cluster.runFor(REPORT_TIME);
      cluster.awaitAllOnline();
    }
    cluster.awaitIdle();
  }

  private String restartFollowerWith(RuntimeException error, ScriptedCluster cluster) {
    String follower = cluster.awaitFollower();
    loadError = error;
    cluster.restart(follower);
    cluster.await("the daemon runs", cluster.machine(follower)::isRunning);
    cluster.runFor(REPORT_TIME);
    return follower;
  }

  private static String status(ScriptedCluster cluster) {
    return onOneLine(cluster.status());
  }

  private static String onOneLine(String text) {
    return text.replaceAll("\\s+", " ");
  }
}
