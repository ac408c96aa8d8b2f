package dev.drover.rules.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.levels.TestLevel;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.EarlierCopy;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RetiredRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's rules take the place of the rules that only earlier releases had. */
@Tag(TestLevel.SWEEPS)
class RetiredRulesTest {
  private static final RuleFolder BUILT_IN = BuiltInRules.read();
  private static final String RETIRED = "A resource is stopped before it is started again";
  private static final String SUCCESSOR = "A resource stops before it starts again";
  private static final String OTHER =
      "A member of a group runs only while the member before it does";

  private static List<String> names(RuleFolder rules) {
    return RuleCatalogue.of(rules).rules().stream().map(RuleDescription::currentName).toList();
  }

  @Test
  void uneditedRuleGivesWay() {
    assertThat(names(EarlierCopy.complete(new FirstReleaseCopy().rules(), () -> BUILT_IN)))
        .contains(SUCCESSOR, OTHER, "A member of a group follows the member before it")
        .doesNotContain(RETIRED)
        .doesNotHaveDuplicates();
  }

  @Test
  void editedRuleStaysInsteadOfItsSuccessor() {
    FirstReleaseCopy copy =
        new FirstReleaseCopy()
            .edit("6-order/restart.drl", "insertLogical(", "insertLogical((Object) ");

    assertThat(names(EarlierCopy.complete(copy.rules(), () -> BUILT_IN)))
        .contains(RETIRED, OTHER)
        .doesNotContain(SUCCESSOR);
    assertThat(copy.convert().entries())
        .extracting(Entry::rule)
        .contains(RETIRED)
        .doesNotContain(SUCCESSOR);
  }

  @Test
  void deletedRuleHasNoSuccessor() {
    FirstReleaseCopy copy = new FirstReleaseCopy();
    copy.files().remove("6-order/restart.drl");

    assertThat(names(EarlierCopy.complete(copy.rules(), () -> BUILT_IN)))
        .contains(OTHER)
        .doesNotContain(SUCCESSOR);
  }

  @Test
  void manifestDisablesTheSuccessor() {
    List<Object> problems = new ArrayList<>();
    RuleFolder rules =
        StoredRules.ofFiles(Map.of("policy.yaml", "disable: [" + RETIRED + "]"))
            .policy()
            .orElseThrow()
            .extend(BUILT_IN, problems::add);

    assertThat(problems).isEmpty();
    assertThat(names(rules)).contains(OTHER).doesNotContain(SUCCESSOR);
  }

  @Test
  void manifestMayListRulesWithTheSameSuccessor() {
    String first = "A resource on a remote node stops before the connection";
    String second = "Resources leave a remote node before its connection stops";
    String successor = RetiredRules.ownSuccessorsOf(first).get(0);

    assertThat(problemsOfDisabling(first, second, successor)).isEmpty();
    assertThat(problemsOfDisabling(second, second)).hasSize(1);
  }

  private static List<Object> problemsOfDisabling(String... rules) {
    List<Object> problems = new ArrayList<>();
    policyThatDisables(String.join("\", \"", rules)).extend(BUILT_IN, problems::add);
    return problems;
  }

  @Test
  void copyIsCompletedOnceWhateverItDeclares() {
    FirstReleaseCopy copy = new FirstReleaseCopy();
    copy.files().put("3-score/own.drl", "// new Interrupted( and LeadingMember( are mine\n");
    RuleFolder completed = EarlierCopy.complete(copy.rules(), () -> BUILT_IN);

    assertThat(names(completed)).contains(SUCCESSOR);
    assertThat(EarlierCopy.complete(completed, () -> BUILT_IN)).isSameAs(completed);
  }

  @Test
  void groupStillStopsBeforeItStartsIfPrimitivesNeedNot(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("policy.yaml"), "disable: [" + RETIRED + "]");
    Files.writeString(
        folder.resolve("move.yaml"),
        """
        scenario: move
        about: A group moves.
        cluster:
          options: {fencing-enabled: false}
          nodes: [n1, n2]
          resources:
            - group: pair
              members:
                - {primitive: ip, agent: "ocf:pacemaker:Dummy"}
                - {primitive: peer, agent: "ocf:pacemaker:Dummy"}
        steps:
          - then: [{runs: pair, on: n1}]
          - when: [{standby: n1}]
            then: [{in-order: [stop peer on n1, stop ip on n1, start ip on n2]}]
        """);
    StringWriter out = new StringWriter();

    int exitCode =
        Drover.run(
            new PrintWriter(out), new PrintWriter(out), "test", "--rules", folder.toString());

    assertThat(exitCode).as(out::toString).isZero();
  }

  @Test
  void everyRemainderCompiles(@TempDir Path folder) throws IOException {
    List<Entry> entries =
        RetiredRules.names().stream()
            .map(name -> new Entry(PolicyManifest.Change.DISABLE, name, null, TextPosition.START))
            .toList();
    Files.writeString(folder.resolve("policy.yaml"), PolicyManifest.write(entries));

    assertThat(RuleEngine.load(folder, null).catalogue().rules())
        .extracting(RuleDescription::name)
        .contains("All members of a group stop before any starts again");
  }

  @Test
  void sharedSuccessorStaysWithAWarning() {
    Policy policy =
        policyThatDisables("A resource inside another one starts after it, and stops before it");

    assertThat(names(policy.extend(BUILT_IN, problem -> {}))).isEqualTo(names(BUILT_IN));
    assertThat(CompatibilityNotices.describe(policy.manifest()))
        .singleElement()
        .asString()
        .contains("`An inner resource starts after the one that it runs in, and stops before it`");
  }

  @Test
  void manifestDisablesTheRuleItselfInTheRulesOfARecording() {
    RuleFolder recorded =
        new StoredRules(Map.of("6-order/a.drl", "rule \"" + RETIRED + "\"\nwhen\nthen\nend\n"))
            .ruleFiles();

    assertThat(names(policyThatDisables(RETIRED).extend(recorded, problem -> {}))).isEmpty();
  }

  private static Policy policyThatDisables(String rule) {
    return StoredRules.ofFiles(Map.of("policy.yaml", "disable: [\"" + rule + "\"]"))
        .policy()
        .orElseThrow();
  }
}
