package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the warnings about options and attributes that are compared with true, false or null. */
class SettingComparisonCheckTest {
  private static final FactVocabulary VOCABULARY = FactVocabulary.ofModel();

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          Resource(options["x-a"] == true) ~ isOn("x-a")
          Resource(option("x-a") != "true") ~ !isOn("x-a")
          Resource("false" == option("x-a")) ~ isOff("x-a")
          $r : Resource() Node($r.option("x-a") == "true") ~ $r.isOn("x-a")
          Resource(option("x-a") == null) ~ !has("x-a")
          Resource(option("x-a") != null) ~ has("x-a")
          exists NodeAttribute(name == "a", value == "true") ~ isTrue()
          NodeAttribute(value != "false") ~ !ValueParser.isFalse(value)
          NodeAttribute($v : value) Node($v == "true") ~ ValueParser.isTrue($v)
          Resource(options["x-a"] == null, option("x-b") == "gold", isOn("x-c") == true) ~
          NodeAttribute(name == "true", value == "ssd") ~
          ClusterOption(name == "fencing-enabled", value == "true") ~
          """)
  void suggestsTheMethodThatReadsEveryValue(String when, String meant) {
    Path folder =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/a.drl",
            "import dev.drover.model.fact.*;\n" + RuleFolderWriter.ruleText("A rule", when, ""));
    List<RuleProblem> problems = new ArrayList<>();
    SuspiciousRuleFinder.readOutlines(RuleFolder.read(folder), VOCABULARY, problems);
    assertThat(problems)
        .extracting(RuleProblem::suggestion)
        .isEqualTo(meant == null ? List.of() : List.of("did you mean `" + meant + "`?"));
  }
}
