package dev.drover.rules.migration;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlEditor;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.Mapping;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.PolicyManifest.Entry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces entries in the text of a manifest, and keeps its comments and layout. */
final class ManifestEditor {
  private static final String RULE = "rule";
  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)(#.*)");

  private ManifestEditor() {}

  /** Returns the text of a manifest with other entries in place of some. */
  static String replace(PolicyManifest manifest, Map<Entry, List<Entry>> replacements) {
    String text = manifest.text();
    try {
      String edited =
          YamlEditor.edit(
              text, manifest.displayPath(), root -> replace(YamlNodes.asMap(root), replacements));
      return withLostComments(edited, text);
    } catch (InputException unusualYaml) {
      // The manifest has been parsed, so the same tree on one line has the same meaning.
      return writeAnew(manifest, replacements);
    }
  }

  private static YamlNode replace(Mapping root, Map<Entry, List<Entry>> replacements) {
    Map<Change, List<YamlNode>> lists = new EnumMap<>(Change.class);
    for (Change change : Change.values()) {
      for (YamlNode item : itemsOf(root, change)) {
        Optional<List<Entry>> entries = findReplacement(change, item, replacements);
        if (entries.isEmpty()) {
          listOf(change, lists).add(item);
        }
        for (Entry entry : entries.orElse(List.of())) {
          listOf(entry.change(), lists).add(withRule(item, entry.rule()));
        }
      }
    }
    Mapping edited = root;
    for (Change change : Change.values()) {
      List<YamlNode> items = listOf(change, lists);
      if (!items.equals(itemsOf(root, change))) {
        edited = YamlNodes.with(edited, change.key(), YamlNodes.list(items));
      }
    }
    return edited;
  }

  private static List<YamlNode> itemsOf(Mapping root, Change change) {
    return YamlNodes.items(YamlNodes.get(root, change.key())).stream()
        .filter(item -> !(item instanceof YamlNode.Scalar empty && empty.isMissing()))
        .toList();
  }

  private static List<YamlNode> listOf(Change change, Map<Change, List<YamlNode>> lists) {
    return lists.computeIfAbsent(change, unused -> new ArrayList<>());
  }

  private static Optional<List<Entry>> findReplacement(
      Change change, YamlNode item, Map<Entry, List<Entry>> replacements) {
    YamlNode rule = item instanceof Mapping map ? YamlNodes.get(map, RULE) : item;
    return replacements.entrySet().stream()
        .filter(each -> each.getKey().change() == change)
        .filter(each ->
            rule instanceof YamlNode.Scalar name
                && each.getKey().rule().equals(name.value().strip()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static YamlNode withRule(YamlNode item, String rule) {
    return item instanceof Mapping map
        ? YamlNodes.with(map, RULE, YamlNodes.text(rule))
        : YamlNodes.text(rule);
  }

  /** Appends the comments that were removed together with their entries. */
  private static String withLostComments(String edited, String original) {
    String lineBreak = original.contains("\r\n") ? "\r\n" : "\n";
    String lost =
        original
            .lines()
            .flatMap(line -> COMMENT.matcher(line).results())
            .map(comment -> comment.group(1))
            .filter(comment -> !edited.contains(comment))
            .map(comment -> comment + lineBreak)
            .collect(Collectors.joining());
    return lost.isEmpty() ? edited : edited.stripTrailing() + lineBreak + lost;
  }

  private static String writeAnew(PolicyManifest manifest, Map<Entry, List<Entry>> replacements) {
    try {
      YamlNode root =
          YamlTreeReader.parse(manifest.text(), new ProblemCollector(manifest.displayPath()));
      String line = YamlNodes.toLine(replace(YamlNodes.asMap(root), replacements));
      return withLostComments(line + "\n", manifest.text());
    } catch (InputException impossible) {
      throw new IllegalStateException("a manifest with entries is not YAML", impossible);
    }
  }
}
