package dev.drover.rules.compiler;

import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.List;

/** Rewrites rule files as the compiler reads them, for people to keep. */
public final class CurrentFactNames {
  private CurrentFactNames() {}

  /** Returns the rules with the current names of facts and their fields. Comments remain. */
  public static RuleFolder applyTo(RuleFolder folder) {
    return applyTo(folder, new ArrayList<>());
  }

  /**
   * Returns a file with the current names of types and constants only. That is much faster, because
   * the rules need not be parsed.
   */
  public static RuleFile applyToTypes(RuleFile file) {
    return new FormerNameReplacer(FactVocabulary.ofModel()).translateTypes(file, new ArrayList<>());
  }

  static RuleFolder applyTo(RuleFolder folder, List<FormerNameReplacer.FormerNameUse> uses) {
    FormerNameReplacer replacer = new FormerNameReplacer(FactVocabulary.ofModel());
    return new RuleFolder(
        folder.path(),
        folder.files().stream().map(file -> replacer.translate(file, uses)).toList());
  }
}
