package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.policy.RecipePolicies;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MessageCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a policy that cannot be loaded for a while, and one whose checks exhaust the memory. */
@Tag(TestLevel.SWEEPS)
class FailingPolicyTest {
  private static final String FILE = "8-verify/own.drl";
  private static final Map<String, String> POLICY = Map.of(FILE, "// stands for the recipes");
  private static final String BLOCKING_CHECK =
      """
      import dev.drover.model.fact.*;

      rule "A high priority is rejected"
      when
        Resource($r : id, count("priority", 0) > 10)
      then
        insertLogical(Finding.ofResource("high-priority", $r, "its priority is too high", "")
            .withSeverity(Finding.Severity.BLOCKS_CHANGE));
      end
      """;
  private static final String NOT_IN_USE = "The cluster's rules are not in use";

  private @Nullable RuntimeException loadError;
  private List<String> trialCommand = List.of();

  private ScriptedCluster start() {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 0));
    RuleLoader builtIn = cluster.simulation.ruleLoader;
    cluster.simulation.ruleLoader =
        new RuleLoader() {
          @Override
          public TransitionPlanner load(Path folder) {
            if (!Files.exists(folder.resolve(FILE))) {
              return builtIn.load(folder);
            }
            if (loadError != null) {
              throw loadError;
            }
            return RecipePolicies.scheduler()::decideWithAgentCalls;
          }

          @Override
          public List<String> trialCommand() {
            return trialCommand;
          }
        };
    cluster.start(cluster.configuration()).succeed("policy-apply", POLICY);
    return cluster;
  }

  private void restartWithError(ScriptedCluster cluster, RuntimeException error) {
    loadError = error;
    cluster.restart("n1");
    cluster.awaitStatus(NOT_IN_USE);
    cluster.runFor(Duration.ofSeconds(25));
    loadError = null;
    cluster.runFor(Duration.ofSeconds(15));
  }

  @Test
  void loadingIsRetriedAfterAnIoError() {
    try (ScriptedCluster cluster = start()) {
      restartWithError(cluster, new UncheckedIOException(new IOException("No space left")));

      assertThat(cluster.status()).doesNotContain(NOT_IN_USE);
    }
  }

  @Test
  void applyingTheSamePolicyLoadsItAgain() {
    try (ScriptedCluster cluster = start()) {
      restartWithError(cluster, new IllegalArgumentException("invalid"));
      assertThat(cluster.status()).contains(NOT_IN_USE);

      cluster.succeed("policy-apply", POLICY);

      assertThat(cluster.status()).doesNotContain(NOT_IN_USE);
    }
  }

  @Test
  void checksOfAPolicyRunInASeparateProcess() {
    try (ScriptedCluster cluster = start()) {
      trialCommand = List.of("sh", "-c", "echo no memory for $0; exit 65");
      String changed = cluster.configuration().replace("priority: 10", "priority: 11");

      assertThat(cluster.send("config-verify", Map.of()).text())
          .contains("a check fails: no memory for --checks");
      assertThat(
              cluster.succeed(
                  "config-plan", Map.of("name", "c.yaml", "text", changed, "own-checks", "yes")))
          .contains("not checked for dangers", "no memory for --checks");
      assertThat(cluster.succeed("config-plan", Map.of("name", "c.yaml", "text", changed)))
          .doesNotContain("not checked for dangers");
    }
  }

  @Test
  void changeOfOneSettingRunsTheChecksOfAPolicyThatCanBlockIt() {
    try (ScriptedCluster cluster = start()) {
      cluster.succeed("policy-apply", Map.of(FILE, BLOCKING_CHECK));
      reportBlockingFinding();
      CommandResponse rejection = preview(cluster, "priority: 11");
      assertThat(rejection.text()).contains("its priority is too high");
      assertThat(rejection.succeeded()).isFalse();

      CommandResponse stop = preview(cluster, "priority: 10, target-role: Stopped");
      assertThat(stop.text()).contains("Stop");
      assertThat(stop.succeeded()).isTrue();
    }
  }

  @Test
  void severityInACommentStartsNoProcess() {
    try (ScriptedCluster cluster = start()) {
      cluster.succeed("policy-apply", Map.of(FILE, "// no check uses BLOCKS_CHANGE"));
      reportBlockingFinding();
      assertThat(preview(cluster, "priority: 11").succeeded()).isTrue();
    }
  }

  /** Lets the process of the checks report a finding after the change, and none before it. */
  private void reportBlockingFinding() {
    Finding finding =
        Finding.ofResource("high-priority", "web", "its priority is too high", "")
            .withSeverity(Finding.Severity.BLOCKS_CHANGE);
    trialCommand =
        List.of(
            "sh",
            "-c",
            "cat >/dev/null; echo \"$0\"; echo \"$1\"",
            encode(List.of(finding)),
            encode(List.of()));
  }

  private static String encode(List<Finding> findings) {
    return new String(
        MessageCodec.toJson(new ConfigurationChecks.Result(findings, Set.of(), Set.of())),
        StandardCharsets.UTF_8);
  }

  private static CommandResponse preview(ScriptedCluster cluster, String options) {
    String text = cluster.configuration().replace("priority: 10", options);
    return cluster.send("config-plan", Map.of("name", "c.yaml", "text", text));
  }
}
