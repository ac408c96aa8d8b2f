package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.drover.format.SpellingSuggestion;
import dev.drover.policy.RuleExample.Case;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests every rule on its own: it fires for the facts of its example, and needs all of them. */
class RuleExamplesTest {
  private static final Path FOLDER = Path.of("src/test/resources/rules");

  private static List<RuleExample> examples() {
    return ExampleReader.readAll(FOLDER, ShippedRules.catalogue().stages());
  }

  @TestFactory
  Stream<DynamicNode> everyRuleNeedsAllFactsOfItsExample() {
    return examples().stream()
        .filter(example -> ShippedRules.catalogue().find(example.rule()).isPresent())
        .map(example -> dynamicContainer(example.rule(), tests(example)));
  }

  private static Stream<DynamicNode> tests(RuleExample example) {
    RuleDescription rule = ShippedRules.catalogue().find(example.rule()).orElseThrow();
    String where = example.file() + ":" + example.line();
    List<DynamicNode> tests = new ArrayList<>();
    tests.add(dynamicTest("fires", () -> fires(rule, example, where)));
    tests.add(dynamicTest("needs every given fact", () -> needsEveryFact(rule, example, where)));
    for (Case silent : example.silent()) {
      tests.add(
          dynamicTest(
              "silent " + silent.difference(),
              () -> {
                Set<String> made = conclusions(rule, silent.given());
                assertTrue(
                    made.isEmpty(),
                    () -> where + ": " + silent.difference() + ": it concludes " + made);
              }));
    }
    return tests.stream();
  }

  private static void fires(RuleDescription rule, RuleExample example, String where) {
    Set<String> expected =
        example.concludes().stream()
            .map(Object::toString)
            .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(expected, conclusions(rule, example.given()), where);
    try (RuleSession session = fire(rule, example.given())) {
      for (Object fact : example.concludes()) {
        assertTrue(
            session.facts(fact.getClass()).contains(fact), () -> where + ": there is no " + fact);
      }
    }
  }

  private static void needsEveryFact(RuleDescription rule, RuleExample example, String where) {
    Set<String> all = conclusions(rule, example.given());
    for (Object fact : example.given()) {
      if (example.given().stream().anyMatch(other -> isAbout(other, fact))) {
        // the other fact contains this one, so it cannot be removed alone
        continue;
      }
      List<Object> rest = new ArrayList<>(example.given());
      rest.remove(fact);
      assertNotEquals(
          all,
          conclusions(rule, rest),
          () -> where + ": without " + fact + " it concludes the same");
    }
  }

  /** Returns whether a fact has the other one as a component. */
  private static boolean isAbout(Object fact, Object part) {
    return Stream.of(fact.getClass().getRecordComponents())
        .anyMatch(
            component -> {
              try {
                return part.equals(component.getAccessor().invoke(fact));
              } catch (ReflectiveOperationException e) {
                throw new AssertionError(e);
              }
            });
  }

  /** Returns the facts that a rule concludes, as text. */
  private static Set<String> conclusions(RuleDescription rule, List<Object> given) {
    try (RuleSession session = fire(rule, given)) {
      return session.conclusions().stream()
          .filter(conclusion -> conclusion.rule().equals(rule.name()))
          .map(conclusion -> String.valueOf(conclusion.fact()))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  private static RuleSession fire(RuleDescription rule, List<Object> given) {
    RuleEngine only = TestRuleEngines.withOnlyRule(ShippedRules.rules(), rule.name());
    RuleSession session = only.openSession();
    session.insertAll(given);
    session.fireStage(rule.stage());
    return session;
  }

  @Test
  void everyExampleBelongsToRuleOfSameFile() {
    List<String> rules =
        ShippedRules.catalogue().rules().stream().map(RuleDescription::name).toList();
    List<String> wrong = new ArrayList<>();
    for (RuleExample example : examples()) {
      String where = example.file() + ":" + example.line() + ": `" + example.rule() + "` ";
      var rule = ShippedRules.catalogue().find(example.rule());
      if (rule.isEmpty()) {
        String near =
            SpellingSuggestion.closest(example.rule(), rules)
                .map(name -> "\nhint: did you mean `" + name + "`?")
                .orElse("");
        wrong.add(where + "is no rule" + near);
      } else if (!rule.get().file().replace(".drl", ".yaml").equals(example.file())) {
        wrong.add(where + "is a rule of " + rule.get().file());
      }
    }
    assertTrue(wrong.isEmpty(), () -> String.join("\n", wrong));
  }

  @Test
  void everyRuleHasFiringAndSilentExample() {
    Set<String> tested =
        examples().stream()
            .filter(each -> !each.silent().isEmpty())
            .map(RuleExample::rule)
            .collect(Collectors.toSet());
    List<String> untested =
        ShippedRules.decidingRules().stream()
            .filter(rule -> !tested.contains(rule.name()))
            .map(rule -> rule.file() + ":" + rule.line() + ": `" + rule.name() + "`")
            .toList();
    assertTrue(
        untested.isEmpty(),
        () -> untested.size() + " rules without a test:\n" + String.join("\n", untested));
  }
}
