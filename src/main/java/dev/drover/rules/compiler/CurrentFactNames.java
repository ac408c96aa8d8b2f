package dev.drover.rules.compiler;

import dev.drover.rules.source.RuleFolder;
import java.util.ArrayList;
import java.util.List;

/** Rewrites rule files as the compiler reads them, for people to keep. */
public final class CurrentFactNames {
  private CurrentFactNames() {}

  /** Returns the rules with the current names of facts and their fields. Comments remain. */
  public static RuleFolder applyTo(RuleFolder folder) {
    return applyTo(folder, new ArrayList<>());
  }

  static RuleFolder applyTo(RuleFolder folder, List<FormerNameReplacer.FormerNameUse> uses) {
    FormerNameReplacer replacer = new FormerNameReplacer(FactVocabulary.ofModel());
    return new RuleFolder(
        folder.path(),
        folder.files().stream().map(file -> replacer.translate(file, uses)).toList());
  }
}
