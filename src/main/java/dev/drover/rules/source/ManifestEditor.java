package dev.drover.rules.source;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlEditor;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.Mapping;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.PolicyManifest.Entry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changes entries in the text of a manifest, and keeps its comments and layout. */
public final class ManifestEditor {
  private static final String RULE = "rule";
  private static final String REASON = "reason";
  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)(#.*)");

  private ManifestEditor() {}

  /** Returns the text of a manifest with other entries in place of some. */
  public static String replace(PolicyManifest manifest, Map<Entry, List<Entry>> replacements) {
    return edit(manifest, root -> replace(root, replacements));
  }

  /**
   * Returns the text of a valid manifest that lists a rule under {@code replace}.
   *
   * @param reason null to keep the reason of an existing entry
   */
  public static String addReplacement(
      PolicyManifest manifest, String rule, @Nullable String reason) {
    String text = manifest.text();
    if (PolicyManifest.hasContent(text)) {
      return edit(manifest, root -> addReplacement(root, rule, reason));
    }
    String lineBreak = lineBreakOf(text);
    String separator = text.isEmpty() || text.endsWith("\n") ? "" : lineBreak;
    String withKey = text + separator + Change.REPLACE.key() + ":" + lineBreak;
    return addReplacement(PolicyManifest.parse(withKey, manifest.displayPath()), rule, reason);
  }

  private static YamlNode addReplacement(Mapping root, String rule, @Nullable String reason) {
    List<YamlNode> items = new ArrayList<>(itemsOf(root, Change.REPLACE));
    int index = items.stream().map(ManifestEditor::ruleOf).toList().indexOf(rule);
    if (index < 0) {
      index = items.size();
      items.add(YamlNodes.texts(Map.of(RULE, rule)));
    }
    if (reason != null) {
      Mapping entry = YamlNodes.with(YamlNodes.asMap(items.get(index)), RULE, YamlNodes.text(rule));
      items.set(index, YamlNodes.with(entry, REASON, YamlNodes.text(reason)));
    }
    return YamlNodes.with(root, Change.REPLACE.key(), YamlNodes.list(items));
  }

  private static String edit(PolicyManifest manifest, Function<Mapping, YamlNode> change) {
    String text = manifest.text();
    try {
      String edited =
          YamlEditor.edit(
              text, manifest.displayPath(), root -> change.apply(YamlNodes.asMap(root)));
      return withLostComments(edited, text);
    } catch (InputException unusualYaml) {
      // The manifest has been parsed, so the same tree on one line has the same meaning.
      return writeAnew(manifest, change);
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
    return replacements.entrySet().stream()
        .filter(each -> each.getKey().change() == change)
        .filter(each -> each.getKey().rule().equals(ruleOf(item)))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static String ruleOf(YamlNode item) {
    YamlNode rule = item instanceof Mapping map ? YamlNodes.get(map, RULE) : item;
    return rule instanceof YamlNode.Scalar name ? name.value().strip() : "";
  }

  private static YamlNode withRule(YamlNode item, String rule) {
    return item instanceof Mapping map
        ? YamlNodes.with(map, RULE, YamlNodes.text(rule))
        : YamlNodes.text(rule);
  }

  /** Appends the comments that were removed together with their entries. */
  private static String withLostComments(String edited, String original) {
    String lineBreak = lineBreakOf(original);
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

  private static String lineBreakOf(String text) {
    return text.contains("\r\n") ? "\r\n" : "\n";
  }

  private static String writeAnew(PolicyManifest manifest, Function<Mapping, YamlNode> change) {
    try {
      YamlNode root =
          YamlTreeReader.parse(manifest.text(), new ProblemCollector(manifest.displayPath()));
      String line = YamlNodes.toLine(change.apply(YamlNodes.asMap(root)));
      return withLostComments(line + "\n", manifest.text());
    } catch (InputException impossible) {
      throw new IllegalStateException("a manifest with entries is not YAML", impossible);
    }
  }
}
