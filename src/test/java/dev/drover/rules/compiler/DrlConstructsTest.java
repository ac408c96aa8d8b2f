package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.drover.model.fact.CurrentTime;
import dev.drover.model.fact.Online;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import dev.drover.rules.check.RuleCheck;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleSourceText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that each construct of DRL either works, or is rejected with its equivalent. */
class DrlConstructsTest {
  private static final String IMPORTS =
      "import dev.drover.model.*;\nimport dev.drover.model.fact.*;\n";

  @TempDir private Path folder;

  static List<Map<String, String>> constructs() throws IOException {
    return new YAMLMapper()
        .readValue(
            new File("src/test/resources/rules/drl-constructs.yaml"), new TypeReference<>() {});
  }

  @ParameterizedTest
  @MethodSource("constructs")
  void worksOrNamesItsEquivalent(Map<String, String> construct) throws IOException {
    String head = construct.getOrDefault("head", "") + "\n";
    String text =
        (head.matches("(?s)(package|unit) .*") ? head + IMPORTS : IMPORTS + head)
            + rule("R", construct);
    Path file = write(text);

    if (!construct.containsKey("at")) {
      assertThat(RuleCheck.run(folder, Map.of()).catalogue().rules()).hasSize(1);
      try (RuleSession session = RuleEngine.load(folder).openSession()) {
        session.insertAll(List.of(new Online("a"), new CurrentTime(5)));
        session.fireStage("1-assess");
      }
      return;
    }
    RuleProblem problem = findProblems().get(0);
    assertThat(problem.file()).isEqualTo(file.toString());
    int offset = new RuleSourceText(text).offset(problem.line()) + problem.column() - 1;
    assertThat(text.substring(offset)).as(problem.toString()).startsWith(construct.get("at"));
    assertThat(problem.expected() + " " + problem.suggestion()).contains(construct.get("says"));
  }

  @Test
  void errorWithoutPositionIsReportedAtItsRule() throws IOException {
    Path file =
        writeAmongValidRules("CurrentTime(t : seconds) LastFencing($n : node, time before t)");

    assertThat(findProblems())
        .isNotEmpty()
        .allSatisfy(problem -> assertThat(problem.toString()).startsWith(file + ":10:"));
  }

  @Test
  void crashOfCompilerIsReportedAtItsRule() throws IOException {
    Path file = writeAmongValidRules("Online($n : node, " + "! ".repeat(100_000) + "true)");

    assertThat(findProblems())
        .singleElement()
        .asString()
        .startsWith(file + ":10: found code on which the compiler fails (java.lang.StackOverflow");
  }

  @Test
  void storedRulesKeepConstructsThatAnEarlierReleaseAccepted() throws IOException {
    write(IMPORTS + rule("R", Map.of("when", "Online($n : node) from entry-point \"Sensors\"")));
    List<RuleProblem> warnings = new ArrayList<>();

    assertThat(RuleEngine.loadAccepted(folder, warnings::add).catalogue().rules()).hasSize(1);
    assertThat(warnings).singleElement().asString().contains("from entry-point");
  }

  @Test
  void hintDoesNotHideMistakeOfAnotherRule() throws IOException {
    write(
        IMPORTS
            + rule("Positional", Map.of("when", "Online($n;)"))
            + rule("Misspelt", Map.of("when", "Onlin($n : node)")));

    assertThat(findProblems())
        .extracting(problem -> problem.found().toString())
        .containsExactly("Online", "Onlin");
  }

  /** Writes three rules, of which the second begins on line 10. */
  private Path writeAmongValidRules(String conditions) throws IOException {
    return write(
        IMPORTS
            + rule("First", Map.of())
            + rule("Second", Map.of("when", conditions))
            + rule("Third", Map.of()));
  }

  private static String rule(String name, Map<String, String> parts) {
    return "rule \"%s\"\n%s\nwhen\n%s\nthen\n%s\nend\n"
        .formatted(
            name,
            parts.getOrDefault("attribute", ""),
            parts.getOrDefault("when", "Online($n : node)"),
            parts.getOrDefault("then", "insertLogical(Standby.of($n));"));
  }

  private Path write(String text) throws IOException {
    return Files.writeString(
        Files.createDirectories(folder.resolve("1-assess")).resolve("a.drl"), text);
  }

  private List<RuleProblem> findProblems() {
    return assertThrows(InvalidRulesException.class, () -> RuleCheck.run(folder, Map.of()))
        .problems();
  }
}
