package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariableScopeCheckTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          not Node($x : id) ~ $x ~ under `not`
          not $x : Node() ~ $x.id() ~ under `not`
          not Node(x : id) ~ x ~ under `not`
          not Node($x : id == "a") Online(node == $x) ~ "a" ~ under `not`
          not (Node($x : id) and Online(node == $x)) not Standby(node == $x) ~ "a" ~ under `not`
          not (not Node($x : id) and Online(node == $x)) ~ "a" ~ under `not`
          exists Node($x : id) ~ $x ~ under `exists`
          exists $x : Resource() String() from $x.options().keySet() ~ "a" ~ under `exists`
          forall(Node($x : id) Online(node == $x)) ~ $x ~ under `forall`
          accumulate(Node($x : id); $n : count($x)) ~ $x ~ inside of an `accumulate`
          accumulate(Node($x : id); $n : count($x); $x != "a") ~ "a" ~ inside of an `accumulate`
          accumulate(Node() and not Standby($x : node); $n : count($x)) ~ "a" ~ under `not`
          List() from collect(Node($x : id)) ~ $x ~ inside of an `accumulate` or `collect`
          Node($x : id) or Online() ~ $x ~ every branch
          (or Online() Node($x : id) Standby($x : node)) ~ "at " + $x ~ every branch
          (Node($x : id) or Online()) Standby(node in ("a", $x)) ~ "a" ~ every branch
          Node($x : id) or Online(node == $x) ~ "a" ~ every branch
          ($x : Node()) or (not $x : Node()) ~ $x.id() ~ under `not`
          (not $x : Node()) or ($x : Node()) ~ $x.id() ~ under `not`
          Node($x : id) or (Online() and (Standby($x : node) or Online())) ~ $x ~ every branch
          Node($n : id) not Standby($x : node) ~ $n.isEmpty() ? $x : $n ~ under `not`
          """)
  void rejectsVariableWithoutValue(String when, String value, String cause) {
    assertThat(check(when, "insertLogical(new Online(" + value + "));"))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.expected()).contains(cause);
          String text =
              folder(when, "insertLogical(new Online(" + value + "));").files().get(0).text();
          String line = text.lines().toList().get(problem.line() - 1);
          assertThat(line.substring(problem.column() - 1))
              .startsWith(problem.found().toString())
              .matches("\\$?x(?! : [a-zN]).*");
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          Node($x : id) or Online($x : node) ~ insertLogical(new Online($x));
          $x : (Node(id == "a") or Node(id == "b")) ~ insertLogical(new Online($x.id()));
          Node($x : id) (Online(node == $x) or not Standby(node == $x)) ~ insertLogical(new Online($x));
          not Standby($x : node) Node($x : id) ~ insertLogical(new Online($x));
          not Standby($x : node) exists (Node($x : id) and Online(node == $x)) ~ insertLogical(new Online("$x"));
          not Standby(node : node) Online(node == "a") ~ insertLogical(new Online("a")); // node
          not Standby(id : node) $n : Node() ~ insertLogical(new Online($n.id()));
          not Standby(x : node) ~ String x = "a"; insertLogical(new Online(x));
          accumulate(Node($x : id); $n : count($x); $n > 1) ~ insertLogical(new Online("a" + $n));
          """)
  void acceptsVariableWithValue(String when, String then) {
    assertThat(check(when, then)).isEmpty();
  }

  @Test
  void compilerRejectsTheRuleAtTheVariable() {
    RuleFolder folder =
        folder("($a : Node()) or (not $a : Node())", "insertLogical(new Online($a.id()));");
    assertThatThrownBy(() -> RuleCompiler.compile(folder))
        .hasMessageContainingAll("a.drl:6:26: found `$a`", "one rule with it, and one without");
  }

  private static RuleFolder folder(String when, String then) {
    String text =
        "import dev.drover.model.fact.*;\n" + RuleFolderWriter.ruleText("A rule", when, then);
    return new RuleFolder(
        Path.of(""), List.of(new RuleFile("1-assess", "1-assess/a.drl", "a.drl", text)));
  }

  private static List<RuleProblem> check(String when, String then) {
    List<RuleProblem> problems = new ArrayList<>();
    RuleFolder folder = folder(when, then);
    ProblemLocator locator = new ProblemLocator(folder.files().get(0));
    RuleCompiler.rulesOf(RuleCompiler.parse(folder, problems))
        .forEach(
            rule -> VariableScopeCheck.check(rule, FactVocabulary.ofModel(), locator, problems));
    return problems;
  }
}
