package dev.drover.format.yaml;

import dev.drover.format.yaml.YamlSource.Extent;
import dev.drover.format.yaml.YamlSource.Form;
import java.io.StringWriter;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Writes nodes as YAML. Nodes that are part of the source keep their text with its comments; others
 * are written on one line if they are short.
 */
final class YamlRenderer {
  private static final int MAX_LINE_LENGTH = 110;
  private static final int INDENTATION = 2;

  /** Texts that need no quotes anywhere. Spaces and colons may only be inside. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(?i:null)$)[-+]?[A-Za-z0-9_/.]WORD*+(?:[ :]WORD++)*+"
              .replace("WORD", "[A-Za-z0-9_/.%+@=*()^$<>;-]"));

  /** Numbers and booleans that every YAML parser writes again as the same text. */
  private static final Pattern UNAMBIGUOUS = Pattern.compile("-?(0|[1-9]\\d{0,17})|true|false");

  private static final Resolver RESOLVER = new Resolver();

  private final YamlSource source;
  private final IdentityHashMap<YamlNode, List<String>> movedComments = new IdentityHashMap<>();

  YamlRenderer(YamlSource source) {
    this.source = source;
  }

  /** Writes comments above a node wherever it appears next. */
  void moveComments(YamlNode node, List<String> lines) {
    movedComments.put(node, lines);
  }

  /** Writes a text with quotes if it needs them. */
  static String scalar(String value) {
    return PLAIN.matcher(value).matches() ? value : quoted(value);
  }

  /** Writes a text in quotes. */
  static String quoted(String value) {
    DumperOptions options = new DumperOptions();
    options.setSplitLines(false);
    StringWriter text = new StringWriter();
    new Yaml(options)
        .serialize(new ScalarNode(Tag.STR, value, null, null, ScalarStyle.DOUBLE_QUOTED), text);
    return text.toString().strip();
  }

  /**
   * Writes a section of a new document. Maps in it begin on lines of their own.
   *
   * @param prefersLines whether each entry of a map in a list has its own line
   */
  String section(String key, YamlNode value, boolean prefersLines) {
    if (isFlat(value, 1)) {
      return entry(key, value, 0) + "\n";
    }
    if (value instanceof YamlNode.Mapping map) {
      return key + ":" + newLine(INDENTATION) + lines(map, INDENTATION) + "\n";
    }
    return YamlNodes.items(value).stream()
        .map(item -> newLine(INDENTATION) + item(item, INDENTATION, prefersLines))
        .collect(Collectors.joining("", key + ":", "\n"));
  }

  /** Writes a node for a place inside of brackets. */
  String inline(YamlNode node) {
    if (source.contains(node)) {
      Extent extent = source.extent(node);
      boolean isPlain =
          node instanceof YamlNode.Scalar && "\"'".indexOf(source.charAt(extent.start())) < 0;
      if (extent.form() != Form.BLOCK && !isPlain) {
        return source.slice(extent.start(), extent.end());
      }
    }
    return inlineContent(node);
  }

  /** Writes a node for a place inside of brackets, even if it is an alias in the source. */
  String inlineContent(YamlNode node) {
    return node instanceof YamlNode.Scalar text && needsQuotes(text)
        ? quoted(text.value())
        : onOneLine(node, this::inline);
  }

  /** An edit keeps the quotes around a number, because they matter in the body of a check. */
  private boolean needsQuotes(YamlNode.Scalar text) {
    return source.equals(YamlSource.NONE)
        ? isAmbiguous(text.value())
        : text.isQuoted() && JsonConversion.isLiteral(text.value());
  }

  /** Returns whether other YAML parsers change a text without quotes, such as {@code 010}. */
  static boolean isAmbiguous(String value) {
    return !value.isEmpty()
        && !UNAMBIGUOUS.matcher(value).matches()
        && !RESOLVER.resolve(NodeId.scalar, value, true).equals(Tag.STR);
  }

  /**
   * Writes a node on one line.
   *
   * @param childWriter writes the values of a map and the items of a list
   */
  static String onOneLine(YamlNode node, Function<YamlNode, String> childWriter) {
    if (node instanceof YamlNode.Mapping map) {
      return map.entries().entrySet().stream()
          .map(entry -> scalar(entry.getKey()) + ": " + childWriter.apply(entry.getValue().value()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (node instanceof YamlNode.Sequence list) {
      return list.items().stream().map(childWriter).collect(Collectors.joining(", ", "[", "]"));
    }
    YamlNode.Scalar text = (YamlNode.Scalar) node;
    return text.isMissing() ? "~" : scalar(text.value());
  }

  /**
   * Writes an entry of a map that has one line or more for each entry.
   *
   * @param column the column of the key
   */
  String entry(String key, YamlNode value, int column) {
    String start = scalar(key) + ":";
    return start + value(value, column, column + start.length());
  }

  /**
   * Writes the value of an entry, from the colon on.
   *
   * @param column the column of the key
   * @param colonEnd the column after the colon
   */
  String value(YamlNode value, int column, int colonEnd) {
    if (value instanceof YamlNode.Scalar text && text.isMissing()) {
      return "";
    }
    if (value instanceof YamlNode.Scalar || isWrittenInline(value, colonEnd + 1, 2)) {
      return " " + block(value, colonEnd + 1);
    }
    int childColumn = column + INDENTATION;
    return newLine(childColumn) + comments(value, childColumn) + block(value, childColumn);
  }

  /**
   * Writes an item of a list that has one line or more for each item, with its hyphen.
   *
   * @param column the column of the hyphen
   * @param prefersLines whether to write each entry of a map on its own line
   */
  String item(YamlNode item, int column, boolean prefersLines) {
    boolean isMap = item instanceof YamlNode.Mapping && !source.contains(item);
    String content =
        isMap && (prefersLines || !isWrittenInline(item, column + INDENTATION, 1))
            ? lines((YamlNode.Mapping) item, column + INDENTATION)
            : block(item, column + INDENTATION);
    return comments(item, column) + "- " + content;
  }

  /** Writes a node that begins at a column. Further lines are indented by that column. */
  String block(YamlNode node, int column) {
    if (source.contains(node)) {
      Extent extent = source.extent(node);
      int end = extent.form() == Form.BLOCK ? source.endWithComment(extent.end()) : extent.end();
      return source.sliceForColumn(extent.start(), end, column);
    }
    if (node instanceof YamlNode.Scalar || isWrittenInline(node, column, 2)) {
      return inline(node);
    }
    return node instanceof YamlNode.Mapping map
        ? lines(map, column)
        : items((YamlNode.Sequence) node, column);
  }

  private String lines(YamlNode.Mapping map, int column) {
    return map.entries().entrySet().stream()
        .map(entry -> entry(entry.getKey(), entry.getValue().value(), column))
        .collect(Collectors.joining(newLine(column)));
  }

  private String items(YamlNode.Sequence list, int column) {
    boolean prefersLines =
        list.items().stream().anyMatch(item -> !isWrittenInline(item, column + INDENTATION, 1));
    return list.items().stream()
        .map(item -> item(item, column, prefersLines))
        .collect(Collectors.joining(newLine(column)));
  }

  String newLine(int column) {
    return source.lineBreak() + " ".repeat(column);
  }

  private String comments(YamlNode node, int column) {
    return movedComments.getOrDefault(node, List.of()).stream()
        .map(line -> line + newLine(column))
        .collect(Collectors.joining());
  }

  /**
   * Returns whether a node is written on one line.
   *
   * @param maxDepth how many maps may be inside of each other; a list of maps always has lines
   */
  private boolean isWrittenInline(YamlNode node, int column, int maxDepth) {
    if (source.contains(node)) {
      return source.extent(node).form() != Form.BLOCK;
    }
    return isFlat(node, maxDepth) && column + inline(node).length() <= MAX_LINE_LENGTH;
  }

  private boolean isFlat(YamlNode node, int maxDepth) {
    if (source.contains(node)) {
      return source.extent(node).form() != Form.BLOCK;
    }
    if (node instanceof YamlNode.Scalar) {
      return true;
    }
    if (node instanceof YamlNode.Sequence list) {
      return list.items().stream()
          .allMatch(item -> !(item instanceof YamlNode.Mapping) && isFlat(item, maxDepth));
    }
    return maxDepth > 0
        && ((YamlNode.Mapping) node)
            .entries().values().stream().allMatch(entry -> isFlat(entry.value(), maxDepth - 1));
  }
}
