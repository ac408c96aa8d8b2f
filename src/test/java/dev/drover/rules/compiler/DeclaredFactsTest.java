package dev.drover.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.model.sample.Seen;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.RuleSession;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests facts that rule files declare. */
class DeclaredFactsTest {
  @TempDir private Path temp;

  @Test
  void rulesOfOtherFilesUseDeclaredFact() {
    Path folder =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/a.drl",
            "declare Place\n  node : String // where\n  since : long\nend\n"
                + RuleFolderWriter.ruleText(
                    "A seen node is a place",
                    "  Seen($n : node)",
                    "  insertLogical(new Place($n, 5));\n  insertLogical(new Place($n, 5));"),
            "2-b/b.drl",
            RuleFolderWriter.ruleText(
                "A place is usable",
                "  Place($n : node, since == 5)",
                "  insertLogical(new Usable($n));"));
    try (RuleSession session = TestRuleEngines.loadUncached(folder).openSession()) {
      session.insertAll(List.of(new Seen("n1", true)));
      session.fireStage("1-a");
      session.fireStage("2-b");
      assertEquals(
          List.of("Place[node=n1, since=5]", "Usable[node=n1]"),
          session.conclusions().stream()
              .map(conclusion -> conclusion.fact().toString())
              .distinct()
              .toList());
    }
  }

  @Test
  void wrongFieldOfDeclaredFactIsExplained() {
    String rules =
        "declare Place\n  node : String\n  since : long\nend\n"
            + RuleFolderWriter.ruleText(
                "A place is usable",
                "  Place($n : nod, since == 5)",
                "  insertLogical(new Usable($n));");
    assertEquals(
        "1-a/a.drl:8:14: found `nod`, expected a field or method of `Place` in rule `A place is usable`",
        compile(rules).lines().findFirst().orElseThrow());
  }

  @Test
  void declaredFactMayBeNamedTask() {
    String rules =
        "import dev.drover.model.*;\ndeclare Task\n  node : String\nend\n"
            + RuleFolderWriter.ruleText(
                "One", "  Seen($n : node)", "  insertLogical(new Task($n));")
            + RuleFolderWriter.ruleText(
                "Two", "  Task($n : node)", "  insertLogical(new Usable($n));");
    Path folder = RuleFolderWriter.writeFolder(temp, "1-a/a.drl", rules);
    try (RuleSession session = TestRuleEngines.loadUncached(folder).openSession()) {
      session.insertAll(List.of(new Seen("n1", true)));
      session.fireStage("1-a");
      assertEquals(
          List.of("Task[node=n1]", "Usable[node=n1]"),
          session.conclusions().stream().map(conclusion -> conclusion.fact().toString()).toList());
    }
  }

  private String compile(String rules) {
    RuleFolder folder = RuleFolder.read(RuleFolderWriter.writeFolder(temp, "1-a/a.drl", rules));
    return assertThrows(InvalidRulesException.class, () -> RuleCompiler.compile(folder))
        .getMessage()
        .replace(temp + "/", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "declare place; end | 2:9: found `place`, expected a name that begins with a capital letter",
        "declare Ban; end | 2:9: found `Ban`, expected a name that no built-in fact has",
        "declare Place;n;end | 3:1: found `n`, expected a field such as `node : String`",
        "declare Place;n : Node;end | 3:5: found `Node`, expected the type of a field: one of Role, Score, String, boolean, double, int, long",
        "declare Place;n : int;n : int;end | 4:1: found `n`, expected another name for this field",
        "declare Place;then : int;end | 3:1: found `then`, expected another name for this field",
        "declare Place;end;declare Place;end | 4:9: found `Place`, expected one declaration of each fact"
      })
  void rejectsInvalidDeclaration(String declaration, String message) {
    assertEquals("1-a/a.drl:" + message, compile(declaration.replace(';', '\n') + "\n"));
  }

  @Test
  void mistakeInARuleThatConcludesADeclaredFactIsNotBlamedOnThatFact() {
    String rules =
        "declare Place\n  node : String\nend\n"
            + RuleFolderWriter.ruleText(
                "A node is a place", "  Usable($n : nme)", "  insertLogical(new Place($n));");
    assertEquals(
        "1-a/a.drl:7:15: found `nme`, expected a field or method of `Usable` in rule `A node is a place`",
        compile(rules).lines().findFirst().orElseThrow());
  }
}
