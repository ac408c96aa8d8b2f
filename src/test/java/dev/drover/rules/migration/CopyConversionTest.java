package dev.drover.rules.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.rules.migration.MigratedRules.ConvertedCopy;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A whole copy becomes a policy with exactly the user's edits. */
@Tag(TestLevel.SWEEPS)
class CopyConversionTest {
  private static final RuleFolder BUILT_IN = BuiltInRules.read();
  private static final String STICKY = "An instance of a clone is a little sticky";

  @Test
  void uneditedCopyOfTheFirstReleaseBecomesAnEmptyPolicy() {
    RuleFolder reformatted =
        new FirstReleaseCopy()
            .edit("3-score/stickiness.drl", "then\n  ", "  // why not\nthen ")
            .rules();
    assertBecomesEmptyPolicy(reformatted, "0.1.0");
    // If this fails, run src/test/releases/fingerprint-rules.
    FactRenamer renamer = new FactRenamer(FormerFactNames.all(), reformatted);
    assertBecomesEmptyPolicy(
        new RuleFolder(
            reformatted.path(), reformatted.files().stream().map(renamer::rename).toList()),
        "0.1.0");
  }

  /** Until a rule is added or changed, the built-in rules are those of the last release. */
  @Test
  void uneditedCopyOfThisReleaseBecomesAnEmptyPolicy() {
    List<RuleDescription> builtIn = RuleCatalogue.of(BUILT_IN).rules();
    List<Release> releases = ReleaseHistory.endingWith(builtIn).releases();
    Release lastReleased = releases.get(releases.size() - 2);
    boolean isUnchanged = builtIn.stream().allMatch(lastReleased::contains);

    assertBecomesEmptyPolicy(BUILT_IN, isUnchanged ? lastReleased.version() : "this release");
  }

  private static void assertBecomesEmptyPolicy(RuleFolder copy, String origin) {
    MigratedRules result = MigratedFolder.migrate(copy.textsByName());
    assertThat(copyOf(result).origin()).isEqualTo(origin);
    assertThat(result.rules().toFiles()).containsOnlyKeys("policy.yaml");
    assertThat(copyOf(result).entries()).isEmpty();
  }

  @Test
  void keepsEditedDeletedAndAddedRules() {
    FirstReleaseCopy copy =
        new FirstReleaseCopy()
            .edit("3-score/stickiness.drl", "Stickiness($id, 1)", "Stickiness($id, 7)")
            .edit("5-act/probes.drl", "import dev", "import java.time.Duration;\nimport dev");
    copy.files().remove("7-execute/looking-again.drl");
    copy.files().put("1-assess/facts.drl", "declare Slow\n  node : String\nend\n");
    copy.files()
        .put(
            "7-execute/own.drl",
            "// Mine.\n\nrule \"Often\"\nwhen\n  Option()\nthen\n"
                + "  insertLogical(new LookAgain(Duration.ofMinutes(1).toMillis()));\nend\n");

    MigratedRules result = copy.convert();

    assertThat(copyOf(result).added()).containsExactly("Often");
    assertThat(copyOf(result).entries())
        .extracting(Entry::describe)
        .satisfiesExactly(
            edited -> assertThat(edited).startsWith("replaced: ").contains("clone"),
            deleted ->
                assertThat(deleted)
                    .startsWith(
                        "disabled: The cluster decides again after cluster-recheck-interval"));
    assertThat(result.rules().toFiles())
        .containsOnlyKeys(
            "policy.yaml", "1-assess/facts.drl", "3-score/stickiness.drl", "7-execute/own.drl");
    assertThat(result.rules().toFiles().get("3-score/stickiness.drl"))
        .contains("Stickiness($id, 7)", "import dev.drover.model.Score;")
        .containsOnlyOnce("\nrule ")
        .doesNotContain(STICKY);
    assertThat(result.rules().toFiles().get("7-execute/own.drl"))
        .startsWith("// Mine.\n\nimport java.time.Duration;\nrule")
        .doesNotContain("LookAgain");
    assertThat(copyOf(result).changedSince()).isEmpty();
    assertIsValidPolicy(result);
  }

  @Test
  void editOfRuleThatWasMergedKeepsBothParts() {
    String merged = "A clone's instance limits follow from its options and its agents";
    MigratedRules result =
        new FirstReleaseCopy()
            .edit("1-assess/clones.drl", "count(\"promoted-max\", 1)", "count(\"promoted-max\", 2)")
            .convert();
    assertThat(RuleCatalogue.of(StoredRules.ofFiles(result.rules().toFiles()).ruleFiles()).rules())
        .extracting(RuleDescription::name)
        .hasSize(2)
        .contains(merged);
    assertThat(copyOf(result).changedSince()).containsExactly(merged);
    assertIsValidPolicy(result);
  }

  /** A renamed rule needs a line in former-rule-names.tsv, and a removed one a successor. */
  @Test
  void everyReleasedRuleIsBuiltInOrHasSuccessor() {
    List<RuleDescription> builtIn = RuleCatalogue.of(BUILT_IN).rules();
    ReleaseHistory history = ReleaseHistory.endingWith(builtIn);
    for (Release release : history.releases()) {
      assertThat(builtIn.stream().map(RuleDescription::name))
          .containsAll(
              release.fingerprints().keySet().stream()
                  .flatMap(name ->
                      RetiredRules.contains(name)
                          ? Stream.concat(
                              RetiredRules.ownSuccessorsOf(name).stream(),
                              RetiredRules.sharedSuccessorsOf(name).stream())
                          : Stream.of(history.successorOf(name)))
                  .toList());
    }
  }

  private static ConvertedCopy copyOf(MigratedRules result) {
    return Objects.requireNonNull(result.copy());
  }

  private static void assertIsValidPolicy(MigratedRules result) {
    List<Object> problems = new ArrayList<>();
    StoredRules.ofFiles(result.rules().toFiles())
        .policy()
        .orElseThrow()
        .extend(BUILT_IN, problems::add);
    assertThat(problems).isEmpty();
  }
}
