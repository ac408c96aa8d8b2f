package dev.drover.rules.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy adds its rules to the built-in ones, without those that its manifest names. */
class PolicyTest {
  private static final String STOP_ALL = "With stop-all-resources on, nothing is placed";
  private static final RuleFolder BUILT_IN = BuiltInRules.read();
  private static final RuleCatalogue BUILT_IN_RULES = RuleCatalogue.of(BUILT_IN);

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"", "# nothing\n", "---\n", "{}", "disable:\nreplace: []\n"})
  void emptyManifestMeansBuiltInRules(String manifest) throws IOException {
    write("policy.yaml", manifest);
    assertThat(RuleFolder.read(folder).files()).isEqualTo(BUILT_IN.files());
  }

  @Test
  void ownFileDoesNotHideBuiltInFileOfSamePath() throws IOException {
    write("policy.yaml", "");
    write("4-place/holds.drl", rule("Mine"));
    RuleFolder rules = RuleFolder.read(folder);
    RuleCatalogue catalogue = RuleCatalogue.of(rules);
    assertThat(catalogue.rules()).containsAll(BUILT_IN_RULES.rules());
    assertThat(catalogue.rules())
        .filteredOn(RuleDescription::isFromPolicy)
        .extracting(rule -> rules.displayPath(rule.file()))
        .containsExactly(folder.resolve("4-place/holds.drl").toString());
    assertThat(rules.stages()).isEqualTo(BUILT_IN.stages());
  }

  @Test
  void disabledRuleIsGoneAndOthersKeepTheirLines() throws IOException {
    write("policy.yaml", "disable:\n  - rule: " + STOP_ALL + "\n    reason: never used\n");
    assertThat(RuleEngine.load(folder).catalogue().rules())
        .isEqualTo(
            BUILT_IN_RULES.rules().stream().filter(rule -> !rule.name().equals(STOP_ALL)).toList());
  }

  @Test
  void engineIsSharedUntilThePolicyChanges() throws IOException {
    write("policy.yaml", "disable: [no-monitor]");
    RuleEngine first = RuleEngine.load(folder);
    assertThat(RuleEngine.load(folder)).isSameAs(first);

    write("policy.yaml", "disable:\n  - rule: " + STOP_ALL + "\n    reason: never used\n");

    assertThat(RuleEngine.load(folder).catalogue().checkIds()).contains("no-monitor");
    assertThat(first.catalogue().checkIds()).doesNotContain("no-monitor");
  }

  @Test
  void idOfCheckDisablesAllItsRulesAndStaysKnown() throws IOException {
    write("policy.yaml", "disable: [no-monitor]");
    RuleEngine rules = RuleEngine.load(folder);
    assertThat(rules.catalogue().rules()).hasSize(BUILT_IN_RULES.rules().size() - 2);
    assertThat(rules.catalogue().checkIds()).doesNotContain("no-monitor");
    assertThat(rules.checkIds()).isEqualTo(BUILT_IN_RULES.checkIds());
    write("policy.yaml", "disable: [no-monitr]");
    assertRejected("did you mean `no-monitor`?");
    write("policy.yaml", "replace: [no-monitor]");
    assertRejected("under `disable`");
  }

  @Test
  void replacesRuleInFilesFromWindows() throws IOException {
    write("policy.yaml", "\uFEFFreplace:\r\n  - " + STOP_ALL + "\r\n");
    write("4-place/mine.drl", "\uFEFF" + rule(STOP_ALL).replace("\n", "\r\n"));
    assertThat(rulesNamed(RuleFolder.read(folder), STOP_ALL))
        .extracting(RuleDescription::file)
        .containsExactly("policy/4-place/mine.drl");
  }

  @Test
  void unknownNameIsRejectedButOpensIfStored() throws IOException {
    write("policy.yaml", "disable:\n  - With stop-all-resource on, nothing is placed\n");
    assertRejected("policy.yaml:2:5: ", "did you mean `" + STOP_ALL + "`?");
    List<InvalidRulesException.RuleProblem> warnings = new ArrayList<>();
    assertThat(RuleEngine.loadAccepted(folder, warnings::add).catalogue())
        .isEqualTo(BUILT_IN_RULES);
    assertThat(warnings).hasSize(1);
  }

  @Test
  void builtInNameIsRejectedButBothRulesRunIfStored() throws IOException {
    write("policy.yaml", "");
    write("4-place/mine.drl", rule(STOP_ALL));
    assertRejected("mine.drl:1: ", "under `replace`");
    assertThat(rulesNamed(RuleFolder.readAccepted(folder), STOP_ALL))
        .extracting(RuleDescription::name)
        .containsExactly(STOP_ALL, STOP_ALL + " (policy)");
  }

  @Test
  void policyOfAnotherReleaseIsAdaptedWithoutLosingRules() throws IOException {
    write("policy.yaml", "disable:\n  - A suspect node is unclean\nreplace:\n  - A removed rule\n");
    write("4-place/mine.drl", rule("A removed rule") + rule(STOP_ALL));
    List<InvalidRulesException.RuleProblem> warnings = new ArrayList<>();

    Policy adapted = Policy.read(folder).orElseThrow().adaptTo(BUILT_IN, warnings::add);

    assertThat(warnings).hasSize(2);
    assertThat(adapted.extend(BUILT_IN, warnings::add).files())
        .isEqualTo(RuleFolder.readAccepted(folder).files());
    assertThat(adapted.adaptTo(BUILT_IN, warnings::add)).isSameAs(adapted);
    assertThat(warnings).hasSize(2);
  }

  @Test
  void rejectsMistakesInManifest() throws IOException {
    write("policy.yaml", "replace:\n  - " + STOP_ALL);
    assertRejected("policy.yaml:2:5: ", "one of the same name");
    write("policy.yaml", "disabled:\n  - " + STOP_ALL);
    assertRejected("policy.yaml:1:1: ", "did you mean `disable`?");
    write("policy.yaml", "disable:\n  - %s\n  - %s".formatted(STOP_ALL, STOP_ALL));
    assertRejected("policy.yaml:3:5: ", "each rule once");
    write("policy.yaml", "disable:\n  - reason: none");
    assertRejected("policy.yaml:2:", "rule");
    write("policy.yaml", "disable: [");
    assertRejected("policy.yaml:1:", "YAML");
  }

  @Test
  void rejectsMisspeltManifest() throws IOException {
    write("policy.yml", "");
    write("4-place/mine.drl", rule("Mine"));
    assertRejected("found `policy.yml`", "`policy.yaml`");
  }

  @Test
  void rejectsWholeCopyWithManifestInOneMessage() throws IOException {
    write("policy.yaml", "");
    for (RuleFolder.RuleFile file : BUILT_IN.files()) {
      write(file.name(), file.text());
    }
    assertRejected("only your own rules", "drover policy upgrade");
  }

  @Test
  void scenarioWithNameOfManifestDoesNotMakePolicy() throws IOException {
    write("policy.yaml", "scenario: policy\nsteps: []\n");
    write("4-place/mine.drl", rule("Mine"));
    assertThat(RuleFolder.read(folder).files()).hasSize(1);
  }

  @Test
  void storedPolicyIsNoWholeCopyForReaderWithoutPolicies() throws IOException {
    Map<String, String> files = Map.of("policy.yaml", "disable:", "4-place/mine.drl", rule("Mine"));
    StoredRules stored = StoredRules.ofFiles(files);
    assertThat(stored.toFiles()).isEqualTo(files);
    for (Map.Entry<String, String> entry : stored.entries().entrySet()) {
      write(entry.getKey(), entry.getValue());
    }
    assertRejected("policy-needs-a-newer-release.drl");
  }

  private void assertRejected(String... parts) {
    assertThatThrownBy(() -> RuleFolder.read(folder))
        .isInstanceOf(InvalidRulesException.class)
        .hasMessageContainingAll(parts);
  }

  private static List<RuleDescription> rulesNamed(RuleFolder rules, String beginning) {
    return RuleCatalogue.of(rules).rules().stream()
        .filter(rule -> rule.name().startsWith(beginning))
        .toList();
  }

  private static String rule(String name) {
    return "rule \"" + name + "\"\nwhen\n  Resource()\nthen\nend\n";
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }
}
