package dev.drover.rules.migration;

import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.rules.source.ManifestEditor;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleResources;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a manifest name today's built-in rules. A renamed rule gets its current name, as does the
 * user's replacement of it. A retired rule gives way to the successors that do only its work.
 */
final class ManifestMigration {
  private final UserFiles files;
  private final List<RuleEdit> edits;

  /** The names of the user's rules, as they are written. */
  private final Set<String> ownNames;

  /** The rules that the manifest already does without, by their current names. */
  private final Set<String> listed = new HashSet<>();

  /** The entries that take the place of each outdated one. */
  private final Map<Entry, List<Entry>> replacements = new LinkedHashMap<>();

  private ManifestMigration(UserFiles files, List<RuleEdit> edits) {
    this.files = files;
    this.edits = edits;
    ownNames =
        RuleCatalogue.of(files.rules()).rules().stream()
            .map(RuleDescription::name)
            .collect(Collectors.toCollection(HashSet::new));
  }

  static void migrate(UserFiles files, List<RuleEdit> edits) {
    files.manifest().ifPresent(manifest -> new ManifestMigration(files, edits).migrate(manifest));
  }

  private void migrate(PolicyManifest manifest) {
    // An entry without its replacement is a mistake, and has never had an effect.
    List<Entry> effective =
        manifest.entries().stream()
            .filter(entry -> entry.change() == Change.DISABLE || hasOwnRule(currentName(entry)))
            .toList();
    effective.forEach(entry -> listed.add(currentName(entry)));
    for (Entry entry : effective) {
      String name = currentName(entry);
      if (RetiredRules.contains(name)) {
        retire(entry);
      } else {
        rename(entry);
      }
    }
    if (!replacements.isEmpty()) {
      files.updateManifest(ManifestEditor.replace(manifest, replacements));
    }
  }

  private static String currentName(Entry entry) {
    return FormerRuleNames.currentName(entry.rule());
  }

  private boolean hasOwnRule(String currentName) {
    return ownNames.stream().map(FormerRuleNames::currentName).anyMatch(currentName::equals);
  }

  private void rename(Entry entry) {
    String name = currentName(entry);
    TextPosition position = entry.position();
    if (!name.equals(entry.rule())) {
      replacements.put(entry, List.of(new Entry(entry.change(), name, entry.reason(), position)));
      edits.add(
          RuleEdit.renaming(
              PolicyManifest.FILE_NAME, position.line(), position.column(), entry.rule(), name));
    }
    if (entry.change() == Change.REPLACE) {
      for (RuleFile file : files.rules().files()) {
        files.update(RuleCatalogue.withEditedRules(file, rule -> renameOwnRule(rule, name)));
      }
    }
  }

  private String renameOwnRule(RuleDescription rule, String name) {
    if (!FormerRuleNames.currentName(rule).equals(name) || !ownNames.add(name)) {
      return rule.text();
    }
    edits.add(RuleEdit.renaming(rule.file(), rule.line(), 1, rule.name(), name));
    return rule.textWithName(name);
  }

  private void retire(Entry entry) {
    String name = currentName(entry);
    List<String> successors = RetiredRules.ownSuccessorsOf(name);
    List<Entry> entries = new ArrayList<>();
    for (String successor : successors) {
      if (listed.add(successor)) {
        Change change = ownNames.contains(successor) ? Change.REPLACE : Change.DISABLE;
        entries.add(new Entry(change, successor, entry.reason(), entry.position()));
      }
    }
    replacements.put(entry, entries);

    StringBuilder change = new StringBuilder("removed the retired rule `" + entry.rule() + "`");
    if (!successors.isEmpty()) {
      change.append(", and disabled ").append(quote(successors)).append(" instead");
    }
    for (String path : RetiredRules.remaindersOf(name)) {
      String added = files.add(path, RuleResources.read("migration/remainders/" + path));
      change.append("; added `").append(added).append("` for the other work of its successors");
    }
    List<String> shared = RetiredRules.sharedSuccessorsOf(name);
    if (!shared.isEmpty()) {
      change.append("; rules with a wider scope still do its work: ").append(quote(shared));
    }
    edits.add(
        new RuleEdit(
            PolicyManifest.FILE_NAME,
            entry.position().line(),
            entry.position().column(),
            entry.rule(),
            successors.isEmpty()
                ? "no entry for this rule, because it is retired"
                : "what has taken its place: " + quote(successors),
            change.toString()));
  }

  private static String quote(List<String> rules) {
    return "`" + String.join("`, `", rules) + "`";
  }
}
