package dev.drover.rules.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the messages about rules that do not compile. */
class RuleProblemTest {
  private static final String CONDITION = "  Seen($n : node)";
  private static final String CONCLUSION = "  insertLogical(new Usable($n));";

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "  Sen($n : node)         | 4:3: found `Sen`, expected a fact that the file imports | did you mean `Seen`?",
        "  Seen(onlin, $n : node) | 4:8: found `onlin`, expected a field or method of `Seen` | did you mean `online`?",
        "  Seen($n : nod)         | 4:13: found `nod`, expected a field or method of `Seen` | did you mean `node`?",
        "  Seen(node = 1)         | 4:13: found `=`, expected `==` or `:` | compare with `==`, and bind a variable with `:`",
        "  Seen(online and online) | 4:15: found `and`, expected `,` or `&&` between the tests of one fact | use `and` only between two facts",
        "  Seen(online or online) | ^4:15: found `or`, expected `||` between the tests of one fact^ | use `or` only between two facts",
        "  Seen($n : node) # seen | 4:19: found `#`, expected `//` before a comment |",
        "  Seen($n node)          | 4:11: found `node`, expected a condition such as `Fact(field == $other)` |",
        "  Seen($n : node         | 5:1: found `then`, expected the end of the condition before it | add the missing `)`",
        "  Seen($n : node) Usable(node == $m) | 4:34: found `$m`, expected a variable that a condition of this rule binds | did you mean `$n`?",
        "  Seen($n : node) accumulate(Usable($u : node); $c : cuont($u)) | 4:54: found `cuont`, expected a function such as `count` or `collectList` | did you mean `count`?",
      })
  void reportsPositionOfWrongCondition(String when, String problem, String suggestion) {
    assertProblem(when.replaceAll("^(?! )", "  "), CONCLUSION, problem, suggestion);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "insertLogical(new Usble($n));   | 6:21: found `Usble`, expected a fact that the file imports | did you mean `Usable`?",
        "insertLogical(new Usable($m));  | 6:28: found `$m`, expected a variable that a condition of this rule binds | did you mean `$n`?",
        "insertLogical(new Isolate($n));   | 6:17: found `new Isolate(String)`, expected `new Isolate(String node, int spares)` |",
        "insertLogical(Standby.of($n));  | 6:17: found `Standby`, expected a fact that the file imports | add `import dev.drover.model.fact.Standby;`",
        "insertLogical(dev.drover.model.fact.Standby.afterFailur($n)); | 6:47: found `afterFailur`, expected a field or method of `Standby` | did you mean `afterFailure`?",
        "insertLogical(new Isolate($n, 1 + 30m)); | 6:37: found `30m`, expected a number without a unit | convert it to the unit of the field, such as `30 * 60` for 30 minutes in seconds",
        "Object s = dev.drover.model.Score.NEGATIVE_INFINITY; | 6:37: found `NEGATIVE_INFINITY`, expected a constant or field that exists | `Score` has `INFINITY`, `LIMIT`, `MINUS_INFINITY`, `ZERO`",
        "insertLogical(new Usable($n))); | 6:31: found `)`, expected valid Java in the conclusion |",
        "insertLogical(new Usable($n))   | 6:32: found `end of line`, expected `;` in the conclusion |",
        "insertLogical(new Usable($n);   | 6:31: found `;`, expected `)` in the conclusion |",
      })
  void reportsPositionOfWrongConclusion(String then, String problem, String suggestion) {
    assertProblem(CONDITION, "  " + then, problem, suggestion);
  }

  @Test
  void reportsFirstMissingTokenAtItsLine() {
    String then =
        """
        insertLogical(new Usable($n)); // (
        insertLogical(new Isolate($n + ")",
        \tMath.max(1, 2));
        insertLogical(new Usable($n))
        """;
    assertProblem(CONDITION, then, "8:17: found `;`, expected `)` in the conclusion", null);
  }

  @Test
  void suggestsAccessorsInConclusion() {
    String then = "  insertLogical(new Isolate($s.node, $u.spares));";
    Path folder =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/a.drl",
            RuleFolderWriter.ruleText("r", "  $s : Seen(online) $u : Isolate()", then));
    assertEquals(
        List.of("6:32: node did you mean `node()`?", "6:41: spares did you mean `spares()`?"),
        problems(folder).stream()
            .map(one ->
                one.line() + ":" + one.column() + ": " + one.found() + " " + one.suggestion())
            .toList());
  }

  @Test
  void reportsProblemsOfAllFiles() {
    Path folder =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/one.drl",
            RuleFolderWriter.ruleText("one", "  Sen()", ""),
            "1-a/two.drl",
            RuleFolderWriter.ruleText("two", "  Usble()", "")
                + RuleFolderWriter.ruleText("three", "  Isolte()", ""));
    List<String> rules = problems(folder).stream().map(RuleProblem::rule).toList();
    assertEquals(List.of("one", "two", "three"), rules);
  }

  @Test
  void reportsMissingImportOnce() {
    Path folder =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/a.drl",
            "import dev.drover.model.sample.Sene;\n"
                + RuleFolderWriter.ruleText("r", CONDITION, CONCLUSION));
    assertEquals(
        List.of(
            temp.resolve("1-a/a.drl")
                + ":2:8: found `dev.drover.model.sample.Sene`, expected a class to import\n"
                + "hint: did you mean `dev.drover.model.sample.Seen`?"),
        problems(folder).stream().map(RuleProblem::toString).toList());
  }

  @Test
  void reportsUnknownNestedClassOnce() {
    Path folder =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/a.drl",
            "import dev.drover.model.sample.Seen.State;\n"
                + RuleFolderWriter.ruleText("one", CONDITION, CONCLUSION),
            "1-a/b.drl",
            RuleFolderWriter.ruleText("two", CONDITION, CONCLUSION));
    assertEquals(
        List.of("1-a/a.drl:2 dev.drover.model.sample.Seen.State"),
        problems(folder).stream()
            .map(one -> temp.relativize(Path.of(one.file())) + ":" + one.line() + " " + one.found())
            .toList());
  }

  private void assertProblem(String when, String then, String problem, String suggestion) {
    Path folder =
        RuleFolderWriter.writeFolder(
            temp, "1-a/a.drl", RuleFolderWriter.ruleText("A rule", when, then));
    String text = temp.resolve("1-a/a.drl") + ":" + problem + " in rule `A rule`";
    assertEquals(
        List.of(suggestion == null ? text : text + "\nhint: " + suggestion),
        problems(folder).stream().map(RuleProblem::toString).toList());
  }

  private static List<RuleProblem> problems(Path folder) {
    return assertThrows(InvalidRulesException.class, () -> RuleEngine.load(folder, null))
        .problems();
  }
}
