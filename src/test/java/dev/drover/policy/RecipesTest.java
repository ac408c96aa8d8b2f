package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.rules.compiler.SuspiciousRuleFinder;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests that the rules in docs/recipes.md do what the page says, exactly as they are written there.
 */
class RecipesTest {
  @TestFactory
  Stream<DynamicTest> everyScenarioHolds() {
    return Recipes.runs().stream()
        .map(run -> DynamicTest.dynamicTest(run.name(), run::assertPassesStrictly));
  }

  @Test
  @Tag(TestLevel.LINT)
  void checksFindNothingSuspicious() throws IOException {
    RuleFolder shipped = RuleFolder.read(ShippedRules.RULES);
    List<RuleFile> files = new ArrayList<>(shipped.files());
    Recipes.files()
        .forEach((name, text) ->
            files.add(new RuleFile(name.substring(0, name.indexOf('/')), name, name, text)));
    assertTrue(files.size() > shipped.files().size(), "the page has no rules");
    assertEquals(
        List.of(),
        SuspiciousRuleFinder.of(shipped).find(new RuleFolder(ShippedRules.RULES, files)));
  }
}
