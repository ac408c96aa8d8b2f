package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlPartList.Part;
import dev.drover.format.yaml.YamlSource.Extent;
import dev.drover.format.yaml.YamlSource.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Changes a YAML text, and keeps everything else: comments, order, quotes and indentation.
 * SnakeYAML would not preserve that layout.
 *
 * <p>A change is a function from the old tree to the new one. Nodes that both trees share keep
 * their text, also at another place. The new text is parsed again and must give the new tree.
 */
public final class YamlEditor {
  /** Computes a new tree. It may contain nodes of the old one. */
  @FunctionalInterface
  public interface Change {
    /**
     * Returns the tree after the change; the same object if there is none.
     *
     * @throws InputException if the change does not fit the tree
     */
    YamlNode apply(YamlNode root) throws InputException;
  }

  private final YamlSource source;
  private final YamlRenderer renderer;
  private final YamlSplices splices;

  private YamlEditor(YamlSource source) {
    this.source = source;
    renderer = new YamlRenderer(source);
    splices = new YamlSplices(source);
  }

  /**
   * Changes a text.
   *
   * @param name the name of the text in problems
   * @throws InputException if the text is not YAML, the change does not fit, or the text is written
   *     in a way that cannot be changed
   */
  public static String edit(String text, String name, Change change) throws InputException {
    YamlSource source = new YamlSource(text, name);
    YamlNode edited = change.apply(source.root());
    if (edited == source.root()) {
      return text;
    }
    YamlEditor editor = new YamlEditor(source);
    editor.compare(source.root(), edited);
    String result = editor.splices.apply();
    if (hasContent(result, name, edited)) {
      return result;
    }
    if (!source.aliases().isEmpty()) {
      // The change affects an anchored node, which must stay the same where an alias repeats it.
      return edit(new YamlEditor(source).expandAliases(), name, change);
    }
    throw new InputException(
        name,
        new Prose("YAML that this command cannot edit"),
        "plain YAML",
        "change the file in an editor");
  }

  private static boolean hasContent(String text, String name, YamlNode expected) {
    try {
      return hasSameContent(new YamlSource(text, name).root(), expected);
    } catch (InputException notYaml) {
      return false;
    }
  }

  /** Returns whether two trees have the same content. The order of keys in a map has no meaning. */
  static boolean hasSameContent(@Nullable YamlNode one, @Nullable YamlNode other) {
    if (one == null || other == null) {
      return one == other;
    }
    if (one instanceof YamlNode.Mapping map && other instanceof YamlNode.Mapping otherMap) {
      Set<String> keys = map.entries().keySet();
      return keys.equals(otherMap.entries().keySet())
          && keys.stream()
              .allMatch(
                  key -> hasSameContent(YamlNodes.get(map, key), YamlNodes.get(otherMap, key)));
    }
    if (one instanceof YamlNode.Sequence list && other instanceof YamlNode.Sequence otherList) {
      return haveSameContent(list.items(), otherList.items());
    }
    return one instanceof YamlNode.Scalar text
        && other instanceof YamlNode.Scalar otherText
        && text.value().equals(otherText.value())
        && text.isMissing() == otherText.isMissing();
  }

  private static boolean haveSameContent(List<YamlNode> nodes, List<YamlNode> others) {
    return nodes.size() == others.size()
        && IntStream.range(0, nodes.size())
            .allMatch(i -> hasSameContent(nodes.get(i), others.get(i)));
  }

  private String expandAliases() {
    for (YamlNode alias : source.aliases()) {
      Extent extent = source.extent(alias);
      splices.replace(extent.start(), extent.end(), () -> renderer.inlineContent(alias));
    }
    return splices.apply();
  }

  /** Finds the changes between a node and its new version at the same place. */
  private void compare(YamlNode old, YamlNode edited) {
    if (!compareParts(old, edited)) {
      replace(old, edited);
    }
  }

  /**
   * Finds the changes inside of a node.
   *
   * @return false if the node must be replaced as a whole
   */
  private boolean compareParts(YamlNode old, YamlNode edited) {
    if (old == edited || (old instanceof YamlNode.Scalar && hasSameContent(old, edited))) {
      return true;
    }
    Form form = source.extent(old).form();
    if (form == Form.ALIAS) {
      return false;
    }
    if (old instanceof YamlNode.Mapping map && edited instanceof YamlNode.Mapping editedMap) {
      return isVersionOf(editedMap, map) && compareEntries(map, editedMap, form);
    }
    return old instanceof YamlNode.Sequence list
        && edited instanceof YamlNode.Sequence editedList
        && compareItems(list, editedList, form);
  }

  private void replace(YamlNode old, YamlNode edited) {
    Extent extent = source.extent(old);
    boolean hasOwnLines = extent.form() == Form.BLOCK;
    splices.replace(
        extent.start(),
        hasOwnLines ? source.endWithComment(extent.end()) : extent.end(),
        () -> replacement(extent, edited));
  }

  private String replacement(Extent old, YamlNode edited) {
    boolean isQuoted = old.start() < old.end() && "\"'".indexOf(source.charAt(old.start())) >= 0;
    if (isQuoted && edited instanceof YamlNode.Scalar text) {
      return YamlRenderer.quoted(text.value());
    }
    String text =
        old.form() == Form.BLOCK
            ? renderer.block(edited, source.column(old.start()))
            : renderer.inline(edited);
    boolean isMissing = old.start() == old.end();
    return isMissing ? " " + text : text;
  }

  /** Returns whether two maps share an entry or begin with the same key. */
  private static boolean isVersionOf(YamlNode.Mapping edited, YamlNode.Mapping old) {
    if (edited.entries().isEmpty() || old.entries().isEmpty()) {
      return false;
    }
    return firstKey(edited).equals(firstKey(old)) || sharesEntry(edited, old);
  }

  private static String firstKey(YamlNode.Mapping map) {
    return map.entries().keySet().iterator().next();
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged entry is the same object
  private static boolean sharesEntry(YamlNode one, YamlNode other) {
    return one instanceof YamlNode.Mapping map
        && other instanceof YamlNode.Mapping otherMap
        && map.entries().entrySet().stream()
            .anyMatch(entry -> otherMap.entries().get(entry.getKey()) == entry.getValue());
  }

  private YamlPartList createParts(List<Part> parts, Form form) {
    return form == Form.BLOCK
        ? new YamlPartList.OnLines(source, splices, renderer, parts)
        : new YamlPartList.InBrackets(source, splices, parts);
  }

  private boolean compareEntries(YamlNode.Mapping old, YamlNode.Mapping edited, Form form) {
    List<String> keys = List.copyOf(old.entries().keySet());
    List<Part> parts = new ArrayList<>();
    old.entries()
        .forEach((key, entry) ->
            parts.add(
                new Part(
                    entry.value(),
                    source.keyStart(entry),
                    source.extent(entry.value()).end(),
                    edited.entries().containsKey(key))));
    YamlPartList partList = createParts(parts, form);
    partList.deleteRemoved();
    int column = source.column(parts.get(0).start());
    int previous = -1;
    for (Map.Entry<String, Entry> each : edited.entries().entrySet()) {
      Entry before = old.entries().get(each.getKey());
      YamlNode value = each.getValue().value();
      if (before != null) {
        previous = keys.indexOf(each.getKey());
        compareValues(before, value, form, column);
      } else if (form == Form.BLOCK) {
        partList.insertAfter(previous, () -> renderer.entry(each.getKey(), value, column));
      } else {
        partList.insertAfter(
            previous, () -> YamlRenderer.scalar(each.getKey()) + ": " + renderer.inline(value));
      }
    }
    return true;
  }

  private void compareValues(Entry old, YamlNode edited, Form form, int column) {
    if (compareParts(old.value(), edited)) {
      return;
    }
    boolean replacesTextByText =
        old.value() instanceof YamlNode.Scalar
            && edited instanceof YamlNode.Scalar
            && !source.contains(edited)
            && source.extent(old.value()).form() == Form.INLINE;
    if (form == Form.BLOCK && !replacesTextByText) {
      int colonEnd = source.colonEnd(old);
      int end = source.extent(old.value()).end();
      splices.replace(
          colonEnd,
          source.endWithComment(end),
          () ->
              withComment(
                  renderer.value(edited, column, source.column(colonEnd)),
                  source.slice(end, source.endWithComment(end))));
    } else {
      replace(old.value(), edited);
    }
  }

  /** Adds the comment of an old value to the first line, unless a text begins there. */
  private String withComment(String value, String comment) {
    boolean hasOneLine = !value.contains("\n");
    if (hasOneLine) {
      return value + comment;
    }
    return value.startsWith(source.lineBreak()) ? comment + value : value;
  }

  private boolean compareItems(YamlNode.Sequence old, YamlNode.Sequence edited, Form form) {
    int[] matches = matchItems(old.items(), edited.items());
    if (Arrays.stream(matches).allMatch(match -> match < 0)) {
      return false; // one of the lists is empty
    }
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < old.items().size(); i++) {
      int index = i;
      YamlNode item = old.items().get(i);
      Extent extent = source.extent(item);
      Integer start = form == Form.BLOCK ? source.hyphen(item) : Integer.valueOf(extent.start());
      if (start == null) {
        return false;
      }
      boolean isKept = Arrays.stream(matches).anyMatch(match -> match == index);
      parts.add(new Part(item, start, extent.end(), isKept));
    }
    YamlPartList partList = createParts(parts, form);
    partList.deleteRemoved();
    int column = source.column(parts.get(0).start());
    int previous = -1;
    for (int i = 0; i < matches.length; i++) {
      YamlNode item = edited.items().get(i);
      if (matches[i] >= 0) {
        previous = matches[i];
        compare(old.items().get(previous), item);
      } else if (form == Form.BLOCK) {
        YamlNode neighbour = old.items().get(Math.max(0, previous));
        boolean prefersLines = source.extent(neighbour).form() == Form.BLOCK;
        partList.insertAfter(previous, () -> renderer.item(item, column, prefersLines));
      } else {
        partList.insertAfter(previous, () -> renderer.inline(item));
      }
    }
    return true;
  }

  /**
   * Finds the old version of each item of a new list, in the order of the old list.
   *
   * @return an index for each new item; -1 if it is new or comes from another place
   */
  private static int[] matchItems(List<YamlNode> old, List<YamlNode> edited) {
    IdentityHashMap<YamlNode, Integer> oldIndexes = new IdentityHashMap<>();
    for (int i = 0; i < old.size(); i++) {
      oldIndexes.put(old.get(i), i);
    }
    int[] matches = new int[edited.size()];
    int last = -1;
    for (int i = 0; i < matches.length; i++) {
      int index = oldIndexes.getOrDefault(edited.get(i), -1);
      matches[i] = index > last ? index : -1;
      last = Math.max(last, index);
    }
    int start = 0;
    int oldStart = 0;
    for (int end = 0; end <= matches.length; end++) {
      if (end == matches.length || matches[end] >= 0) {
        int oldEnd = end == matches.length ? old.size() : matches[end];
        matchChangedItems(old, oldStart, oldEnd, edited, start, end, matches);
        start = end + 1;
        oldStart = oldEnd + 1;
      }
    }
    return matches;
  }

  /** Matches the items of two ranges, between which no item is the same. */
  private static void matchChangedItems(
      List<YamlNode> old,
      int oldStart,
      int oldEnd,
      List<YamlNode> edited,
      int start,
      int end,
      int[] matches) {
    boolean hasSameLength = oldEnd - oldStart == end - start;
    int next = oldStart;
    for (int i = start; i < end; i++) {
      for (int candidate = next; candidate < oldEnd; candidate++) {
        if (hasSameLength || sharesEntry(old.get(candidate), edited.get(i))) {
          matches[i] = candidate;
          next = candidate + 1;
          break;
        }
      }
    }
    if (next == oldStart && oldStart < oldEnd && start < end) {
      // The first item stands for what replaces it, such as a group for its first member.
      matches[start] = oldStart;
    }
  }
}
