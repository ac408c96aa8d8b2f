package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds and removes the fencing levels of a cluster file by the words of {@code pcs}. */
public final class FencingLevelChanges {
  private static final String SECTION = "fencing";
  private static final String DEVICES = "devices";

  private final ClusterDocument document;

  public FencingLevelChanges(ClusterDocument document) {
    this.document = document;
  }

  /**
   * What a level is for: the keys of the cluster file that say so, with their values.
   *
   * @param keys {@code node}, {@code pattern}, or {@code attribute} and {@code value}
   */
  private record Target(Map<String, String> keys) {
    private static final String PATTERN_PREFIX = "regexp%";
    private static final String ATTRIBUTE_PREFIX = "attrib%";

    static Target parse(String word) {
      if (word.startsWith(PATTERN_PREFIX)) {
        return new Target(Map.of("pattern", word.substring(PATTERN_PREFIX.length())));
      }
      if (!word.startsWith(ATTRIBUTE_PREFIX)) {
        return new Target(Map.of("node", word.replaceFirst("^(node)?%", "")));
      }
      String attribute = word.substring(ATTRIBUTE_PREFIX.length());
      int separator = attribute.indexOf('=');
      if (separator < 1) {
        throw new InvalidWordsException(word, "a target such as `attrib%rack=r1`");
      }
      Map<String, String> keys = new LinkedHashMap<>();
      keys.put("attribute", attribute.substring(0, separator));
      keys.put("value", attribute.substring(separator + 1));
      return new Target(keys);
    }

    boolean isOf(YamlNode.Mapping level) {
      return keys.entrySet().stream()
          .allMatch(key -> key.getValue().equals(YamlNodes.getText(level, key.getKey())));
    }
  }

  /** Returns the target of a level as {@code pcs} writes it. */
  public static String targetOf(YamlNode.Mapping level) {
    String pattern = YamlNodes.getText(level, "pattern");
    String attribute = YamlNodes.getText(level, "attribute");
    if (pattern != null) {
      return Target.PATTERN_PREFIX + pattern;
    }
    if (attribute != null) {
      return Target.ATTRIBUTE_PREFIX + attribute + "=" + YamlNodes.getText(level, "value");
    }
    return String.valueOf(YamlNodes.getText(level, "node"));
  }

  /** Returns the names of the devices of a level. */
  public static List<String> devicesOf(YamlNode.Mapping level) {
    return YamlNodes.textItems(YamlNodes.get(level, DEVICES));
  }

  /** Adds a level, or devices to a level that the target already has. */
  public void add(String level, String targetWord, List<String> devices) throws InputException {
    Target target = Target.parse(targetWord);
    List<YamlNode> levels = new ArrayList<>(YamlNodes.items(document.section(SECTION)));
    for (int i = 0; i < levels.size(); i++) {
      if (levels.get(i) instanceof YamlNode.Mapping old
          && target.isOf(old)
          && level.equals(YamlNodes.getText(old, "level"))) {
        Set<String> all = new LinkedHashSet<>(devicesOf(old));
        if (all.addAll(devices)) {
          levels.set(i, YamlNodes.with(old, DEVICES, YamlNodes.texts(List.copyOf(all))));
          document.setItems(SECTION, levels);
          document.addNote(
              "added to the existing level, which now needs " + String.join(", ", all));
        }
        return;
      }
    }
    Map<String, String> keys = new LinkedHashMap<>(target.keys());
    keys.put("level", level);
    document.append(
        SECTION, YamlNodes.with(YamlNodes.texts(keys), DEVICES, YamlNodes.texts(devices)));
  }

  /**
   * Removes all levels that match.
   *
   * @param level null for every level
   * @param targetWord null for every target
   * @param devices exactly the devices of the level; empty for any
   */
  public void remove(@Nullable String level, @Nullable String targetWord, List<String> devices)
      throws InputException {
    Target target = targetWord == null ? null : Target.parse(targetWord);
    Predicate<YamlNode.Mapping> isMeant =
        map ->
            (level == null || level.equals(YamlNodes.getText(map, "level")))
                && (target == null || target.isOf(map))
                && (devices.isEmpty() || devices.equals(devicesOf(map)));
    if (!removeIf(isMeant)) {
      if (level != null && target == null && devices.isEmpty()) {
        throw document.problem(
            new Prose("no such fencing level"), "one that `drover stonith level` lists", null);
      }
      document.addNote("there is no such fencing level: see `drover stonith level`");
    }
  }

  /** Removes levels, and returns whether there were any. */
  boolean removeIf(Predicate<YamlNode.Mapping> isMeant) {
    YamlNode old = document.section(SECTION);
    List<YamlNode> kept = new ArrayList<>(YamlNodes.items(old));
    if (!kept.removeIf(each -> each instanceof YamlNode.Mapping map && isMeant.test(map))) {
      return false;
    }
    document.setSection(SECTION, ClusterDocument.copyOf(old, kept));
    return true;
  }

  /** Returns whether a word is a target, and not a device. */
  public boolean isTarget(String word) {
    return word.contains("%")
        || document.configuration().findNode(word).isPresent()
        || YamlNodes.items(document.section(SECTION)).stream()
            .anyMatch(
                each -> each instanceof YamlNode.Mapping level && targetOf(level).equals(word));
  }
}
