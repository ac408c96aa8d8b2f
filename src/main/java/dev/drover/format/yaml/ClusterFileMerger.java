package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNode.Mapping;
import dev.drover.format.yaml.YamlNode.Sequence;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes between two cluster files to a third one, which was changed as well. Keeps
 * the comments and the form of the third one.
 */
public final class ClusterFileMerger {
  /**
   * The result of a merge.
   *
   * @param text the merged cluster file; the third one if there are conflicts
   * @param conflicts the parts that were changed in both ways, such as {@code resources / web}
   */
  public record MergeResult(String text, List<String> conflicts) {}

  private final List<String> conflicts = new ArrayList<>();

  /** Whether the second file wins where both have changed a part. */
  private final boolean isOverwriting;

  private ClusterFileMerger(boolean isOverwriting) {
    this.isOverwriting = isOverwriting;
  }

  /**
   * Merges two changes of one file.
   *
   * @param base the text that both others come from
   * @param changed the text with the changes to apply
   * @param present the text to which they are applied
   * @throws InputException if a text is invalid, or the merged one
   */
  public static MergeResult merge(String base, String changed, String present)
      throws InputException {
    return merge(new ClusterFileMerger(false), base, changed, present);
  }

  /**
   * Like {@link #merge}, for a present text that says the same as the base in another form. There
   * are no conflicts.
   */
  public static String overwrite(String base, String changed, String present)
      throws InputException {
    return merge(new ClusterFileMerger(true), base, changed, present).text();
  }

  private static MergeResult merge(
      ClusterFileMerger merger, String base, String changed, String present) throws InputException {
    YamlNode baseTree = NamedItems.parse(base);
    YamlNode changedTree = NamedItems.parse(changed);
    String name = "the merged configuration";
    String text =
        YamlEditor.edit(
            present,
            name,
            root -> {
              YamlNode merged =
                  merger.merge("", baseTree, changedTree, NamedItems.withNodeMap(root));
              return merged == null || !merger.conflicts.isEmpty()
                  ? root
                  : NamedItems.withFormerNodeList(merged, root);
            });
    ClusterFileReader.readStored(text, name, mistake -> {});
    return new MergeResult(text, List.copyOf(merger.conflicts));
  }

  /** Merges one part; null means that it does not exist. */
  private @Nullable YamlNode merge(
      String path,
      @Nullable YamlNode base,
      @Nullable YamlNode changed,
      @Nullable YamlNode present) {
    if (YamlEditor.hasSameContent(changed, present) || YamlEditor.hasSameContent(base, changed)) {
      return present;
    }
    if (YamlEditor.hasSameContent(base, present)) {
      return changed;
    }
    if (changed != null && present != null && changed.getClass() == present.getClass()) {
      Optional<Map<String, YamlNode>> baseItems =
          base == null ? Optional.of(Map.of()) : NamedItems.of(base);
      Optional<Map<String, YamlNode>> changedItems = NamedItems.of(changed);
      Optional<Map<String, YamlNode>> presentItems = NamedItems.of(present);
      if (baseItems.isPresent() && changedItems.isPresent() && presentItems.isPresent()) {
        return mergeItems(path, baseItems.get(), changedItems.get(), presentItems.get(), present);
      }
    }
    if (isOverwriting) {
      return changed;
    }
    conflicts.add(path);
    return present;
  }

  private YamlNode mergeItems(
      String path,
      Map<String, YamlNode> base,
      Map<String, YamlNode> changed,
      Map<String, YamlNode> present,
      YamlNode presentNode) {
    Map<String, Entry> merged = new LinkedHashMap<>();
    boolean isList = presentNode instanceof Sequence;
    for (String name : mergedOrder(path, isList, base, changed, present)) {
      YamlNode item =
          merge(
              path.isEmpty() ? name : path + " / " + name,
              base.get(name),
              changed.get(name),
              present.get(name));
      if (item != null) {
        merged.put(name, new Entry(item.position(), item));
      }
    }
    TextPosition position = presentNode.position();
    return isList
        ? new Sequence(merged.values().stream().map(Entry::value).toList(), position)
        : new Mapping(merged, position);
  }

  /** Returns the names of all items. The order of a list matters, for example in a group. */
  private List<String> mergedOrder(
      String path,
      boolean isList,
      Map<String, YamlNode> base,
      Map<String, YamlNode> changed,
      Map<String, YamlNode> present) {
    boolean isReordered = isList && hasOtherOrder(base, changed);
    if (isReordered && !isOverwriting && hasOtherOrder(base, present)) {
      conflicts.add("the order of " + path);
    }
    Map<String, YamlNode> first = isReordered ? changed : present;
    Map<String, YamlNode> second = isReordered ? present : changed;
    List<String> names = new ArrayList<>(first.keySet());
    int previous = -1;
    for (String name : second.keySet()) {
      int index = names.indexOf(name);
      if (index < 0) {
        index = previous + 1;
        names.add(index, name);
      }
      previous = index;
    }
    return names;
  }

  private static boolean hasOtherOrder(Map<String, YamlNode> base, Map<String, YamlNode> other) {
    return !commonNames(base, other).equals(commonNames(other, base));
  }

  private static List<String> commonNames(
      Map<String, YamlNode> ordered, Map<String, YamlNode> others) {
    Set<String> names = new LinkedHashSet<>(ordered.keySet());
    names.retainAll(others.keySet());
    return List.copyOf(names);
  }
}
