package dev.drover.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.FailureIsFatal;
import dev.drover.model.fact.Online;
import dev.drover.model.sample.Seen;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rules that an earlier release accepted and that may still be in the log of a cluster. */
class AcceptedRulesTest {
  @TempDir private Path temp;

  @Test
  void comparisonOfTextWithBooleanDoesNotAffectOtherRules() {
    StringBuilder rules = new StringBuilder("import dev.drover.model.fact.*;\n");
    for (String value : List.of("\"true\"", "\"false\"", "\"x\"", "true", "'true'")) {
      String name = value.replace('"', ' ').strip() + (value.startsWith("\"") ? " as text" : "");
      rules.append(
          RuleFolderWriter.ruleText(
              name,
              "  ClusterOption(name == \"fencing-enabled\", value == " + value + ")",
              "  insertLogical(new Online(\"" + name + "\"));"));
    }
    Path folder = RuleFolderWriter.writeFolder(temp, "1-a/a.drl", rules.toString());
    List<RuleProblem> warnings = new ArrayList<>();

    RuleEngine accepted = RuleEngine.loadAccepted(folder, null, warnings::add);

    assertEquals(List.of("true"), warnings.stream().map(RuleProblem::found).toList());
    try (RuleSession session = accepted.openSession()) {
      session.insertAll(List.of(new ClusterOption("fencing-enabled", "true")));
      session.fireStage("1-a");
      assertEquals(
          Set.of(new Online("true as text"), new Online("true"), new Online("'true'")),
          Set.copyOf(session.facts(Online.class)));
    }
  }

  @Test
  void deepNestingStillLoads() {
    String when = "(".repeat(8) + "Seen(online == true) and Seen()" + ")".repeat(8);
    Path folder =
        RuleFolderWriter.writeFolder(
            temp, "1-a/a.drl", RuleFolderWriter.ruleText("deep", when, ""));
    List<RuleProblem> warnings = new ArrayList<>();

    RuleEngine accepted = RuleEngine.loadAccepted(folder, null, warnings::add);

    assertEquals("more than 8 levels of nesting", warnings.get(0).found().toString());
    try (RuleSession session = accepted.openSession()) {
      session.insertAll(List.of(new Seen("n1", true)));
      assertEquals(1, session.fireStage("1-a"));
    }
  }

  @Test
  void unknownTaskAndSkippedFileKeepTheirMeaning() {
    String rule =
        RuleFolderWriter.ruleText(
            "misspelt", "  Seen()", "  insertLogical(new FailureIsFatal(\"strat\"));");
    Path folder =
        RuleFolderWriter.writeFolder(temp, "1-a/a.drl", "import dev.drover.model.fact.*;\n" + rule);
    List<RuleProblem> warnings = new ArrayList<>();
    RuleEngine.loadAccepted(folder, null, warnings::add);
    RuleFolderWriter.writeFolder(
        temp, "1-a/b/c/d/e.drl", RuleFolderWriter.ruleText("deep", "", ""));

    RuleEngine accepted = RuleEngine.loadAccepted(folder, null, warnings::add);

    assertEquals(
        List.of("strat", "1-a/b/c/d/e.drl"), warnings.stream().map(RuleProblem::found).toList());
    try (RuleSession session = accepted.openSession()) {
      session.insertAll(List.of(new Seen("n1", true)));
      assertEquals(1, session.fireStage("1-a"), "the skipped rule does not fire");
      assertEquals(List.of(new FailureIsFatal("strat")), session.facts(FailureIsFatal.class));
    }
  }

  @Test
  void ruleThatCompilesOnlyAsWrittenDoesNotKeepOthersWrong() {
    String rules =
        RuleFolderWriter.ruleText(
                "misspelt", "  accumulate(Seen($n : node); $all : count($n); $al > 1)", "")
            + RuleFolderWriter.ruleText(
                "compares",
                """
                accumulate(Seen($n : node); $all : count($n))
                accumulate(Seen(online, $o : node); $up : count($o); $all > $up)\
                """,
                "");
    Path folder = RuleFolderWriter.writeFolder(temp, "1-a/a.drl", rules);
    List<RuleProblem> warnings = new ArrayList<>();

    RuleEngine accepted = RuleEngine.loadAccepted(folder, null, warnings::add);

    assertEquals(List.of("misspelt"), warnings.stream().map(RuleProblem::rule).toList());
    try (RuleSession session = accepted.openSession()) {
      session.insertAll(List.of(new Seen("n1", true), new Seen("n2", false)));
      assertEquals(2, session.fireStage("1-a"), "both rules fire");
    }
  }
}
