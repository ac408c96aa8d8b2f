package dev.drover.rules.migration;

import static dev.drover.rules.migration.MigratedFolder.ruleNames;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.levels.TestLevel;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  @Test
  void uneditedRuleGivesWay() {
    assertThat(ruleNames(new FirstReleaseCopy().files()))
        .contains(SUCCESSOR, OTHER, "A member of a group follows the member before it")
        .doesNotContain(RETIRED)
        .doesNotHaveDuplicates();
  }

  @Test
  void editedRuleStaysInsteadOfItsSuccessor() {
    FirstReleaseCopy copy =
        new FirstReleaseCopy()
            .edit("6-order/restart.drl", "insertLogical(", "insertLogical((Object) ");

    assertThat(ruleNames(copy.files())).contains(RETIRED, OTHER).doesNotContain(SUCCESSOR);
    assertThat(Objects.requireNonNull(copy.convert().copy()).entries())
        .extracting(Entry::rule)
        .contains(RETIRED)
        .doesNotContain(SUCCESSOR);
  }

  @Test
  void deletedRuleHasNoSuccessor() {
    FirstReleaseCopy copy = new FirstReleaseCopy();
    copy.files().remove("6-order/restart.drl");

    assertThat(ruleNames(copy.files())).contains(OTHER).doesNotContain(SUCCESSOR);
  }

  @Test
  void manifestDisablesTheSuccessor() {
    assertThat(ruleNames(disabling(RETIRED))).contains(OTHER).doesNotContain(SUCCESSOR);
  }

  @Test
  void manifestMayListRulesWithTheSameSuccessor() {
    String first = "A resource on a remote node stops before the connection";
    String second = "Resources leave a remote node before its connection stops";
    String successor = RetiredRules.ownSuccessorsOf(first).get(0);

    assertThat(ruleNames(disabling(first, second))).doesNotContain(successor);
    assertThat(ruleNames(disabling(first, second, successor))).doesNotContain(successor);
  }

  @Test
  void groupStillStopsBeforeItStartsIfPrimitivesNeedNot(@TempDir Path folder) throws IOException {
    MigratedFolder.write(folder, disabling(RETIRED));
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

    MigratedFolder.run("test", "--rules", folder);
  }

  @Test
  void everyRemainderCompiles(@TempDir Path folder) throws IOException {
    List<Entry> entries =
        RetiredRules.names().stream()
            .map(name -> new Entry(PolicyManifest.Change.DISABLE, name, null, TextPosition.START))
            .toList();
    MigratedFolder.write(folder, Map.of("policy.yaml", PolicyManifest.write(entries)));

    assertThat(RuleEngine.load(folder, null).catalogue().rules())
        .extracting(RuleDescription::name)
        .contains("All members of a group stop before any starts again");
  }

  @Test
  void sharedSuccessorStaysWithAWarning() {
    Map<String, String> policy =
        disabling("A resource inside another one starts after it, and stops before it");

    assertThat(ruleNames(policy)).hasSameSizeAs(RuleCatalogue.of(BUILT_IN).rules());
    assertThat(MigratedFolder.migrate(policy).edits())
        .extracting(RuleEdit::change)
        .singleElement()
        .asString()
        .contains("`An inner resource starts after the one that it runs in, and stops before it`");
  }

  private static Map<String, String> disabling(String... rules) {
    return Map.of("policy.yaml", "disable: [\"" + String.join("\", \"", rules) + "\"]");
  }
}
