package dev.drover.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.List;
import org.drools.drl.ast.descr.PackageDescr;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonCheckTest {
  private static final FactVocabulary VOCABULARY = FactVocabulary.ofModel();

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      value = {
        "ClusterOption(value == true) ~ 4:24 `true` ~ value == \"true\"",
        "ClusterOption(name == \"x\", value != false) ~ 4:37 `false` ~ value != \"false\"",
        "ClusterOption(name == \"x\" && value == true) ~ 4:39 `true` ~ value == \"true\"",
        "ClusterOption(value == \"x\" || == true) ~ 4:34 `true` ~ value == \"true\"",
        "ClusterOption(value in (\"x\", true)) ~ 4:30 `true` ~ \"true\"",
        "ClusterOption(value not in (\"x\", 3)) ~ 4:34 `3` ~ \"3\"",
        "ClusterOption(true == value) ~ 4:15 `true` ~ \"true\" == value",
        "ClusterOption($v : value, $v == true) ~ 4:33 `true` ~ $v == \"true\"",
        "$o : ClusterOption() Node($o.value == true) ~ 4:39 `true` ~ $o.value == \"true\"",
        "ClusterOption($v : value) Node(position == $v) ~ 4:32 `position` ~ position == ValueParser.parseDecimal($v)",
        "ClusterOption($v : value) Quorum(held == $v) ~ 4:34 `held` ~ held == ValueParser.isTrue($v)",
        "Quorum(held == \"true\") ~ 4:16 `\"true\"` ~ held == true",
        "Quorum(held == \"yes\") ~ 4:16 `\"yes\"` ~ held == true",
        "NodeAttribute(value == true) ~ 4:24 `true` ~ isTrue()",
        "NodeAttribute(value != true) ~ 4:24 `true` ~ !isTrue()",
        "Quorum(held == 1) ~ 4:16 `1` ~ held == true",
        "Placed(role == \"Started\") ~ 4:16 `\"Started\"` ~ role == Role.STARTED",
        "Placed(resource == Role.STARTED) ~ 4:8 `resource` ~",
        "Placed(role == ResourceKind.GROUP) ~ 4:8 `role` ~",
        "ClusterOption(value > 80) ~ 4:23 `80` ~ decimal > 80",
        "NodeAttribute(value >= \"80\") ~ 4:24 `\"80\"` ~ decimal >= 80",
        "NodeAttribute(80 < value) ~ 4:15 `80` ~ 80 < decimal",
        "Node(name < 3) ~ 4:13 `3` ~ ValueParser.parseDecimal(name) < 3",
        "ClusterOption(value == 80) ~ 4:24 `80` ~ value == \"80\"",
        "TotalFailCount(count >= \"three\") ~ 4:25 `\"three\"` ~",
        "TotalFailCount(count >= \"3\") ~ 4:25 `\"3\"` ~ count >= 3",
        "accumulate(Node($n : id); $c : count($n); $c > \"2\") ~ 4:48 `\"2\"` ~ $c > 2",
        "not (ClusterOption(value == true) and Node()) ~ 4:29 `true` ~ value == \"true\"",
        "StateUnknown(names contains 3) ~ 4:29 `3` ~ \"3\"",
        "StateUnknown($n : names) Node(position memberOf $n) ~ 4:31 `position` ~",
        "Node(id memberOf \"n1\") ~ 4:18 `\"n1\"` ~",
        "ClassifiedResult(result == \"x\") ~ 4:28 `\"x\"` ~",
      })
  void reportsIncomparableValuesWithSuggestion(String when, String place, String suggestion) {
    List<RuleProblem> problems = check(when);
    assertEquals(1, problems.size(), problems.toString());
    RuleProblem problem = problems.get(0);
    assertEquals(place, "%d:%d `%s`".formatted(problem.line(), problem.column(), problem.found()));
    assertEquals(
        suggestion == null ? null : "did you mean `" + suggestion + "`?", problem.suggestion());
    assertEquals("A rule", problem.rule());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ClusterOption(name == \"x\", value == \"true\")",
        "ClusterOption(value in (\"x\", \"y\"), name != 'z')",
        "ClusterOption(value > name, count > 80, score().value() == 3)",
        "Quorum(held == true, !everHeld)",
        "Placed(role == Role.STARTED, node != null, $r : role) Active(role == $r)",
        "TotalFailCount(count >= 3, $c : count) Node(position < $c, score > -1.5)",
        "StateUnknown($n : names, names contains \"x\") Node(id memberOf $n)",
        "accumulate(Node($n : id); $c : count($n), $l : collectList($n); $c > 2) Node(id memberOf"
            + " $l)",
        "(Node($x : id) or Node($x : position)) ClusterOption(value == $x)",
        "$r : Resource($r.count(\"x\", 0) > 3, $r.option(\"y\") == \"3\", options[\"z\"] == \"3\")",
        "$h : RecordedResult() ClassifiedResult(result == $h, result.rc == 7)",
        "Unknown(value == true)",
        "Node(unknown == true)",
      })
  void acceptsComparableValues(String when) {
    assertEquals(List.of(), check(when));
  }

  @Test
  void messageNamesBothValues() {
    assertEquals(
        List.of(
            "rules/3-score/a.drl:4:24: found `true`, expected text to compare `value` with in rule"
                + " `A rule`\n"
                + "hint: did you mean `value == \"true\"`?",
            "rules/3-score/a.drl:4:38: found `9`, expected numbers on both sides, because `value`"
                + " is text, and as text 9 is above 80 in rule `A rule`\n"
                + "hint: did you mean `decimal > 9`?"),
        check("ClusterOption(value == true, value > 9)").stream()
            .map(RuleProblem::toString)
            .toList());
  }

  private static List<RuleProblem> check(String when) {
    String text =
        "import dev.drover.model.fact.*;\n" + RuleFolderWriter.ruleText("A rule", when, "");
    RuleFile file = new RuleFile("3-score", "3-score/a.drl", "rules/3-score/a.drl", text);
    List<RuleProblem> problems = new ArrayList<>();
    var parsed = RuleCompiler.read(file, problems);
    assertEquals(List.of(), problems);
    List<RuleProblem> found = new ArrayList<>();
    for (var each : ((PackageDescr) parsed.getDescr()).getRules()) {
      ComparisonCheck.check(each, VOCABULARY, new ProblemLocator(file), found);
    }
    return found;
  }
}
