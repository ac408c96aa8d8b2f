package dev.drover.rules.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.levels.TestLevel;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.EarlierCopy;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RetiredRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleResources;
import dev.drover.rules.source.SafetyRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole copy of an earlier release gets the rules that today's scheduler needs. */
@Tag(TestLevel.SWEEPS)
class EarlierCopyTest {
  private static final RuleFolder BUILT_IN = BuiltInRules.read();
  private static final String RETIRED = "In maintenance, recurring operations are cancelled";
  private static final String SUCCESSOR = "No operation of a resource in maintenance recurs";

  private static RuleFolder copyOf(String version) {
    return RuleFolder.readFiles(ReleasedRules.folder(version));
  }

  private static List<String> namesAfterLoading(RuleFolder copy) {
    return RuleCatalogue.of(EarlierCopy.complete(copy, () -> BUILT_IN)).rules().stream()
        .map(RuleDescription::currentName)
        .toList();
  }

  private static RuleFolder withEditedRule(String name, UnaryOperator<String> edit) {
    return withEditedRule(copyOf("0.4.0"), name, edit);
  }

  private static RuleFolder withEditedRule(
      RuleFolder copy, String name, UnaryOperator<String> edit) {
    return new RuleFolder(
        copy.path(),
        copy.files().stream()
            .map(
                file ->
                    RuleCatalogue.withEditedRules(
                        file,
                        rule -> rule.name().equals(name) ? edit.apply(rule.text()) : rule.text()))
            .toList());
  }

  /** Edits a rule without changing what it concludes. */
  private static String addCondition(String rule) {
    return rule.replace("\nthen", "\n  CurrentTime()\nthen");
  }

  private static void assertPasses(Path rules, String... scenarios) {
    String[] arguments =
        Stream.concat(
                Stream.of("test", "--rules", rules.toString()),
                Stream.of(scenarios).map(name -> "scenarios/" + name))
            .toArray(String[]::new);
    StringWriter out = new StringWriter();

    int exitCode = Drover.run(new PrintWriter(out), new PrintWriter(out), arguments);

    assertThat(exitCode).as(out::toString).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0"})
  void uneditedCopyHasAllSuccessorsAndNoRetiredRule(String version) {
    List<String> successors =
        RetiredRules.names().stream()
            .flatMap(
                name ->
                    Stream.concat(
                        RetiredRules.ownSuccessorsOf(name).stream(),
                        RetiredRules.sharedSuccessorsOf(name).stream()))
            .toList();

    assertThat(namesAfterLoading(copyOf(version)))
        .containsAll(successors)
        .doesNotContainAnyElementsOf(RetiredRules.names())
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"})
  void uneditedCopyBecomesAnEmptyPolicy(String version) {
    CopyConversion.Result result = CopyConversion.convert(copyOf(version), BUILT_IN);

    assertThat(result.origin()).isEqualTo(version);
    assertThat(result.entries()).isEmpty();
    assertThat(result.files().keySet()).containsExactly("policy.yaml");
  }

  @Test
  void copyOfTheFourthReleaseNeedsNoWarning() {
    assertThat(new SafetyRules(BUILT_IN).findGaps(copyOf("0.4.0"))).isEmpty();
    assertThat(CompatibilityNotices.find(RuleFolder.read(ReleasedRules.folder("0.4.0"))))
        .map(Object::toString)
        .isEmpty();
  }

  @Test
  void copyOfTheFourthReleasePassesTodaysScenarios() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("scenarios/failures"))) {
      // That release has no rules for x-drover-retry-after, or for local configuration errors.
      Stream<String> failures =
          files
              .filter(file -> file.toString().endsWith(".yaml"))
              .filter(file -> !file.endsWith("no-retry-after-unsafe-ends.yaml"))
              .filter(file -> !file.endsWith("configuration-error-on-one-node.yaml"))
              .map(file -> "failures/" + file.getFileName())
              .sorted();
      assertPasses(
          ReleasedRules.folder("0.4.0"),
          Stream.concat(
                  failures, Stream.of("migration", "remote", "guests", "monitors", "recorded"))
              .toArray(String[]::new));
    }
  }

  /** Unlike its successors, this rule also selects results whose parameters have not changed. */
  @Test
  void editedComparisonLeavesUnchangedServicesAlone(@TempDir Path folder) throws IOException {
    String name =
        "A recorded result is compared with the configuration if its resource is active and its node accepts requests";
    for (RuleFile file : withEditedRule(name, EarlierCopyTest::addCondition).files()) {
      Files.createDirectories(folder.resolve(file.stage()));
      Files.writeString(folder.resolve(file.name()), file.text());
    }

    assertPasses(folder, "failures/migration-threshold.yaml", "monitors/finds-a-dead-service.yaml");
  }

  @Test
  void editedRuleStaysInsteadOfItsSuccessors() {
    RuleFolder copy = withEditedRule(RETIRED, EarlierCopyTest::addCondition);

    assertThat(namesAfterLoading(copy)).contains(RETIRED).doesNotContain(SUCCESSOR);
    assertThat(CopyConversion.convert(copy, BUILT_IN).entries())
        .extracting(Entry::describe)
        .singleElement()
        .asString()
        .startsWith("replaced: " + RETIRED);
  }

  @Test
  void deletedRuleHasNoSuccessors() {
    RuleFolder copy = withEditedRule(RETIRED, text -> "");

    assertThat(namesAfterLoading(copy)).doesNotContain(RETIRED, SUCCESSOR);
    assertThat(CopyConversion.convert(copy, BUILT_IN).entries())
        .extracting(Entry::describe)
        .singleElement()
        .asString()
        .startsWith("disabled: " + RETIRED);
  }

  /** Without this rule, only the fingerprints tell that the copy is of a later release. */
  @Test
  void editedCopyOfTheFifthReleaseIsLeftAsItIs() {
    String name = "An unexpected result that is not a success is a failure, however old it is";
    RuleFolder copy = withEditedRule(copyOf("0.5.0"), name, text -> "");

    assertThat(namesAfterLoading(copy)).doesNotContain(name);
    assertThat(EarlierCopy.complete(copy, () -> BUILT_IN)).isSameAs(copy);
  }

  @Test
  void everySuppliedRuleIsBuiltIn() {
    assertThat(RuleResources.read("supplied-rules.txt").lines())
        .filteredOn(line -> !line.isEmpty() && !line.startsWith("#"))
        .isSubsetOf(
            RuleCatalogue.of(BUILT_IN).rules().stream()
                .flatMap(rule -> Stream.of(rule.file(), rule.name()))
                .toList());
  }
}
