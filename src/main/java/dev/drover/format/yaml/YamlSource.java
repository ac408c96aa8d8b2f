package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlTreeReader.NodeListener;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;

/** Holds a YAML text, its nodes, and where each of them is. Positions are in code points. */
final class YamlSource {
  /** How a node is written. */
  enum Form {
    /** As a scalar, or as a collection in brackets. */
    INLINE,
    /** As lines whose indentation matters. */
    BLOCK,
    /** As the name of an anchor elsewhere. */
    ALIAS
  }

  /**
   * The part of the text that contains a node.
   *
   * @param end after the last character that is not white space
   */
  record Extent(int start, int end, Form form) {}

  /** The source of a document that is written anew. */
  static final YamlSource NONE = new YamlSource();

  private static final int BYTE_ORDER_MARK = 0xFEFF;

  private final int[] text;
  private final String lineBreak;
  private final IdentityHashMap<YamlNode, Extent> extents = new IdentityHashMap<>();
  private final IdentityHashMap<Entry, Extent> keys = new IdentityHashMap<>();
  private final List<YamlNode> aliases = new ArrayList<>();
  private final YamlNode root;

  private YamlSource() {
    text = new int[0];
    lineBreak = "\n";
    root = YamlNodes.map();
  }

  /**
   * Parses a text.
   *
   * @param name the name of the text in problems
   */
  YamlSource(String text, String name) throws InputException {
    this.text = text.codePoints().toArray();
    lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
    ProblemCollector problems = ProblemCollector.forStoredText(name);
    root = YamlTreeReader.parse(text, problems, new ExtentRecorder());
    problems.throwIfAny();
  }

  private final class ExtentRecorder implements NodeListener {
    @Override
    public void scalarRead(YamlNode node, ScalarEvent event) {
      boolean isBlock =
          event.getScalarStyle() == ScalarStyle.LITERAL
              || event.getScalarStyle() == ScalarStyle.FOLDED;
      int start = event.getStartMark().getIndex();
      int end = event.getEndMark().getIndex();
      extents.put(
          node,
          isBlock
              ? new Extent(start, skipWhitespaceBack(end), Form.BLOCK)
              : new Extent(start, end, Form.INLINE));
    }

    @Override
    public void collectionRead(YamlNode node, CollectionStartEvent start, Event end) {
      int first = start.getStartMark().getIndex();
      extents.put(
          node,
          start.isFlow()
              ? new Extent(first, end.getEndMark().getIndex(), Form.INLINE)
              : new Extent(first, endOfLastChild(node), Form.BLOCK));
    }

    @Override
    public void aliasRead(YamlNode copy, AliasEvent event) {
      extents.put(
          copy,
          new Extent(event.getStartMark().getIndex(), event.getEndMark().getIndex(), Form.ALIAS));
      aliases.add(copy);
    }

    @Override
    public void keyRead(Entry entry, ScalarEvent key) {
      keys.put(
          entry,
          new Extent(key.getStartMark().getIndex(), key.getEndMark().getIndex(), Form.INLINE));
    }

    private int endOfLastChild(YamlNode node) {
      List<YamlNode> children =
          node instanceof YamlNode.Mapping map
              ? map.entries().values().stream().map(Entry::value).toList()
              : ((YamlNode.Sequence) node).items();
      return extent(children.get(children.size() - 1)).end();
    }
  }

  YamlNode root() {
    return root;
  }

  /** Returns the nodes that repeat an anchored node. */
  List<YamlNode> aliases() {
    return aliases;
  }

  String lineBreak() {
    return lineBreak;
  }

  int length() {
    return text.length;
  }

  /** Returns whether a node is part of this text. */
  boolean contains(YamlNode node) {
    return extents.containsKey(node);
  }

  /** Returns the extent of a node of this text. */
  Extent extent(YamlNode node) {
    return Objects.requireNonNull(extents.get(node));
  }

  /** Returns where the key of an entry begins. */
  int keyStart(Entry entry) {
    return Objects.requireNonNull(keys.get(entry)).start();
  }

  /** Returns the position after the colon of an entry. */
  int colonEnd(Entry entry) {
    int position = Objects.requireNonNull(keys.get(entry)).end();
    while (position < text.length && text[position] != ':') {
      position++;
    }
    return Math.min(position + 1, text.length);
  }

  /** Returns where the hyphen of a list item is; null if a comment separates them. */
  @Nullable Integer hyphen(YamlNode item) {
    int position = skipWhitespaceBack(extent(item).start());
    return position > 0 && text[position - 1] == '-' ? position - 1 : null;
  }

  /** Returns the end of a line if only a comment follows a position there; else the position. */
  int endWithComment(int position) {
    int lineEnd = lineEnd(position);
    return slice(position, lineEnd).stripLeading().startsWith("#") ? lineEnd : position;
  }

  String slice(int start, int end) {
    return new String(text, start, end - start);
  }

  int charAt(int position) {
    return position < text.length ? text[position] : '\n';
  }

  private int skipWhitespaceBack(int end) {
    int position = end;
    while (position > 0 && Character.isWhitespace(text[position - 1])) {
      position--;
    }
    return position;
  }

  /** Returns where the line of a position begins, after a byte order mark. */
  int lineStart(int position) {
    int start = position;
    while (start > 0 && !isLineBreak(text[start - 1]) && text[start - 1] != BYTE_ORDER_MARK) {
      start--;
    }
    return start;
  }

  /** Returns where the line of a position ends, before its line break. */
  int lineEnd(int position) {
    int end = position;
    while (end < text.length && !isLineBreak(text[end])) {
      end++;
    }
    return end;
  }

  /** Returns where the line after that of a position begins; the length of the text if none. */
  int nextLine(int position) {
    int end = lineEnd(position);
    boolean isTwoCharacters = end + 1 < text.length && text[end] == '\r' && text[end + 1] == '\n';
    return Math.min(text.length, end + (isTwoCharacters ? 2 : 1));
  }

  private static boolean isLineBreak(int character) {
    return character == '\n' || character == '\r';
  }

  /** Returns the number of characters before a position in its line. */
  int column(int position) {
    return position - lineStart(position);
  }

  /** Returns whether only white space precedes a position in its line. */
  boolean isFirstInLine(int position) {
    return slice(lineStart(position), position).isBlank();
  }

  /** Returns whether the line at a position is empty; true at the end of the text. */
  boolean isBlankLine(int position) {
    return slice(lineStart(position), lineEnd(position)).isBlank();
  }

  private boolean isCommentLine(int position) {
    return slice(lineStart(position), lineEnd(position)).stripLeading().startsWith("#");
  }

  /**
   * Returns the start of the comment lines directly above an entry, which have its indentation.
   * Comments at the top of a file describe the whole file, and do not count.
   */
  int startWithComments(int start) {
    int first = lineStart(start);
    int result = first;
    for (int line = previousLine(first);
        line < result && isCommentLine(line) && indentation(line) == column(start);
        line = previousLine(line)) {
      result = line;
    }
    boolean isTopOfFile = previousLine(result) == result;
    return isTopOfFile ? first : result;
  }

  /** Returns the start of the line above; the same position in the first line. */
  private int previousLine(int lineStart) {
    int position = lineStart;
    if (position > 0 && text[position - 1] == '\n') {
      position--;
    }
    if (position > 0 && text[position - 1] == '\r') {
      position--;
    }
    return lineStart(position);
  }

  /** Returns the start of an empty line directly above a line; otherwise that line itself. */
  int startWithBlankLine(int lineStart) {
    int previous = previousLine(lineStart);
    return previous < lineStart && isBlankLine(previous) ? previous : lineStart;
  }

  private int indentation(int lineStart) {
    int position = lineStart;
    while (position < text.length && text[position] == ' ') {
      position++;
    }
    return position - lineStart;
  }

  /**
   * Returns a part of the text for use at another column. The indentation of all lines after the
   * first changes by the same number.
   */
  String sliceForColumn(int start, int end, int column) {
    int difference = column - column(start);
    StringBuilder result = new StringBuilder(slice(start, Math.min(end, lineEnd(start))));
    for (int line = nextLine(start); line < end; line = nextLine(line)) {
      int lineEnd = Math.min(end, lineEnd(line));
      int removed = Math.min(indentation(line), Math.max(0, -difference));
      result.append(lineBreak);
      if (line < lineEnd) {
        result
            .append(" ".repeat(Math.max(0, difference)))
            .append(slice(Math.min(lineEnd, line + removed), lineEnd));
      }
    }
    return result.toString();
  }
}
