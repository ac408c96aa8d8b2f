package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.rules.TrialAbortedException;
import dev.drover.daemon.simulation.ReportedVersions;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.CompileRules;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.rules.CompiledPolicy;
import dev.drover.rules.migration.FirstReleaseCopy;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gives a running cluster a policy. */
@Tag(TestLevel.SWEEPS)
class PolicyDeploymentTest {
  private static final Map<String, String> MAINTENANCE =
      new OverrideConfiguration(
              new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "n1", "maintenance", "true"))
          .encode()
          .arguments()
          .values();

  private static final String OWN_FILE = "3-score/own.drl";
  private static final Map<String, String> OWN_RULES = Map.of(OWN_FILE, "// never compiled");

  private final AtomicInteger loads = new AtomicInteger();
  private ConfigurationChecks checks = ConfigurationChecks.NONE;

  /** A command of the last release sends such a policy, without a stamp. */
  @Test
  void policyWithFormerNamesDecidesAfterRestarts() {
    String rule =
        """
        import dev.drover.model.Score;
        import dev.drover.model.fact.*;

        rule "web runs on n3"
        when
          Resource(id == "web", !orphan)
          Node(name == "n3", $n : id)
        then
          insertLogical(new Weight("web", $n, Score.INFINITY, "the policy"));
        end
        """;
    StoredRules policy = StoredRules.ofFiles(Map.of("policy.yaml", "", OWN_FILE, rule));
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.succeed("policy-apply", policy.entries());
      cluster.await("web runs on n3", () -> cluster.isRunning("web", "n3"));
      cluster.restart("n1");
      cluster.restart("n2");
      cluster.awaitLeader();
      cluster.awaitIdle();

      assertThat(cluster.isRunning("web", "n3")).isTrue();
      assertThat(cluster.countCalls("start web")).isEqualTo(2);
      assertThat(cluster.status()).doesNotContain("rules");
    }
  }

  @Test
  void storedCopyDoesNotStartServiceThatWasLeftRunning() {
    Map<String, String> copy =
        new FirstReleaseCopy()
            .edit("3-score/stickiness.drl", "Stickiness($id, 1)", "Stickiness($id, 7)")
            .files();
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.succeed("policy-apply", copy);
      cluster.succeed("amend", MAINTENANCE);
      cluster.awaitIdle();
      cluster.assertLogged(
          "changed the configuration", "applied custom rules", "`maintenance` of n1 is `true`");
      cluster.machine("n1").shutDown();
      cluster.await("the daemon has exited", () -> cluster.machine("n1").process() == null);
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(cluster.isRunning("web", "n1")).isTrue();
      assertThat(cluster.countCalls("start web")).isEqualTo(1);
      assertThat(cluster.status()).doesNotContain("rules");
    }
  }

  @Test
  void memberThatIsDownDoesNotCountAsOlder() {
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

      cluster.succeed("policy-apply", request);
    }
  }

  @Test
  void leaderDoesNotRepeatTheTrialThatItsPreviewHasIncluded() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      cluster.succeed("policy-plan", OWN_RULES);
      assertThat(loads.getAndSet(0)).isEqualTo(1);

      cluster.succeed("policy-apply", OWN_RULES);
      cluster.runFor(Duration.ofSeconds(5));

      // Each daemon loads the rules for itself, and the followers rely on the leader's trial.
      assertThat(loads).hasValue(3);
    }
  }

  @Test
  void leaderTriesRulesAgainIfThePreviewIsOutdated() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      for (Runnable change :
          List.<Runnable>of(
              () -> cluster.succeed("amend", MAINTENANCE),
              () -> cluster.runFor(Duration.ofMinutes(1)),
              () -> cluster.succeed("policy-plan", Map.of(OWN_FILE, "// other rules")))) {
        cluster.succeed("policy-plan", OWN_RULES);
        change.run();
        loads.set(0);

        cluster.succeed("policy-apply", OWN_RULES);

        assertThat(loads).hasValue(3 + 1);
      }
    }
  }

  @Test
  void previewRejectsRulesWhoseChecksFail() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      checks =
          facts -> {
            throw new IllegalArgumentException("the check divides by zero");
          };

      assertThat(cluster.send("policy-plan", OWN_RULES).text()).contains("divides by zero");
      assertThat(cluster.send("policy-apply", OWN_RULES).text())
          .isEqualTo(cluster.awaitLeader() + ": the check divides by zero");
    }
  }

  @Test
  void lackOfTimeDoesNotMakeRulesInvalid() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      checks =
          facts -> {
            throw new TrialAbortedException("too little time");
          };

      for (String verb : List.of("policy-plan", "policy-apply")) {
        CommandResponse response = cluster.send(verb, OWN_RULES);
        assertThat(response.text()).contains("too little time");
        assertThat(response.exitCode()).isEqualTo(CommandResponse.TIMED_OUT);
      }
    }
  }

  @Test
  void slowTrialOutlastsTheUsualTimeoutOfARequest() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      String follower = cluster.awaitFollower();
      List<CommandResponse> responses = new ArrayList<>();
      cluster.machine(follower).process().threads.pauseThread("rules");
      cluster.simulation.operator.send(follower, "policy-apply", OWN_RULES, responses::add);
      cluster.runFor(Duration.ofMinutes(2));
      cluster.machine(follower).process().threads.resume();

      cluster.await("the leader responds", () -> !responses.isEmpty());
      assertThat(responses.get(0).succeeded()).as(responses.get(0).text()).isTrue();
    }
  }

  @Test
  void slowChangesNeitherOverwriteEachOtherNorPileUp() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      String leader = cluster.awaitLeader();
      List<CommandResponse> responses = new ArrayList<>();
      cluster.machine(leader).process().threads.pauseThread("rules");
      for (String text : List.of("// one", "// two", "// three")) {
        cluster.simulation.operator.send(
            leader, "policy-apply", Map.of(OWN_FILE, text), responses::add);
      }
      cluster.runFor(Duration.ofSeconds(2));
      cluster.machine(leader).process().threads.resume();
      cluster.await("all have a response", () -> responses.size() == 3);

      assertThat(responses).filteredOn(CommandResponse::succeeded).hasSize(1);
      assertThat(responses)
          .extracting(CommandResponse::text)
          .anyMatch(text -> text.contains("2 trials of rules are running"))
          .anyMatch(text -> text.contains("another operator may have changed it"));
    }
  }

  @Test
  void trialsEndWhenTheirClientLeaves() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();
      ApplyRules change = new ApplyRules(OWN_RULES, -1, false);

      leaveWhileMemberWaits(cluster, leader, new PreviewRules(OWN_RULES, false));
      leaveWhileMemberWaits(cluster, leader, change);
      assertThat(loads).hasValue(0);

      // The leader tries and loads the rules, and the other follower loads them.
      leaveWhileMemberWaits(cluster, follower, change);
      assertThat(loads).hasValue(2 + 1);
      assertThat(cluster.events()).doesNotContain("applied custom rules");
    }
  }

  private static void leaveWhileMemberWaits(
      ScriptedCluster cluster, String member, OperatorRequest request) {
    String follower = cluster.awaitFollower();
    cluster.machine(member).process().threads.pauseThread("rules");
    cluster.simulation.operator.sendAndLeave(follower, request.encode(), Duration.ofSeconds(2));
    cluster.runFor(Duration.ofSeconds(4));
    cluster.machine(member).process().threads.resume();
    cluster.runFor(Duration.ofSeconds(4));
  }

  @Test
  void memberOfTheLastReleaseHasATrialOfItsOwn() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      ReportedVersions.reportLastRelease(
          cluster.machine(cluster.awaitFollower()), cluster.machine(cluster.awaitLeader()));

      cluster.succeed("policy-apply", OWN_RULES);

      assertThat(loads).hasValue(3 + 2);
    }
  }

  @Test
  void memberWithAnotherInstallationHasATrialOfItsOwn() {
    try (ScriptedCluster cluster = startCountingLoads()) {
      CommandRequest question =
          new CompileRules(OWN_RULES, new CompiledPolicy("another one", List.of())).sentFor("ann");
      SimulatedMachine leader = cluster.machine(cluster.awaitLeader());
      ClusterMember follower = cluster.machine(cluster.awaitFollower()).member().orElseThrow();

      follower.loop().execute(() -> follower.messageReceived(leader.identity, null, question));
      cluster.runFor(Duration.ofSeconds(2));

      assertThat(loads).hasValue(2);
    }
  }

  /** Starts three members, whose own rules decide like the built-in ones. */
  private ScriptedCluster startCountingLoads() {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0));
    RuleLoader builtIn = cluster.simulation.ruleLoader;
    cluster.simulation.ruleLoader =
        folder -> {
          if (!Files.exists(folder.resolve(OWN_FILE))) {
            return builtIn.load(folder);
          }
          loads.incrementAndGet();
          return (state, now) -> {
            ExecutableDecision made = cluster.simulation.scheduler.decideWithAgentCalls(state, now);
            return made.withDecision(made.decision().withChecks(checks));
          };
        };
    return cluster.start(cluster.configuration());
  }
}
