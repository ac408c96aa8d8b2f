package dev.drover.rules.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.migration.MigratedRules.ConvertedCopy;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole copy of an earlier release runs as today's built-in rules with the user's edits. */
@Tag(TestLevel.SWEEPS)
class EditedCopyTest {
  private static final String RETIRED = "In maintenance, recurring operations are cancelled";
  private static final String SUCCESSOR = "No operation of a resource in maintenance recurs";

  /** The orders of 0.3.0 fail these scenarios under release 0.7.0, too. */
  private static final Set<String> FAIL_WITH_EDITED_ORDERS =
      Set.of(
          "ordering/underneath-a-blocked-resource.yaml",
          "remote/asked-to-leave.yaml",
          "remote/connection-down.yaml",
          "remote/connection-moves.yaml",
          "remote/connection-stopped-on-purpose.yaml");

  private static RuleFolder copyOf(String version) {
    return RuleFolder.readFiles(ReleasedRules.folder(version));
  }

  private static List<String> namesAfterLoading(RuleFolder copy) {
    return MigratedFolder.ruleNames(copy.textsByName());
  }

  private static ConvertedCopy convert(RuleFolder copy) {
    return Objects.requireNonNull(MigratedFolder.migrate(copy.textsByName()).copy());
  }

  private static RuleFolder withEditedRule(String name, UnaryOperator<String> edit) {
    return withEditedRule(copyOf("0.4.0"), name, edit);
  }

  private static RuleFolder withEditedRule(
      RuleFolder copy, String name, UnaryOperator<String> edit) {
    return new RuleFolder(
        copy.path(),
        copy.files().stream()
            .map(file ->
                RuleCatalogue.withEditedRules(
                    file, rule -> rule.name().equals(name) ? edit.apply(rule.text()) : rule.text()))
            .toList());
  }

  /** Edits a rule without changing what it concludes. */
  private static String addCondition(String rule) {
    return rule.replace("\nthen", "\n  CurrentTime()\nthen");
  }

  private static void assertPasses(Path rules, String... scenarios) {
    MigratedFolder.run(
        Stream.concat(
                Stream.of("test", "--rules", rules),
                Stream.of(scenarios).map(name -> "scenarios/" + name))
            .toArray());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"})
  void uneditedCopyBecomesAnEmptyPolicy(String version) {
    ConvertedCopy result = convert(copyOf(version));

    assertThat(result.origin()).isEqualTo(version);
    assertThat(result.entries()).isEmpty();
    assertThat(MigratedFolder.migrate(copyOf(version).textsByName()).rules().toFiles())
        .containsOnlyKeys("policy.yaml");
  }

  @Test
  void copyOfTheLastReleaseRunsWithoutConversion() {
    assertPasses(ReleasedRules.folder("0.7.0"), "validator/failover.yaml");
  }

  /** Unlike its successors, this rule also selects results whose parameters have not changed. */
  @Test
  void editedComparisonLeavesUnchangedServicesAlone(@TempDir Path folder) throws IOException {
    String name =
        "A recorded result is compared with the configuration if its resource is active and its node accepts requests";
    MigratedFolder.write(folder, withEditedRule(name, EditedCopyTest::addCondition).textsByName());

    assertPasses(folder, "failures/migration-threshold.yaml", "monitors/finds-a-dead-service.yaml");
  }

  @Test
  void editedRuleStaysInsteadOfItsSuccessors() {
    RuleFolder copy = withEditedRule(RETIRED, EditedCopyTest::addCondition);

    assertThat(namesAfterLoading(copy)).contains(RETIRED).doesNotContain(SUCCESSOR);
    assertThat(convert(copy).entries())
        .extracting(Entry::describe)
        .singleElement()
        .asString()
        .startsWith("replaced: " + RETIRED);
  }

  @Test
  void deletedRuleHasNoSuccessors() {
    RuleFolder copy = withEditedRule(RETIRED, text -> "");

    assertThat(namesAfterLoading(copy)).doesNotContain(RETIRED, SUCCESSOR);
    assertThat(convert(copy).entries())
        .extracting(Entry::describe)
        .singleElement()
        .asString()
        .startsWith("disabled: " + RETIRED);
  }

  @Test
  void deletedRuleOfTheFifthReleaseStaysDeleted() {
    String name = "An unexpected result that is not a success is a failure, however old it is";

    assertThat(namesAfterLoading(withEditedRule(copyOf("0.5.0"), name, text -> "")))
        .doesNotContain(name);
  }

  @Test
  void ruleThatWasEditedBackToAnEarlierTextStays() {
    String name = "A bundle with a resource inside is reported";
    String earlier = RuleCatalogue.of(copyOf("0.3.0")).find(name).orElseThrow().text();

    assertThat(convert(withEditedRule(copyOf("0.7.0"), name, text -> earlier)).entries())
        .extracting(Entry::rule)
        .containsExactly(name);
  }

  /** Each edit keeps a rule that concludes retired facts, in place of today's rules. */
  @ParameterizedTest
  @CsvSource({
    "OrderPairDependency, ordering",
    "RemoteActionOrder, remote",
    "StartStopOrder, groups"
  })
  void editedOrdersStillOrder(String fact, String topic, @TempDir Path folder) throws IOException {
    RuleFolder copy = copyOf("0.3.0");
    for (RuleDescription rule : RuleCatalogue.of(copy).rules()) {
      if (rule.text().contains("new " + fact + "(")) {
        copy = withEditedRule(copy, rule.name(), EditedCopyTest::addCondition);
      }
    }
    MigratedFolder.write(folder, copy.textsByName());

    assertThat(folder.resolve("6-order/retired-orders.drl")).exists();
    try (Stream<Path> files = Files.list(Path.of("scenarios", topic))) {
      assertPasses(
          folder,
          files
              .map(file -> topic + "/" + file.getFileName())
              .filter(name -> name.endsWith(".yaml") && !FAIL_WITH_EDITED_ORDERS.contains(name))
              .toArray(String[]::new));
    }
  }

  @Test
  void directoryWithAnOlderCopyGetsTodaysRulesAndKeepsItsLines(@TempDir Path folder)
      throws IOException {
    String name = "A limit lifts a policy's hold";
    RuleFolder copy = withEditedRule(copyOf("0.6.0"), name, EditedCopyTest::addCondition);
    for (RuleFile file : copy.files()) {
      Files.createDirectories(folder.resolve(file.stage()));
      Files.writeString(folder.resolve(file.name()), file.text());
    }
    RuleDescription edited = RuleCatalogue.of(copy).find(name).orElseThrow();

    assertThat(RuleCatalogue.of(RuleDirectory.read(folder)).rules())
        .hasSameSizeAs(RuleCatalogue.of(BuiltInRules.read()).rules());
    assertThat(MigratedFolder.run("rules", "show", "--rules", folder, name))
        .startsWith(folder.resolve(edited.file()) + ":" + edited.line() + System.lineSeparator());
  }
}
