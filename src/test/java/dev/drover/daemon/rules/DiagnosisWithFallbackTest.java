package dev.drover.daemon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ObservedMode;
import dev.drover.model.fact.ObservedSwitchover;
import dev.drover.model.fact.SwitchoverVerdict;
import dev.drover.model.plan.ConfigurationChecks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status names the problems whatever rules a cluster has stored. */
class DiagnosisWithFallbackTest {
  private static final Map<String, String> OWN = Map.of("9-diagnose/own.drl", "");
  private static final List<Object> STANDBY =
      List.of(new ObservedMode("a", "standby", true, "", false));

  private final DiagnosisWithFallback diagnosis =
      new DiagnosisWithFallback(SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls);

  @Test
  void rulesWithoutTheStageUseTheBuiltInOne() {
    assertThat(
            diagnosis.diagnose(Map.of("1-assess/old.drl", ""), ConfigurationChecks.NONE, STANDBY))
        .extracting(ClusterProblem::id)
        .containsExactly("node-standby");
  }

  @Test
  void policyAddsAProblemAndHidesNoneIfItFails(@TempDir Path policy) throws Exception {
    Files.writeString(policy.resolve("policy.yaml"), "");
    Files.writeString(
        Files.createDirectory(policy.resolve("9-diagnose")).resolve("own.drl"),
        """
        import dev.drover.model.fact.*;
        import dev.drover.model.problem.*;

        rule "A rack with a node in standby is a problem"
        when
          ObservedMode($n : nodeName)
        then
          insertLogical(new ClusterProblem("x-rack", ClusterProblem.Severity.WARNING, $n, $n.substring(0, 5), Remedy.NONE));
        end
        """);
    ConfigurationChecks rules =
        SchedulerLoader.create(policy)
            .decide(ClusterFileReader.read("nodes: [a]", "cluster.yaml"), Instant.EPOCH)
            .checks();

    assertThat(diagnosis.diagnose(OWN, rules, STANDBY))
        .extracting(ClusterProblem::id)
        .containsExactly("node-standby", "rules-failed");
    List<Object> inRack = List.of(new ObservedMode("rack1-a", "standby", true, "", false));
    assertThat(diagnosis.diagnose(OWN, rules, inRack))
        .extracting(ClusterProblem::id)
        .containsExactlyInAnyOrder("node-standby", "x-rack");
  }

  @Test
  void rulesThatTookTooLongAreNotRunAgain() {
    AtomicInteger runs = new AtomicInteger();
    ConfigurationChecks slow =
        new ConfigurationChecks() {
          @Override
          public ConfigurationChecks.Result run(List<Object> facts) {
            return NONE.run(facts);
          }

          @Override
          public Optional<List<ClusterProblem>> diagnose(List<Object> facts) {
            runs.incrementAndGet();
            throw new IllegalStateException(new TimeoutException());
          }
        };
    diagnosis.diagnose(OWN, slow, STANDBY);

    assertThat(diagnosis.diagnose(OWN, slow, STANDBY))
        .extracting(ClusterProblem::id)
        .containsExactly("node-standby", "rules-failed");
    assertThat(runs).hasValue(1);
  }

  @Test
  void builtInRulesJudgeASwitchoverIfTheStoredOnesDoNot() {
    List<Object> facts =
        List.of(new ObservedSwitchover("web", "a", "b", true, true, false, "it is stopped"));

    assertThat(
            diagnosis.judgeSwitchover(
                Map.of("1-assess/old.drl", ""), ConfigurationChecks.NONE, facts))
        .containsExactly(SwitchoverVerdict.veto("it is stopped"));
  }
}
