package dev.drover.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.model.plan.Decision.Derivation;
import dev.drover.model.sample.Isolate;
import dev.drover.model.sample.Seen;
import dev.drover.model.sample.Usable;
import dev.drover.rules.source.InvalidRulesException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleSessionTest {
  @TempDir private Path temp;

  private static final RuleEngine RULES =
      RuleEngine.load(Path.of("src/test/resources/rules/small"), null);

  @Test
  void firesStagesInOrderAndExplainsEachConclusion() {
    try (RuleSession session = RULES.openSession()) {
      session.insertAll(List.of(new Seen("n1", true), new Seen("n2", false)));

      assertEquals(1, session.fireStage("1-assess"));
      assertEquals(List.of(new Usable("n1")), session.facts(Usable.class));
      assertEquals(List.of(), session.facts(Isolate.class), "the next stage waits for its turn");

      assertEquals(1, session.fireStage("2-fence"));
      assertEquals(List.of(new Isolate("n2", 1)), session.facts(Isolate.class));
      assertEquals(
          List.of(
              new Derivation(
                  "Usable[node=n1]",
                  "A node that is online is usable",
                  List.of("Seen[node=n1, online=true]")),
              new Derivation(
                  "Isolate[node=n2, spares=1]",
                  "A node that is not usable is fenced where another is left",
                  List.of("Seen[node=n2, online=false]", "1"))),
          session.conclusions().stream().map(Conclusion::toDerivation).toList());
    }
  }

  @Test
  void firesStageAgainForNewFacts() {
    try (RuleSession session = RULES.openSession()) {
      session.insertAll(List.of(new Seen("n1", true)));
      assertEquals(1, session.fireStage("1-assess"));
      assertEquals(0, session.fireStage("1-assess"));
      session.insertAll(List.of(new Seen("n2", true)));
      assertEquals(1, session.fireStage("1-assess"));
    }
  }

  @Test
  void cancellationEndsAStageAndLeavesNothingToTheNextSession() {
    List<Seen> nodes = IntStream.range(0, 5000).mapToObj(n -> new Seen("n" + n, true)).toList();
    try (RuleSession session = RULES.openSession()) {
      session.insertAll(nodes);

      assertThrows(
          CancellationException.class,
          () ->
              Cancellation.runUntil(
                  () -> !session.facts(Usable.class).isEmpty(),
                  () -> session.fireStage("1-assess")));
      assertEquals(1000, session.facts(Usable.class).size());
    }
    try (RuleSession session = RULES.openSession()) {
      session.insertAll(nodes);
      assertEquals(5000, session.fireStage("1-assess"));
    }
  }

  @Test
  void sessionsDoNotShareFacts() {
    try (RuleSession one = RULES.openSession();
        RuleSession other = RULES.openSession()) {
      one.insertAll(List.of(new Seen("n1", true)));
      one.fireStage("1-assess");
      other.fireStage("1-assess");
      assertEquals(List.of(), other.facts(Usable.class));
    }
  }

  @Test
  void rejectsUnknownStage() {
    try (RuleSession session = RULES.openSession()) {
      InvalidRulesException problem =
          assertThrows(InvalidRulesException.class, () -> session.fireStage("3-score"));
      assertEquals(
          "rules: found `1-assess`, `2-fence`, expected a stage `3-score`", problem.getMessage());
    }
  }

  @Test
  void stopsEndlessRules() {
    Path endless =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/a.drl",
            RuleFolderWriter.ruleText(
                "Each fact makes the next",
                "  Isolate($n : node, $s : spares)",
                "  insertLogical(new Isolate($n, $s + 1));"));
    try (RuleSession session = RuleEngine.load(endless, null).openSession(1_000)) {
      session.insertAll(List.of(new Isolate("n1", 0)));
      InvalidRulesException problem =
          assertThrows(InvalidRulesException.class, () -> session.fireStage("1-a"));
      assertEquals(
          endless.resolve("1-a/a.drl")
              + ":2: found 1020 firings, the last because of [Isolate[node=n1, spares=1019]],"
              + " expected rules that terminate in rule `Each fact makes the next`\n"
              + "hint: check whether it concludes a fact that makes it fire again",
          problem.getMessage());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "Isolate($n : node, 10 / spares > 1) ~ ~ :4: found `10 / spares > 1`, expected a condition without an error, but it threw `ArithmeticException: / by zero`",
        "Isolate($n : node, $s : spares) ~ insertLogical(new Isolate($n, 10 / $s)); ~ :2: found `ArithmeticException: / by zero for [Isolate[node=n1, spares=0]]`, expected a conclusion without an error",
      })
  void namesRuleWithAnError(String when, String then, String message) {
    Path rules =
        RuleFolderWriter.writeFolder(
            temp,
            "1-a/a.drl",
            RuleFolderWriter.ruleText("Divides", when, then == null ? "" : then));
    try (RuleSession session = RuleEngine.load(rules, null).openSession()) {
      session.insertAll(List.of(new Isolate("n1", 0)));
      InvalidRulesException problem =
          assertThrows(InvalidRulesException.class, () -> session.fireStage("1-a"));
      assertEquals(
          rules.resolve("1-a/a.drl") + message + " in rule `Divides`", problem.getMessage());
    }
  }
}
