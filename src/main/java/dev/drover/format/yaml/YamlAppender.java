package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode.Mapping;
import dev.drover.format.yaml.YamlSource.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Appends the items of one cluster file to the lists of another. Both keep their comments. */
public final class YamlAppender {
  private YamlAppender() {}

  /**
   * Appends the items of one key. If the list is written in brackets, they lose their comments.
   *
   * @param name the name of the text in problems
   * @param addition a text whose list, if it has one, has its items on lines of their own
   * @param heading comment lines that precede the new items
   * @throws InputException if the text is written in a way that cannot be changed
   */
  public static String append(
      String text, String name, String addition, String key, List<String> heading)
      throws InputException {
    YamlSource added = new YamlSource(addition, name);
    List<YamlNode> items = itemsOf(added.root(), key);
    if (items.isEmpty()) {
      return text;
    }
    YamlSource edited =
        new YamlSource(YamlEditor.edit(text, name, root -> withItems(root, key, items)), name);
    YamlNode list = Objects.requireNonNull(YamlNodes.get((Mapping) edited.root(), key));
    YamlSplices splices = new YamlSplices(edited);
    if (edited.extent(list).form() == Form.BLOCK) {
      List<YamlNode> all = YamlNodes.items(list);
      int start = startOf(edited, all.get(all.size() - items.size()));
      String lines =
          Stream.concat(heading.stream(), linesOf(added, items))
              .map(line -> line.isEmpty() ? line : " ".repeat(edited.column(start)) + line)
              .collect(Collectors.joining(edited.lineBreak()));
      int lineStart = edited.lineStart(start);
      boolean needsEmptyLine =
          all.size() > items.size() && edited.startWithBlankLine(lineStart) == lineStart;
      splices.replace(
          lineStart,
          edited.extent(list).end(),
          () -> (needsEmptyLine ? edited.lineBreak() : "") + lines);
    }
    return splices.apply();
  }

  private static List<YamlNode> itemsOf(YamlNode root, String key) {
    YamlNode list = YamlNodes.get(YamlNodes.asMap(root), key);
    return list instanceof YamlNode.Scalar text && text.isMissing()
        ? List.of()
        : YamlNodes.items(list);
  }

  private static YamlNode withItems(YamlNode root, String key, List<YamlNode> items) {
    List<YamlNode> all = new ArrayList<>(itemsOf(root, key));
    all.addAll(items);
    return YamlNodes.with(YamlNodes.asMap(root), key, YamlNodes.list(all), ClusterFileReader.KEYS);
  }

  private static int startOf(YamlSource source, YamlNode item) {
    return Objects.requireNonNull(source.hyphen(item));
  }

  /** Returns the text of items with the comments above them, without their indentation. */
  private static Stream<String> linesOf(YamlSource source, List<YamlNode> items) {
    int start = source.startWithComments(startOf(source, items.get(0)));
    int end = source.extent(items.get(items.size() - 1)).end();
    return source.slice(start, source.endWithComment(end)).stripIndent().lines();
  }
}
