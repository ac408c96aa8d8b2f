package dev.drover.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.sample.Seen;
import dev.drover.rules.compiler.RuleConditions;
import dev.drover.rules.compiler.RuleConditions.WrittenCondition;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.drools.model.Model;
import org.drools.model.Rule;
import org.junit.jupiter.api.Test;

class RuleCoverageTest {
  @Test
  void knowsWhichRulesFiredAndHowFarConditionsWereTrue() {
    RuleCoverage coverage = new RuleCoverage();
    RuleEngine engine =
        RuleEngine.loadWithCoverage(Path.of("src/test/resources/rules/small"), coverage);
    try (RuleSession session = engine.openSession()) {
      session.insertAll(List.of(new Seen("n2", false)));
      assertEquals(0, session.fireStage("1-assess"));
      assertEquals(0, session.fireStage("2-fence"));
    }
    RuleDescription fencing =
        engine
            .catalogue()
            .find("A node that is not usable is fenced where another is left")
            .orElseThrow();
    assertFalse(coverage.hasFired(fencing));
    assertEquals(2, coverage.countTrueConditions(fencing));
    try (RuleSession session = engine.openSession()) {
      session.insertAll(List.of(new Seen("n1", true), new Seen("n2", false)));
      session.fireStage("1-assess");
      session.fireStage("2-fence");
    }
    assertTrue(coverage.hasFired(fencing));
  }

  /** Otherwise a report would quote the wrong condition. */
  @Test
  void compiledRulesHaveTheConditionsThatAreWritten() throws ReflectiveOperationException {
    Map<String, List<WrittenCondition>> written =
        RuleConditions.read(RuleFolder.read(Path.of("rules")));
    for (String name : PrecompiledRules.find().modelClasses(stage -> true)) {
      Model model = (Model) Class.forName(name).getDeclaredConstructor().newInstance();
      for (Rule rule : model.getRules()) {
        assertEquals(
            written.get(rule.getName()).size(),
            RuleCoverage.conditionEnds(rule).size(),
            rule.getName());
      }
    }
  }
}
