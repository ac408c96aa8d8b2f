package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.rules.RuleDirectory;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** New rules that would take exponential time are rejected with the name of a limit. */
class NestingLimitTest {
  /** Just above the limit, so that a test ends even if the limit is missing. */
  private static final int LEVELS = NestingLimit.MAX_LEVELS;

  private static String nested(String before, String inner, String after, int levels) {
    return before.repeat(levels) + inner + after.repeat(levels);
  }

  private static Map<String, String> files(String when) {
    String rule = RuleFolderWriter.ruleText("A rule", when, "");
    return Map.of("1-assess/a.drl", "import dev.drover.model.fact.*;\n" + rule);
  }

  private static RuleFolder folder(String when) {
    return new RuleFolder(Path.of(""), List.of()).withTexts(files(when));
  }

  static List<String> tooDeep() {
    return List.of(
        nested("(", "id == \"a\"", ")", LEVELS),
        nested("!(id == \"b\" && ", "id == \"a\"", ")", LEVELS),
        nested("Math.abs(", "score", ")", LEVELS) + " > 1",
        nested("a[", "1", "]", LEVELS) + " > 1",
        "id memberOf " + nested("[", "1", "]", LEVELS),
        "(int) ".repeat(LEVELS) + "score > 1",
        nested("(int) (long) -(", "score + 1", ")", 3) + " > 1",
        "this instanceof " + nested("Map<String, ", "String", ">", LEVELS));
  }

  @ParameterizedTest
  @MethodSource("tooDeep")
  void compilerRejectsDeepNesting(String expression) {
    assertThatThrownBy(() -> RuleCompiler.compile(folder("Node(" + expression + ")")))
        .hasMessageContainingAll("a.drl:4:", "expected at most 8 levels");
  }

  static List<String> withinLimit() {
    return List.of(
        "Node(" + nested("(", "id == \"a\"", ")", LEVELS - 1) + ")",
        "Node(id == \"((((((((((\") // ((((((((((",
        "Node(" + "(int) score < Integer.MAX_VALUE, ".repeat(20) + "id != null)",
        "Node(" + "(long) score + ".repeat(20) + "1 > 0)",
        "Node(" + "Score.MAX < score, ".repeat(20) + "id != null)",
        "Node (online) ".repeat(20));
  }

  @ParameterizedTest
  @MethodSource("withinLimit")
  void lengthIsNoNesting(String when) {
    assertThatCode(() -> NestingLimit.check(folder(when))).doesNotThrowAnyException();
  }

  @Test
  void policyIsRejectedBeforeItIsParsedForDeployment() {
    StoredRules rules = new StoredRules(files("Node(" + tooDeep().get(0) + ")"));
    assertThatThrownBy(() -> RuleDirectory.accept(Path.of("mine"), rules))
        .hasMessageContainingAll("mine/1-assess/a.drl:4:13:", "at most 8 levels");
  }

  @Test
  void compilerRejectsTooManyCombinationsOfBranches() {
    String branches = "(Online() or Standby()) and ".repeat(9) + "Node()";
    for (String when : List.of(branches, "not (" + branches + ")")) {
      assertThatThrownBy(() -> RuleCompiler.compile(folder(when)))
          .hasMessageContainingAll("a.drl:2:1:", "more than 256 combinations");
    }
  }
}
