package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutateOptionTest {
  private static final String REBOOT = "When node \"n1\" reports \"reboot-required\" as \"true\"";
  private static final String STANDBY_RULE = "A node whose standby attribute is true is in standby";

  private TestedPolicy policy;

  @BeforeEach
  void writePolicy(@TempDir Path parent) throws IOException {
    policy = TestedPolicy.createIn(parent);
  }

  @Test
  void ruleThatFiresWithoutMatteringFails() throws IOException {
    policy.writeScenario("weak", REBOOT, "Then \"web\" runs somewhere");
    policy.test(0, "--strict", "--min-coverage=100");
    assertThat(policy.test(1, "--mutate"))
        .contains(
            "FAILED: no scenario notices the absence of 1 of 1 rule",
            policy.folder().resolve("3-score/reboot.drl") + ":3: " + TestedPolicy.RULE);

    policy.writeScenario("strong", REBOOT, "Then \"web\" runs on \"n2\"");
    assertThat(policy.test(0, "--mutate")).contains("fails without each of your rules (1 tried)");
  }

  @Test
  void replacementMustDifferFromItsOriginal() throws IOException {
    RuleDescription original =
        RuleCatalogue.of(BuiltInRules.read()).find(STANDBY_RULE).orElseThrow();
    policy.write(
        "policy.yaml", "replace: [{rule: \"%s\", reason: a test}]".formatted(STANDBY_RULE));
    policy.write(
        original.stage() + "/standby.drl", "import dev.drover.model.fact.*;\n" + original.text());
    policy.writeScenario("reboot", REBOOT, "Then \"web\" runs on \"n2\"");
    policy.writeScenario(
        "standby", "When node \"n1\" goes into standby", "Then \"web\" runs on \"n2\"");
    assertThat(policy.test(1, "--mutate"))
        .contains("absence of 1 of 2 rules", "standby.drl:2: " + STANDBY_RULE);
  }

  @Test
  void disabledRuleNeedsAScenarioToo() throws IOException {
    policy.write(
        "policy.yaml", "disable: [{rule: \"%s\", reason: a test}]".formatted(STANDBY_RULE));
    policy.writeScenario("reboot", REBOOT, "Then \"web\" runs on \"n2\"");
    assertThat(policy.test(1, "--mutate")).contains("policy.yaml: disable: " + STANDBY_RULE);

    policy.writeScenario(
        "standby", "When node \"n1\" goes into standby", "Then \"web\" runs on \"n1\"");
    assertThat(policy.test(0, "--mutate")).contains("(2 tried)");
  }

  @Test
  void scenarioThatFailsAnywayProvesNothing() throws IOException {
    policy.writeScenario("wrong", REBOOT, "Then \"web\" runs nowhere");
    assertThat(policy.test(1, "--mutate")).contains("is skipped").doesNotContain("tried");
  }

  @Test
  void directoryWithoutAManifestIsRefused() throws IOException {
    Files.delete(policy.folder().resolve("policy.yaml"));
    assertThat(policy.test(64, "--mutate")).contains("`--mutate` needs a policy");
  }
}
