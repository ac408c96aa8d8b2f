package dev.drover.rules.migration;

import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the names that are to be replaced in one rule file. */
final class TextEdits {
  private record Replacement(String former, String current) {}

  private final RuleFile file;
  private final RuleSourceText source;
  private final Map<Integer, Replacement> byOffset = new TreeMap<>();

  TextEdits(RuleFile file) {
    this.file = file;
    this.source = new RuleSourceText(file.text());
  }

  /** Returns the text with spaces in place of comments and quoted text. */
  String code() {
    return source.code();
  }

  void add(int offset, String former, String current) {
    byOffset.put(offset, new Replacement(former, current));
  }

  /**
   * Returns the file with all replacements.
   *
   * @param edits receives each replacement
   */
  RuleFile apply(List<RuleEdit> edits) {
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (Map.Entry<Integer, Replacement> each : byOffset.entrySet()) {
      int offset = each.getKey();
      Replacement name = each.getValue();
      text.append(file.text(), copied, offset).append(name.current());
      copied = offset + name.former().length();
      edits.add(
          RuleEdit.renaming(
              file.name(),
              source.line(offset),
              source.column(offset),
              name.former(),
              name.current()));
    }
    return file.withText(text.append(file.text(), copied, file.text().length()));
  }
}
