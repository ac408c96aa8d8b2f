package dev.drover.rules.check;

import dev.drover.rules.RuleDirectory;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.compiler.ShadowedFacts;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleNotice;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The result of checking a directory whose rules compile.
 *
 * @param notices the declared facts whose names an upgrade has given to built-in ones
 */
public record RuleCheck(
    RuleCatalogue catalogue, List<RuleNotice> notices, LikelyMistakes warnings) {
  /**
   * Compiles and checks the rules of a directory.
   *
   * @param unsaved texts that replace those of the files, by their paths below the directory
   * @throws InvalidRulesException if the rules have errors
   */
  public static RuleCheck run(Path folder, Map<String, String> unsaved) {
    RuleEngine engine = RuleEngine.loadUnsaved(folder, unsaved);
    engine.openSession().close();
    List<RuleNotice> notices = ShadowedFacts.describe(RuleDirectory.read(folder, unsaved));
    return new RuleCheck(engine.catalogue(), notices, LikelyMistakes.find(folder, unsaved));
  }
}
