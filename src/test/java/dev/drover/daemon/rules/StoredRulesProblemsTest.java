package dev.drover.daemon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.ShellCommand;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.rules.migration.FirstReleaseCopy;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.StoredRules;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The status warns of stored rules that do not fit this release. */
class StoredRulesProblemsTest {
  private static final String LEFT_RUNNING =
      "A resource left running on a node that cannot be fenced is not started or moved elsewhere";

  private final StoredRulesProblems problems = new StoredRulesProblems();

  @Test
  void namesSafetyRuleThatWasDeletedFromACopy() {
    Map<String, String> copy = BuiltInRules.read().textsByName();
    copy.replaceAll((name, text) -> text.replace(LEFT_RUNNING, "Mine"));

    assertThat(problems.find(copy))
        .singleElement()
        .satisfies(problem -> {
          assertThat(ShellCommand.of(problem.remedy())).isEqualTo("drover policy upgrade");
          assertThat(problem.sentence()).contains(LEFT_RUNNING);
        });
    assertThat(problems.find(Map.of())).isEmpty();
  }

  @Test
  void formerNamesAreNoProblem() {
    assertThat(problems.find(policy("disable: [Instances that do not differ never share a node]")))
        .noneMatch(problem -> problem.id().equals("rules-outdated"));
    assertThat(problems.find(new FirstReleaseCopy().files())).isEmpty();
  }

  @Test
  void acceptsCurrentCopyWithEditedSafetyRule() {
    Map<String, String> files = BuiltInRules.read().textsByName();
    files.computeIfPresent(
        "6-order/fencing.drl", (name, text) -> text.replace("\nthen", "\n  Resource()\nthen"));
    assertThat(problems.find(files)).isEmpty();
  }

  @Test
  void namesDisabledSafetyRule() {
    assertThat(problems.find(policy("disable:\n  - " + LEFT_RUNNING)))
        .extracting(ClusterProblem::id)
        .containsExactly("safety-rule-disabled");
    assertThat(problems.find(policy("disable:\n  - A node in standby is a problem"))).isEmpty();
  }

  @Test
  void namesChangedRuleUntilItsReplacementIsReviewed() {
    List<ClusterProblem> found =
        problems.find(replacing(LEFT_RUNNING, "// reviewed against 0123456789"));
    assertThat(found).extracting(ClusterProblem::id).containsExactly("replaced-rule-changed");
    assertThat(problems.find(replacing(LEFT_RUNNING, found.get(0).remedy().detail()))).isEmpty();
  }

  private static Map<String, String> replacing(String rule, String comment) {
    String text = "rule \"%s\"\nwhen\n  %s\n  Node()\nthen\nend\n".formatted(rule, comment);
    return StoredRules.ofFiles(
            Map.of("policy.yaml", "replace:\n  - " + rule, "2-fence/own.drl", text))
        .entries();
  }

  @Test
  void namesRuleThatNoLongerExists() {
    assertThat(problems.find(policy("disable:\n  - A rule of the past")))
        .singleElement()
        .extracting(ClusterProblem::sentence)
        .asString()
        .contains("policy.yaml:2:5: found `A rule of the past`");
  }

  private static Map<String, String> policy(String manifest) {
    return StoredRules.ofFiles(Map.of("policy.yaml", manifest)).entries();
  }
}
