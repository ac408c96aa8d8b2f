package dev.drover.rules.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleCopy;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A replacement causes a warning exactly while its original is outdated. */
class ReplacedRulesTest {
  private static final RuleFolder BUILT_IN = BuiltInRules.read();
  private static final String OWN_CONDITION = "  not ConfiguredPrimitive(name == \"cache\")\n";

  /** Release 0.6.0 has added {@link #CORRECTION} to this rule. */
  private static final RuleDescription CORRECTED =
      find("A failure that is unrecoverable on all nodes keeps the resource stopped");

  private static final String CORRECTION = "  not LocalConfigurationError(result == $result)\n";

  private static RuleDescription find(String name) {
    return RuleCatalogue.of(BUILT_IN).find(name).orElseThrow();
  }

  private static String edited(String text) {
    return text.replace("\nthen\n", "\n" + OWN_CONDITION + "then\n");
  }

  private static String marked(String text, String comment) {
    return text.replace("\nwhen\n", "\n  " + comment + "\nwhen\n");
  }

  private static List<OutdatedCopy> findOutdated(String text, RuleFolder builtIn) {
    Map<String, String> files =
        Map.of("policy.yaml", "replace: [" + CORRECTED.name() + "]", "3-score/own.drl", text);
    Policy policy = StoredRules.ofFiles(files).policy().orElseThrow();
    return ReplacedRules.findOutdated(policy, builtIn, null);
  }

  private static RuleFolder nextRelease(UnaryOperator<String> change) {
    String text = BUILT_IN.findFile(CORRECTED.file()).orElseThrow().text();
    return BUILT_IN.withTexts(
        Map.of(CORRECTED.file(), text.replace(CORRECTED.text(), change.apply(CORRECTED.text()))));
  }

  private static List<String> changedLines(OutdatedCopy copy) {
    return copy.describeChange().lines().filter(line -> line.matches("[-+] .*")).toList();
  }

  @Test
  void copyThatLacksAnOldCorrectionIsOutdatedUntilItIsReviewed() {
    String stale = edited(CORRECTED.text().replace(CORRECTION, ""));
    String reformatted = stale.replace("$result", "$it").replace(", ", ",\n").replace("\n", "\r\n");

    for (String text : List.of(stale, reformatted)) {
      OutdatedCopy copy = findOutdated(text, BUILT_IN).get(0);
      assertThat(copy.describeChange()).contains("since 0.5.0, from which your rule seems");
      assertThat(changedLines(copy)).containsExactly("+ " + CORRECTION.stripTrailing());
    }
    String mark = findOutdated(stale, BUILT_IN).get(0).reviewMark();
    assertThat(findOutdated(marked(stale, mark), BUILT_IN)).isEmpty();
    assertThat(findOutdated(marked(marked(stale, "// reviewed against 0"), mark), BUILT_IN))
        .isEmpty();
  }

  @Test
  void editedCopyOfEachCurrentRuleNeedsNoMark() {
    List<RuleDescription> rules = RuleCatalogue.of(BUILT_IN).rules();
    Map<String, String> files = new TreeMap<>(BUILT_IN.textsByName());
    files.replaceAll((name, text) -> edited(text));
    files.put(
        "policy.yaml",
        rules.stream()
            .map(rule -> "  - \"" + rule.name() + "\"\n")
            .collect(Collectors.joining("", "replace:\n", "")));
    Policy policy = StoredRules.ofFiles(files).policy().orElseThrow();

    assertThat(policy.manifest().entries()).hasSameSizeAs(rules);
    assertThat(ReplacedRules.findOutdated(policy, BUILT_IN, null))
        .extracting(copy -> copy.own().name())
        .isEmpty();
  }

  @Test
  void upgradeShowsItsChangeWithoutTheEditsOfTheUser() {
    RuleFolder upgraded = nextRelease(text -> text.replace("OnFail.IGNORE", "OnFail.BLOCK"));

    for (String text : List.of(RuleCopy.of(CORRECTED, BUILT_IN), CORRECTED.text())) {
      assertThat(findOutdated(edited(text), BUILT_IN)).isEmpty();
      assertThat(changedLines(findOutdated(edited(text), upgraded).get(0)))
          .containsExactly(
              "-   FailureResponse(result == $result, onFail != OnFail.IGNORE)",
              "+   FailureResponse(result == $result, onFail != OnFail.BLOCK)");
    }
  }

  @Test
  void newLayoutAndCommentsAreNoChange() {
    RuleFolder upgraded = nextRelease(text -> marked(text, "// why").replace("$result", "$it"));
    assertThat(findOutdated(edited(RuleCopy.of(CORRECTED, BUILT_IN)), upgraded)).isEmpty();
  }

  @Test
  void rewrittenRuleCountsAsWrittenForTheLastRelease() {
    String own = "rule \"%s\"\nwhen\n  Node()\nthen\nend\n".formatted(CORRECTED.name());
    assertThat(findOutdated(own, BUILT_IN)).isEmpty();
    assertThat(findOutdated(own, nextRelease(text -> text.replace(CORRECTION, "")))).hasSize(1);
  }

  @Test
  void copyWithUnknownFingerprintIsComparedWithTheBuiltInRule() {
    String own = marked(edited(CORRECTED.text()), "// reviewed against 0123456789");
    assertThat(changedLines(findOutdated(own, BUILT_IN).get(0)))
        .containsExactly("- " + OWN_CONDITION.stripTrailing());
  }

  @Test
  void tableHasTheClausesOfEachReleasedRule() {
    List<RuleDescription> rules = RuleCatalogue.of(BUILT_IN).rules();
    for (Release release : ReleaseHistory.endingWith(rules).releases()) {
      assertThat(rules)
          .filteredOn(rule -> release.fingerprints().containsKey(rule.name()))
          .as("run src/test/releases/fingerprint-rules")
          .allMatch(rule -> RuleVersion.find(rule, release).isPresent());
    }
  }
}
