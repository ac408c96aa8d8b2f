package dev.drover.rules.check;

import dev.drover.rules.RuleEngine;
import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleNotice;
import dev.drover.rules.upgrade.CompatibilityNotices;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of checking a directory whose rules compile.
 *
 * @param notices what the rules have from an earlier release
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
    RuleFolder rules = RuleFolder.read(folder, unsaved);
    RuleEngine engine = RuleEngine.load(rules);
    engine.openSession().close();
    List<RuleNotice> notices = new ArrayList<>();
    if (!engine.renamingNotices().isEmpty()) {
      notices.addAll(RuleCompiler.findFormerNames(rules));
    }
    notices.addAll(CompatibilityNotices.find(rules));
    return new RuleCheck(engine.catalogue(), notices, LikelyMistakes.find(folder, unsaved));
  }
}
