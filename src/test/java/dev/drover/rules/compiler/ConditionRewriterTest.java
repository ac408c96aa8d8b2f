package dev.drover.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.sample.Item;
import dev.drover.model.sample.Matched;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.RuleSession;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests one example of each form that Drools evaluates wrongly, and the errors for the others. */
class ConditionRewriterTest {
  private static final String COUNT = "accumulate(Item($a : id); $v : count($a)) ";
  private static final long LARGE = 1L << 53;

  /** The conditions of a rule, and the values of {@code $v} with which it must match. */
  private static final Map<String, String> CASES =
      Map.ofEntries(
          Map.entry(COUNT + "accumulate(Item(ready, $b : id); $up : count($b); $v > $up)", "3"),
          Map.entry(COUNT + "accumulate(Item(ready, $b : id); $up : count($b); $v < $up)", ""),
          Map.entry("Item($v : time) $n : Long($v < $n) from accumulate(Item(); count(1))", "2"),
          Map.entry("accumulate(Item($a : id); $v : count($a); $v in (1, 2))", ""),
          Map.entry("Item($v : id) accumulate(Item($a : id); $n : count($a); $v == 1)", "1"),
          Map.entry(
              "accumulate(Item($a : name); $v : count($a), $s : collectSet($a); $s.size() == 3)",
              "3"),
          Map.entry(
              "accumulate(Item($a : id); $v : count($a), $s : sum($a); $v == 3) (Item(ready) or Part())",
              "3"),
          Map.entry("Item($v : size + id)", "4 5 8"),
          Map.entry(
              "accumulate(Item($a : id, $s : size) and forall(Item(id > $a, $b : id) Item(id == $b, size < $s)); $v : count($a))",
              "2"),
          Map.entry("Item($v : size + id > 4.5)", "5 8"),
          Map.entry("Item($v : id, id > 0 && size > 1 && < 5)", "2"),
          Map.entry("Item($v : id, id not in (-1) && size > 1 && < 5)", "2"),
          Map.entry("Item($t : time) Item($v : id, id == $t)", "2"),
          Map.entry("Item(id == 2, $v : time) not Item(1 + $v <= id)", "2"),
          Map.entry("Item(id == 0, $v : size) not Item(time > $v)", ""),
          Map.entry("Item($v : id, time == " + LARGE + "L)", "0"),
          Map.entry("Item($v : id, id * -0.5 < 0)", "1 2"),
          Map.entry(COUNT + "not (Item(id == $v) and Part()) (Part() or Item(ready))", "3"),
          Map.entry(
              COUNT.replace("$v", "$n")
                  + "accumulate(Item($s : size, $n < 3 || id == 2); $v : max($s))",
              "2"),
          Map.entry(
              "accumulate(Part($a : id); $v : count($a)) exists (not Part(id == 1) and not Part(id == 2)) not Part(id == 3)",
              "0"),
          Map.entry(
              "accumulate(Part($a : id); $v : count($a)) exists (forall(Part($b : id) Part(size == $b))) not Part(id == 3)",
              "0"));

  @TempDir private Path temp;

  @Test
  void conditionsMeanWhatTheySay() {
    Map<String, String> found = new TreeMap<>();
    try (RuleSession session = load(CASES.keySet().toArray(String[]::new)).openSession()) {
      insertItems(session);
      for (String conditions : CASES.keySet()) {
        found.put(
            conditions,
            session.facts(Matched.class).stream()
                .filter(match -> match.rule().equals(conditions))
                .map(match -> String.valueOf(match.values().get(0)))
                .sorted()
                .collect(Collectors.joining(" ")));
      }
    }
    assertEquals(new TreeMap<>(CASES), found);
  }

  @Test
  void errorInGeneratedJavaNamesFileLineAndRule() {
    String call = "accumulate(Item($a : id); $n : count($a); $n.intValue() > $v)";
    String text =
        RuleFolderWriter.ruleText("good", "  Item()", "")
            + RuleFolderWriter.ruleText("calls", "  Item($v : id)\n  " + call + "\n  Part()", "")
            + RuleFolderWriter.ruleText("mixes", "  Item($v : size + time)", "");
    Path folder = RuleFolderWriter.writeFolder(temp, "1-a/a.drl", text);

    List<RuleProblem> problems =
        assertThrows(InvalidRulesException.class, () -> TestRuleEngines.loadUncached(folder))
            .problems();

    assertEquals(
        List.of("calls:11:3 " + call, "mixes:18:3 Item($v : size + time)"),
        problems.stream()
            .map(each -> each.rule() + ":" + each.line() + ":" + each.column() + " " + each.found())
            .toList());
    assertTrue(problems.get(0).file().endsWith("1-a/a.drl"));
    assertTrue(problems.get(0).toString().contains("put a `count` before"));
  }

  @Test
  void rejectsFunctionsThatWouldNotGetTheirValue() {
    InvalidRulesException rejected =
        assertThrows(
            InvalidRulesException.class,
            () ->
                load(
                    "Item($x : id) accumulate(Part(); $v : collectSet($x))",
                    "accumulate(Item($a : id) and Part($b : id); $n : count($a), $v : sum($b))"));
    assertEquals(
        List.of("collectSet($x)", "sum($b)"),
        rejected.problems().stream().map(RuleProblem::found).toList());
  }

  @Test
  void rejectsQuantifiedGroupsInAnAccumulate() {
    String rule =
        "accumulate(Item($a : id) and %s (Part(id == $a) and Item(ready)); $v : count($a))";
    InvalidRulesException rejected =
        assertThrows(
            InvalidRulesException.class,
            () -> load(rule.formatted("not"), rule.formatted("exists")));

    assertEquals(
        List.of("not", "exists"), rejected.problems().stream().map(RuleProblem::found).toList());
  }

  @Test
  void errorAtRunTimeShowsConditionAsWritten() {
    try (RuleSession session =
        load("accumulate(Part($a : id); $v : count($a); 6 / $v > 1)").openSession()) {
      InvalidRulesException failure =
          assertThrows(InvalidRulesException.class, () -> insertItems(session));
      assertEquals("6 / $v > 1", failure.problems().get(0).found());
    }
  }

  /** Compiles rules that are named after their conditions. */
  private RuleEngine load(String... rules) {
    StringBuilder text = new StringBuilder("import java.util.List;\n");
    for (String conditions : rules) {
      text.append(
          RuleFolderWriter.ruleText(
              conditions,
              conditions,
              "insertLogical(new Matched(\"" + conditions + "\", List.of($v)));"));
    }
    return TestRuleEngines.loadUncached(
        RuleFolderWriter.writeFolder(temp, "1-a/a.drl", text.toString()));
  }

  /** Inserts items one by one, so that the results of accumulates change. */
  private static void insertItems(RuleSession session) {
    for (Item item :
        List.of(
            new Item(0, 5, LARGE, "a", null, true, List.of()),
            new Item(1, 7, LARGE + 1, "b", null, false, List.of()),
            new Item(2, 2, 2, "c", null, false, List.of()))) {
      session.insertAll(List.of(item));
      session.fireStage("1-a");
    }
  }
}
