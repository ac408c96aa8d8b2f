package dev.drover.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Tests the rules that Drover ships with. */
@EnabledIf("rulesExist")
class ShippedRulesTest {
  private static final Path RULES = Path.of("rules");

  static boolean rulesExist() {
    return Files.isDirectory(RULES);
  }

  @Test
  void usesRulesCompiledInTheBuild() {
    RuleFolder folder = RuleFolder.read(RULES);
    PrecompiledRules packaged = PrecompiledRules.find();
    assertNotNull(packaged);
    if (!packaged.rulesHash().equals(folder.hash(packaged.compatibilityHash()))) {
      RuleCompiler.compile(folder); // says what is wrong with them
    }
    assertEquals(folder.hash(packaged.compatibilityHash()), packaged.rulesHash());
    assertFalse(RuleEngine.load(RULES, null).catalogue().rules().isEmpty());
  }

  @Test
  void everyRuleNameIsASentence() {
    for (RuleDescription rule : RuleCatalogue.of(RuleFolder.read(RULES)).rules()) {
      boolean sentence = rule.name().matches("[A-Z\\d`].* .* .*[^.]");
      assertEquals(true, sentence, rule.file() + ":" + rule.line() + ": " + rule.name());
    }
  }
}
