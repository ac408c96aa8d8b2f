package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.rules.migration.FirstReleaseCopy;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.nio.file.Files;
import java.time.Duration;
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

      // Each daemon loads the rules for itself, and the two followers for a trial before that.
      assertThat(loads).hasValue(3 + 2);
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

        assertThat(loads).hasValue(3 + 3);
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
          .contains("n1: the check", "n2: the check", "n3: the check");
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
