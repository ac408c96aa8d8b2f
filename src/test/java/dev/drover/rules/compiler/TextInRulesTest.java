package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.model.TextPattern;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.Online;
import dev.drover.model.fact.TextOrder;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how rules order text, and match it with patterns. */
class TextInRulesTest {
  private static final FactVocabulary VOCABULARY = FactVocabulary.ofModel();

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          NodeAttribute($v : value) NodeAttribute(value < $v) ~ ^^ ~ value < $v
          NodeAttribute(value >= "2.10.0") ~ ^^ ~ value >= "2.10.0"
          NodeAttribute(value == "a" || > "b") ~ ^^ ~ value > "b"
          Node($n : name) Resource(option("x-a") <= $n) ~ ^^ ~ option("x-a") <= $n
          Node($n : name) Resource(options["x-a"] > $n) ~ ^^ ~ options["x-a"] > $n
          Node($n : name) Node(name.compareTo($n) < 0) ~ ^^ ~ name.compareTo($n)
          Node($n : name) ~ int order = $n.compareTo("a"); ~ $n.compareTo("a")
          accumulate(NodeAttribute($v : value); $newest : max($v)) ~ ^^ ~ max($v)
          NodeAttribute($v : value) NodeAttribute(TextOrder.compareVersions(value, $v) < 0) ~ ^^ ~
          NodeAttribute($v : number()) NodeAttribute(number < $v, value.length() > 1) ~ ^^ ~
          accumulate(NodeAttribute($v : number()); $highest : max($v)) ~ ^^ ~
          """)
  void warnsOfEachOrderOfText(String when, String then, String found) {
    List<RuleProblem> problems = new ArrayList<>();
    Path folder = write(RuleFolderWriter.ruleText("A rule", when, then));
    SuspiciousRuleFinder.readOutlines(RuleFolder.read(folder), VOCABULARY, problems);
    assertThat(problems)
        .extracting(problem -> problem.found().toString())
        .isEqualTo(found == null ? List.of() : List.of(found));
  }

  @Test
  void warningSaysHowToReadNumbers() {
    List<RuleProblem> problems = new ArrayList<>();
    Path folder = write(rule("A rule", "NodeAttribute($v : value) NodeAttribute(value < $v)"));
    SuspiciousRuleFinder.readOutlines(RuleFolder.read(folder), VOCABULARY, problems);
    assertThat(problems.get(0).suggestion()).contains("`decimal`", "`decimal(NAME)`");
  }

  @Test
  void versionsAreOrderedByTheirNumbers() {
    List<String> ascending =
        List.of("", "0.9", "2.9.1", "2.10.0-rc2", "2.10.0-rc10", "v2.10", "2.10.1", "10");
    for (int i = 0; i < ascending.size(); i++) {
      for (int j = 0; j < ascending.size(); j++) {
        assertThat(Integer.signum(TextOrder.compareVersions(ascending.get(i), ascending.get(j))))
            .as("%s and %s", ascending.get(i), ascending.get(j))
            .isEqualTo(Integer.compare(i, j));
      }
    }
    assertThat(TextOrder.compareVersions("v2.10", "2.10.0+build5")).isZero();
  }

  @Test
  void operatorMatchesWholeTexts() {
    List<String> matching =
        List.of(
            "NodeAttribute(value matches \"\\\\d+[.]\\\\d+\")",
            "NodeAttribute(value not matches \"2\")",
            "NodeAttribute($v : value matches \"2.*\") NodeAttribute(value == $v)",
            "NodeAttribute(value matches \"x\" || matches \"2.*\")",
            "NodeAttribute(name == \"p\", $p : value) NodeAttribute(name == \"v\" && value matches $p)");
    List<String> others =
        List.of(
            "NodeAttribute(value matches \"2\")",
            "NodeAttribute(name == \"v\", !(value matches \"2.*\"))",
            "NodeAttribute(name == \"v\", value not matches \"2.*\")");
    StringBuilder rules = new StringBuilder();
    matching.forEach(when -> rules.append(rule("yes " + matching.indexOf(when), when)));
    others.forEach(when -> rules.append(rule("no " + others.indexOf(when), when)));

    try (RuleSession session = RuleEngine.load(write(rules.toString()), null).openSession()) {
      session.insertAll(
          List.of(new NodeAttribute("n", "v", "2.10"), new NodeAttribute("n", "p", "2[.]1.")));
      session.fireStage("1-a");
      assertThat(session.values(Online.class, Online::node))
          .hasSameSizeAs(matching)
          .allMatch(name -> name.startsWith("yes"));
    }
  }

  @Test
  void invalidPatternIsRejectedWithItsPosition() {
    Path folder = write(rule("A rule", "NodeAttribute(value matches \"(a\")"));
    assertThatThrownBy(() -> RuleEngine.load(folder, null))
        .hasMessageContaining("a.drl:5:29: found `(a`, expected a valid regular expression");
  }

  @Test
  void patternThatBacktracksWithoutEndFails() {
    assertThatThrownBy(() -> TextPattern.matches("a".repeat(100), "(.*a){20}b"))
        .hasMessageContaining("needs too many steps");
  }

  private static String rule(String name, String when) {
    return RuleFolderWriter.ruleText(name, when, "insertLogical(new Online(\"" + name + "\"));");
  }

  private Path write(String rules) {
    return RuleFolderWriter.writeFolder(
        temp, "1-a/a.drl", "import dev.drover.model.fact.*;\n" + rules);
  }
}
