package dev.drover.rules.migration;

import static dev.drover.rules.migration.MigratedFolder.migrate;
import static dev.drover.rules.migration.MigratedFolder.ruleNames;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.RuleEngine;
import dev.drover.rules.compiler.FactVocabulary;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleResources;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored rules get today's names, and keep everything else. */
class RuleMigrationTest {
  private static final String FORMER = "Instances that do not differ never share a node";
  private static final String CURRENT = "Instances that are not globally unique never share a node";
  private static final String RETIRED = "In maintenance, recurring operations are cancelled";
  private static final String SUCCESSOR = "No operation of a resource in maintenance recurs";
  private static final String OWN = "3-score/own.drl";
  private static final String WEIGHT = "rule \"Own\"\nwhen\n  Weight()\nthen\nend\n";

  private static String rule(String name) {
    return "rule \"%s\"\nwhen\nthen\nend\n".formatted(name);
  }

  private static Map<String, String> filesAfter(Map<String, String> files) {
    StoredRules migrated = migrate(files).rules();
    assertThat(RuleMigration.migrate(migrated).edits()).as("a second migration").isEmpty();
    return migrated.toFiles();
  }

  @Test
  void replacementGetsTheCurrentNameOfItsRule() {
    String manifest =
        "# Ours.\nreplace:\n    - rule: %s # since May\n      reason: why not\nfail-closed: false\n";
    Map<String, String> files =
        Map.of("policy.yaml", manifest.formatted(FORMER), OWN, rule(FORMER));

    assertThat(filesAfter(files))
        .isEqualTo(Map.of("policy.yaml", manifest.formatted(CURRENT), OWN, rule(CURRENT)));
    assertThat(ruleNames(files)).containsOnlyOnce(CURRENT);
  }

  @Test
  void replacementOfRetiredRuleRunsInsteadOfItsSuccessor() {
    String manifest = "disable:\nreplace:\n  # since May\n  - rule: %s\n    reason: why not\n";
    Map<String, String> files =
        Map.of("policy.yaml", manifest.formatted(RETIRED), OWN, rule(RETIRED));

    assertThat(ruleNames(files)).contains(RETIRED).doesNotContain(SUCCESSOR);
    assertThat(filesAfter(files).get("policy.yaml"))
        .contains("disable:\n  - rule: " + SUCCESSOR, "# since May", "reason: why not");
  }

  @Test
  void entryWithoutItsReplacementStillHasNoEffect() {
    assertThat(migrate(Map.of("policy.yaml", "replace: [\"" + RETIRED + "\"]")).edits()).isEmpty();
  }

  @Test
  void filesFromWindowsKeepTheirLineBreaks() {
    String text = "\uFEFF" + WEIGHT.replace("\n", "\r\n");
    String manifest = "disable:\r\n  - %s\r\n";

    assertThat(filesAfter(Map.of("policy.yaml", manifest.formatted(FORMER), OWN, text)))
        .containsEntry("policy.yaml", manifest.formatted(CURRENT))
        .containsEntry(OWN, text.replace("Weight", "ScoreOnNode"));
  }

  @Test
  void policyOfALaterReleaseMayMeanSomethingElseByAFormerName() {
    StoredRules policy = StoredRules.ofFiles(Map.of("policy.yaml", "", OWN, WEIGHT));

    assertThat(RuleMigration.migrate(policy).edits()).hasSize(1);
    assertThat(RuleMigration.migrate(policy.withStamp("0.7.0")).edits()).hasSize(1);
    assertThat(RuleMigration.migrate(policy.withStamp("0.10.0")).edits()).isEmpty();
    assertThat(RuleMigration.migrate(RuleMigration.stamp(policy)).edits()).isEmpty();
  }

  @Test
  void editsHaveThePositionsOfTheOriginal() {
    String text = WEIGHT.replace("Weight()", "Verdict($track : happened.track)");

    assertThat(migrate(Map.of("policy.yaml", "", OWN, text)).edits())
        .extracting(edit -> edit.line() + ":" + edit.column() + " " + edit.found())
        .containsExactly("3:3 Verdict", "3:20 happened", "3:29 track");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ValidatorKey", "*"})
  void importOfAMovedClassStillCompiles(String imported, @TempDir Path policy) throws IOException {
    String text =
        """
        import dev.drover.model.config.%s;
        import dev.drover.model.fact.*;

        rule "Own"
        when
          NodeAttribute(name == ValidatorKey.ADDRESS, $n : node)
        then
          insertLogical(new RecheckAt(1));
        end
        """
            .formatted(imported);
    Files.writeString(policy.resolve("policy.yaml"), "");
    Files.createDirectory(policy.resolve("3-score"));

    Files.writeString(
        policy.resolve(OWN), filesAfter(Map.of("policy.yaml", "", OWN, text)).get(OWN));

    assertThat(RuleEngine.load(policy).catalogue().rules())
        .anyMatch(rule -> rule.name().equals("Own"));
  }

  @Test
  void declaredFactKeepsItsName() {
    String text = "declare Weight\n  node : String\nend\n\ndeclare TaskOrder\nend\n\n" + WEIGHT;

    assertThat(migrate(Map.of("policy.yaml", "", OWN, text)).edits()).isEmpty();
  }

  @Test
  void bridgeOverwritesNoFileOfTheUser() {
    String path = "6-order/retired-orders.drl";
    String text = WEIGHT.replace("Weight", "TaskOrder");

    assertThat(filesAfter(Map.of("policy.yaml", "", path, text)))
        .containsEntry(path, text)
        .containsKey("6-order/retired-orders-2.drl");
  }

  @Test
  void copyWithoutChecksKeepsTheBuiltInOnes() {
    Map<String, String> copy = BuiltInRules.read().textsByName();
    copy.keySet().removeIf(name -> name.startsWith("8-verify") || name.startsWith("9-diagnose"));

    assertThat(migrate(copy).rules().policy().orElseThrow().manifest().entries()).isEmpty();
  }

  @Test
  void rulesThatAreNoCopyStayWhole() {
    assertThat(filesAfter(Map.of(OWN, WEIGHT)))
        .isEqualTo(Map.of(OWN, WEIGHT.replace("Weight", "ScoreOnNode")));
  }

  /** After a fact is renamed again, its earlier rows need the new name too. */
  @Test
  void everyFormerNameLeadsToACurrentOne() {
    FactVocabulary facts = FactVocabulary.ofModel().withTypes(RetiredFacts.types());
    for (String line :
        RuleResources.read("migration/former-fact-names.tsv").lines().skip(1).toList()) {
      String[] cells = line.split("\t", -1);
      if (cells[0].isEmpty()) {
        assertThat(facts.typeNames()).as(line).contains(cells[2]);
      } else {
        assertThat(membersOf(findOwner(cells[0], facts)))
            .as(line)
            .contains(cells[2])
            .doesNotContain(cells[1]);
      }
    }
  }

  private static Class<?> findOwner(String name, FactVocabulary facts) {
    String[] parts = name.split("\\.", -1);
    Class<?> outer = facts.find(parts[0]).orElseThrow();
    return parts.length == 1
        ? outer
        : Stream.of(outer.getClasses())
            .filter(type -> type.getSimpleName().equals(parts[1]))
            .findFirst()
            .orElseThrow();
  }

  private static List<String> membersOf(Class<?> type) {
    return Stream.of(
            Stream.of(type.getMethods()).map(Method::getName),
            Stream.of(type.getFields()).map(Field::getName),
            Stream.of(type.getClasses()).map(Class::getSimpleName))
        .flatMap(names -> names)
        .toList();
  }
}
