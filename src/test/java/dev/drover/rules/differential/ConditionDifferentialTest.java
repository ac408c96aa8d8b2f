package dev.drover.rules.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.model.sample.Item;
import dev.drover.model.sample.Matched;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.RuleSession;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.differential.RuleGenerator.Facts;
import dev.drover.rules.differential.RuleGenerator.GeneratedRule;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the matches of generated rules with those that plain Java finds. {@code
 * -Ddrover.seeds=N} runs more seeds, beginning with {@code -Ddrover.seed}.
 */
@Tag(TestLevel.SWEEPS)
class ConditionDifferentialTest {
  private static final int RULES = 100;
  private static final int MAX_REJECTED = 5;
  private static final int SESSIONS = 12;
  private static final String STAGE = "1-test";

  /** Concludes parts, which later items withdraw, so that conditions also see facts disappear. */
  private static final String PARTS =
      RuleFolderWriter.ruleText(
          "parts",
          "  $i : Item($id : id)\n  not Item(id == $id + 4)",
          "  insertLogical(new Part($id, $i.size(), $i.time(), $i.name(), $i.label(), $i.ready(), $i.tags()));");

  @TempDir private Path temp;

  static LongStream seeds() {
    // Seed 3 has no rejected rule, whose search would take most of the time.
    long first = Long.getLong("drover.seed", 3);
    return LongStream.range(first, first + Long.getLong("drover.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void rulesMatchWhatJavaFinds(long seed) {
    Random random = new Random(seed);
    Map<String, GeneratedRule> rules = RuleGenerator.generate(random, RULES);
    RuleEngine engine = compileAccepted(rules);
    Map<String, String> differences = new LinkedHashMap<>();
    for (int i = 0; i < SESSIONS; i++) {
      compare(engine, rules, createItems(random), differences);
    }
    assertEquals("", String.join("\n", differences.values()), "seed " + seed);
  }

  /** Compiles the rules, and removes the few that Drover rejects with their position. */
  private RuleEngine compileAccepted(Map<String, GeneratedRule> rules) {
    while (true) {
      try {
        return compile(temp, rules);
      } catch (InvalidRulesException rejected) {
        for (RuleProblem problem : rejected.problems()) {
          assertTrue(problem.line() > 0 && problem.rule() != null, problem::toString);
        }
        assertTrue(
            rules.keySet().removeAll(rejected.problems().stream().map(RuleProblem::rule).toList())
                && rules.size() >= RULES - MAX_REJECTED,
            rejected::getMessage);
      }
    }
  }

  static RuleEngine compile(Path folder, Map<String, GeneratedRule> rules) {
    StringBuilder text = new StringBuilder("import java.util.Arrays;\n" + PARTS);
    rules.forEach((name, rule) ->
        text.append(
            RuleFolderWriter.ruleText(
                name,
                "  " + rule.conditions().text(),
                "  insertLogical(new Matched(\"%s\", Arrays.asList(new Object[] {%s})));"
                    .formatted(name, String.join(", ", rule.variables())))));
    return TestRuleEngines.loadUncached(
        RuleFolderWriter.writeFolder(folder, STAGE + "/generated.drl", text.toString()));
  }

  /** Inserts the items in three steps, and compares the matches after each. */
  static void compare(
      RuleEngine engine,
      Map<String, GeneratedRule> rules,
      List<Item> items,
      Map<String, String> differences) {
    try (RuleSession session = engine.openSession()) {
      int inserted = 0;
      for (int count : List.of(items.size() / 3, items.size() * 2 / 3, items.size())) {
        session.insertAll(items.subList(inserted, count));
        session.fireStage(STAGE);
        inserted = count;
        Map<String, Set<String>> found = new HashMap<>();
        for (Matched match : session.facts(Matched.class)) {
          found.computeIfAbsent(match.rule(), none -> new TreeSet<>()).add(format(match.values()));
        }
        List<Item> present = items.subList(0, count);
        rules.forEach((name, rule) -> {
          Set<String> expected = findMatches(rule, present);
          Set<String> actual = found.getOrDefault(name, Set.of());
          if (!expected.equals(actual)) {
            differences.putIfAbsent(
                name,
                "%s%n  of %s%n  Java:   %s%n  Drools: %s%n  for %s"
                    .formatted(
                        rule.conditions().text(), rule.variables(), expected, actual, present));
          }
        });
      }
    }
  }

  private static Set<String> findMatches(GeneratedRule rule, List<Item> items) {
    List<Item> parts =
        items.stream()
            .filter(item -> items.stream().noneMatch(other -> other.id() == item.id() + 4))
            .toList();
    return rule.conditions()
        .matches()
        .apply(new Facts(items, parts), Map.of())
        .map(values -> format(rule.variables().stream().map(values::get).toList()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Formats values so that the order of a set's elements does not matter. */
  private static String format(List<?> values) {
    return values.stream()
        .map(value -> value instanceof Collection<?> all ? new TreeSet<Object>(all) : value)
        .toList()
        .toString();
  }

  /** Creates items with few distinct values, so that comparisons are often true. */
  static List<Item> createItems(Random random) {
    List<String> texts = ExpressionGenerator.TEXTS;
    List<Long> offsets = ExpressionGenerator.OFFSETS;
    List<Item> items = new ArrayList<>();
    for (int id : IntStream.range(0, 1 + random.nextInt(7)).toArray()) {
      items.add(
          new Item(
              id,
              random.nextInt(5) - 1,
              random.nextInt(5) - 1 + offsets.get(random.nextInt(offsets.size())),
              texts.get(random.nextInt(texts.size())),
              random.nextInt(3) == 0 ? null : texts.get(random.nextInt(texts.size())),
              random.nextBoolean(),
              texts.stream().filter(text -> random.nextBoolean()).toList()));
    }
    return items;
  }
}
