package dev.drover.rules;

import static dev.drover.rules.RuleFolderWriter.ruleText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.sample.Isolate;
import dev.drover.model.sample.Seen;
import dev.drover.model.sample.Usable;
import dev.drover.rules.compiler.RuleCompiler.Strictness;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kie.api.KieBase;
import org.kie.api.runtime.KieSession;

/** Compares sessions that withhold facts from dormant rules with those of unchanged Drools. */
class DeferredPropagationTest {
  /** Each kind of condition, with patterns that are shared, concluded, or never matched. */
  private static final List<String> CONDITIONS =
      List.of(
          "Seen($n : node) Usable(node == $n)",
          "Usable($n : node) Seen(node != $n, !online)",
          "Seen($n : node) not Usable(node == $n)",
          "Seen($n : node) not Usable() Seen(node == \"c\")",
          "Seen($n : node) exists Usable(node == \"b\")",
          "not Usable(node == \"a\") Seen($n : node, online)",
          "Seen($n : node) not (Usable(node == $n) and Seen(node == \"c\"))",
          "Seen($n : node) exists (Usable(node == $n) and not Seen(node == \"c\"))",
          "Seen($n : node) (Usable(node == \"c\") or Seen(node == \"b\", !online))",
          "Seen($n : node) accumulate(Usable($u : node); $c : count($u); $c == 0)",
          "Seen($n : node) accumulate(Usable($u : node) and Seen(node == $u); $c : count($u); $c > 1)",
          "Seen($n : node, node == \"a\") Seen(node == \"b\") Seen(node == \"c\")");

  @TempDir private Path temp;

  @Test
  void concludesTheSameWheneverFactsArriveOrAreRetracted() {
    StringBuilder rules = new StringBuilder();
    for (int i = 0; i < CONDITIONS.size(); i++) {
      rules.append(
          ruleText("rule " + i, CONDITIONS.get(i), "insertLogical(new Isolate($n, " + i + "));"));
    }
    RuleFolderWriter.writeFolder(
        temp,
        "1-a/a.drl",
        ruleText(
            "usable until found offline",
            "Seen($n : node, online) not Seen(node == $n, !online)",
            "insertLogical(new Usable($n));"),
        "2-b/b.drl",
        rules.toString());
    RuleEngine engine = RuleEngine.load(temp, null);
    KieBase unchanged =
        IncrementalCompiler.load(
                RuleFolder.read(temp), Strictness.NEW_RULES, PrecompiledRules.find(), null)
            .models()
            .load(stage -> true)
            .build(null);
    Set<String> fired = new HashSet<>();
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      List<Seen> facts = new ArrayList<>();
      List.of("a", "b", "c")
          .forEach(node -> facts.addAll(List.of(new Seen(node, true), new Seen(node, false))));
      Collections.shuffle(facts, random);
      KieSession expected = unchanged.newKieSession();
      try (RuleSession session = engine.openSession()) {
        for (Seen fact : facts) {
          session.insertAll(List.of(fact));
          expected.insert(fact);
          for (String stage : List.of("1-a", "2-b").subList(0, random.nextInt(3))) {
            session.fireStage(stage);
            expected.getAgenda().getAgendaGroup(stage).setFocus();
            expected.fireAllRules();
          }
          List<Object> all = new ArrayList<>(expected.getObjects());
          assertThat(session.facts(Object.class))
              .as("round %d: %s", round, facts)
              .containsExactlyInAnyOrderElementsOf(all);
          assertThat(session.facts(Usable.class))
              .hasSameSizeAs(all.stream().filter(Usable.class::isInstance).toList());
          session.facts(Isolate.class).forEach(each -> fired.add("rule " + each.spares()));
        }
      }
      expected.dispose();
    }
    assertThat(fired).hasSameSizeAs(CONDITIONS);
  }
}
