package dev.drover.rules.source;

import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.List;

/**
 * Completes a whole copy of the rules of release 0.3.0 or earlier. Those releases kept groups and
 * bundles together without rules, so such a copy alone would split them.
 */
public final class EarlierPlacementRules {
  private static final List<String> FILES = List.of("4-place/bundles.drl", "4-place/groups.drl");

  /** Begins the names of added files, because the copy may have others with the same path. */
  private static final String FILE_PREFIX = "built-in/";

  private EarlierPlacementRules() {}

  /** Returns the rules with the built-in files for groups and bundles, if they are such a copy. */
  public static RuleFolder complete(RuleFolder rules) {
    if (mentions(rules, "LeadingMember")
        || !mentions(rules, "Usable")
        || !rules.hasAllStages()
        || Policy.isAt(rules.path())) {
      return rules;
    }
    List<RuleFile> files = new ArrayList<>(rules.files());
    for (RuleFile file : BuiltInRules.read().files()) {
      if (FILES.contains(file.name())) {
        files.add(
            new RuleFile(file.stage(), FILE_PREFIX + file.name(), file.displayPath(), file.text()));
      }
    }
    files.sort(RuleFile.BY_STAGE);
    return new RuleFolder(rules.path(), List.copyOf(files));
  }

  private static boolean mentions(RuleFolder rules, String fact) {
    return rules.files().stream().anyMatch(file -> file.text().contains(fact + "("));
  }
}
