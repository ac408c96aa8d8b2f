package dev.drover.rules.migration;

import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.StoredRules;
import java.util.Map;
import java.util.Optional;

/** Holds a user's files while they are migrated. A file keeps its kind of line breaks. */
final class UserFiles {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final Map<String, String> texts;

  UserFiles(StoredRules stored) {
    texts = stored.toFiles();
  }

  StoredRules toStoredRules() {
    return StoredRules.ofFiles(texts);
  }

  RuleFolder rules() {
    return toStoredRules().ruleFiles();
  }

  Optional<PolicyManifest> manifest() {
    return Optional.ofNullable(texts.get(PolicyManifest.FILE_NAME))
        .map(text -> PolicyManifest.parse(text, PolicyManifest.FILE_NAME));
  }

  void updateManifest(String text) {
    texts.put(PolicyManifest.FILE_NAME, text);
  }

  /** Takes over the text of one of {@link #rules}. */
  void update(RuleFile file) {
    String old = texts.getOrDefault(file.name(), "");
    String start = old.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "";
    if (!old.replace("\r\n", "\n").equals(start + file.text())) {
      String text = old.contains("\r\n") ? file.text().replace("\n", "\r\n") : file.text();
      texts.put(file.name(), start + text);
    }
  }

  /** Adds a rule file, and returns its path. That differs if the user has a file with that path. */
  String add(String path, String text) {
    String unused = path;
    for (int number = 2; texts.containsKey(unused) && !text.equals(texts.get(unused)); number++) {
      unused = path.replace(".drl", "-" + number + ".drl");
    }
    texts.put(unused, text);
    return unused;
  }
}
