package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.MisleadingCharacters;
import dev.drover.format.Prose;
import dev.drover.format.UnicodeText;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads YAML text into nodes, within limits.
 *
 * <p>Uses the events of SnakeYAML. Its {@code Composer} does not report the positions of too deep
 * nesting and of unknown aliases.
 */
public final class YamlTreeReader {
  /** The maximum size of a file in bytes. */
  private static final int MAX_SIZE = 16 << 20;

  /**
   * The maximum length of a value. The parser's time grows with the square of it. No stored
   * configuration exceeds it, because no entry of the replicated log is larger.
   */
  private static final int MAX_VALUE_LENGTH = 1 << 20;

  private static final int MAX_DEPTH = 40;

  /** The maximum number of nodes in a file. Nodes that an alias repeats count again. */
  private static final int MAX_NODES = 2_000_000;

  /**
   * Recognizes only missing values. Numbers and dates stay text, so their patterns are not tried.
   */
  private static final Resolver RESOLVER =
      new Resolver() {
        @Override
        public void addImplicitResolver(Tag tag, Pattern pattern, String first, int limit) {
          if (tag.equals(Tag.NULL)) {
            super.addImplicitResolver(tag, pattern, first, limit);
          }
        }
      };

  private final String source;
  private final LimitedReader input;
  private final Parser parser;
  private final ProblemCollector problems;
  private final NodeListener listener;
  private final Map<String, AnchoredNode> anchors = new HashMap<>();
  private Event event;
  private int nodeCount;

  /** Receives nodes after they were read, with the events that contain their positions. */
  interface NodeListener {
    default void scalarRead(YamlNode node, ScalarEvent event) {}

    /** Receives a list or map after its content. */
    default void collectionRead(YamlNode node, CollectionStartEvent start, Event end) {}

    /** Receives a copy of the node that an alias repeats. */
    default void aliasRead(YamlNode copy, AliasEvent event) {}

    default void keyRead(YamlNode.Entry entry, ScalarEvent key) {}
  }

  /** A node that aliases can repeat, and the number of its descendants and itself. */
  private record AnchoredNode(YamlNode node, int nodeCount) {}

  /** Stops the parser if it reads too many characters for one event. */
  private static final class LimitedReader extends StringReader {
    /** More than the parser reads in advance. */
    private static final int LOOKAHEAD = 8192;

    private int count;

    LimitedReader(String text) {
      super(text);
    }

    boolean isExceeded() {
      return count > MAX_VALUE_LENGTH + LOOKAHEAD;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      count += length;
      if (isExceeded()) {
        throw new IOException("the limit is exceeded");
      }
      return super.read(buffer, offset, length);
    }
  }

  private YamlTreeReader(String text, ProblemCollector problems, NodeListener listener) {
    LoaderOptions limits = new LoaderOptions();
    limits.setCodePointLimit(MAX_SIZE);
    this.source = text;
    this.input = new LimitedReader(text);
    this.parser = new ParserImpl(new StreamReader(input), limits);
    this.problems = problems;
    this.listener = listener;
    this.event = parser.getEvent();
  }

  private Event nextEvent() {
    input.count = 0;
    return parser.getEvent();
  }

  /** Returns the text of a file or pipe. */
  public static String load(Path file, ProblemCollector problems) throws InputException {
    if (Files.isDirectory(file)) {
      throw problems.stopWith(TextPosition.START, file.toString(), "a file");
    }
    try (InputStream input = InputFile.openStream(file)) {
      return load(input, problems);
    } catch (NoSuchFileException e) {
      throw problems.stopWith(TextPosition.START, file.toString(), "a file");
    } catch (IOException e) {
      throw problems.stopWith(TextPosition.START, file.toString(), "a readable file");
    }
  }

  /** Returns the text of a file. Problems name its path. */
  public static String load(Path file) throws InputException {
    return load(file, new ProblemCollector(file.toString()));
  }

  /** Returns the text of a stream. */
  public static String load(InputStream input, ProblemCollector problems)
      throws IOException, InputException {
    byte[] bytes = input.readNBytes(MAX_SIZE + 1);
    if (bytes.length > MAX_SIZE) {
      throw problems.stopWith(
          TextPosition.START,
          new Prose("more than " + MAX_SIZE + " bytes"),
          "a file of at most " + MAX_SIZE + " bytes");
    }
    try {
      return UnicodeText.decode(bytes);
    } catch (CharacterCodingException invalid) {
      String text = UnicodeText.decodeLeniently(bytes);
      throw problems.stopWith(
          endOf(text.split("\uFFFD", 2)[0]),
          new Prose("bytes that are not UTF-8"),
          "text in UTF-8: save the file with this encoding");
    }
  }

  /** Returns the position after a text. */
  private static TextPosition endOf(CharSequence text) {
    int line = 1;
    int column = 1;
    for (int i = 0; i < text.length(); i++) {
      column = text.charAt(i) == '\n' ? 1 : column + 1;
      line += text.charAt(i) == '\n' ? 1 : 0;
    }
    return new TextPosition(line, column);
  }

  /** Parses a text that contains one document. */
  public static YamlNode parse(String text, ProblemCollector problems) throws InputException {
    return parse(text, problems, new NodeListener() {});
  }

  /**
   * Parses a text that contains one document.
   *
   * @param listener receives each node with the events that it was read from
   */
  static YamlNode parse(String text, ProblemCollector problems, NodeListener listener)
      throws InputException {
    rejectControlCharacters(text, problems);
    return new YamlTreeReader(text, problems, listener).readDocument();
  }

  private static void rejectControlCharacters(String text, ProblemCollector problems)
      throws InputException {
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      if (!StreamReader.isPrintable(text.codePointAt(i))) {
        throw problems.stopWith(
            endOf(text.substring(0, i)),
            new Prose("the control character U+%04X".formatted(text.codePointAt(i))),
            "text without it");
      }
    }
  }

  private YamlNode readDocument() throws InputException {
    try {
      if (!findDocument()) {
        throw problems.stopWith(TextPosition.START, Prose.NOTHING, "a YAML document");
      }
      YamlNode root = readNode(0);
      if (findDocument()) {
        throw problems.stopWith(
            position(), new Prose("a second document"), "one document in a file");
      }
      return root;
    } catch (MarkedYAMLException e) {
      throw syntaxError(e);
    } catch (YAMLException | NumberFormatException e) { // the second for "\\Uffffffff"
      if (input.isExceeded()) {
        throw problems.stopWith(
            position(event.getEndMark()),
            new Prose("a longer value or comment"),
            "at most " + MAX_VALUE_LENGTH + " characters");
      }
      String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("something else");
      throw problems.stopWith(position(event.getEndMark()), message, "YAML");
    }
  }

  /** Describes an error of the parser with the place where it was found, and its usual cause. */
  private InputException syntaxError(MarkedYAMLException error) {
    String problem = String.valueOf(error.getProblem()).replaceFirst("^found ", "").strip();
    Mark mark = error.getProblemMark();
    TextPosition place = mark == null ? position(event.getEndMark()) : position(mark);
    if (problem.contains("\\t(TAB)")) {
      return problems.stopWith(place, new Prose("a tab"), "spaces for indentation");
    }
    Mark start = error.getContextMark();
    String suggestion = null;
    if (problem.startsWith("mapping values are not allowed")) {
      suggestion = "add a space after a colon above, or quote the value that contains a colon";
    } else if (start != null && String.valueOf(error.getContext()).contains("flow")) {
      suggestion =
          "check the list or map that begins on line %d for a missing comma or closing bracket"
              .formatted(start.getLine() + 1);
    }
    int firstLine = start == null ? place.line() : start.getLine() + 1;
    return problems.stopWith(
        place,
        problem,
        "YAML",
        findMisleadingCharacter(firstLine, place.line()).orElse(suggestion));
  }

  /** Describes a character that may have caused an error. The parser notices it a line later. */
  private Optional<String> findMisleadingCharacter(int firstLine, int lastLine) {
    List<String> lines =
        source.lines().limit(lastLine).map(line -> line.replaceFirst("(^|\\s)#.*", "")).toList();
    boolean isBeforeError = false;
    for (int number = lines.size(); number > 0 && !isBeforeError; number--) {
      String line = lines.get(number - 1);
      int index = MisleadingCharacters.indexIn(line);
      if (index >= 0) {
        String place = "line %d, column %d has ".formatted(number, index + 1);
        return MisleadingCharacters.describe(line).map(character -> place + character);
      }
      isBeforeError = number < firstLine && !line.isBlank();
    }
    return Optional.empty();
  }

  /** Moves to the root node of the next document, and returns whether there is one. */
  private boolean findDocument() {
    do {
      event = nextEvent();
    } while (event.is(Event.ID.DocumentStart) || event.is(Event.ID.DocumentEnd));
    return !event.is(Event.ID.StreamEnd);
  }

  private YamlNode readNode(int depth) throws InputException {
    if (depth > MAX_DEPTH) {
      throw problems.stopWith(
          position(), new Prose("more than " + MAX_DEPTH + " levels"), "fewer levels of nesting");
    }
    int before = nodeCount;
    addNodes(1);
    if (event instanceof AliasEvent alias) {
      AnchoredNode target = anchors.get(alias.getAnchor());
      if (target == null) {
        throw problems.stopWith(
            position(), "*" + alias.getAnchor(), "an alias of an anchor above it");
      }
      addNodes(target.nodeCount);

      YamlNode copy = shallowCopy(target.node);
      listener.aliasRead(copy, alias);
      return copy;
    }
    if (event instanceof ScalarEvent scalar) {
      rejectInvisibleSpaces(scalar);
      boolean isMissing = isNull(scalar);
      YamlNode text =
          new YamlNode.Scalar(
              isMissing ? "" : scalar.getValue(), isMissing, !scalar.isPlain(), position());
      listener.scalarRead(text, scalar);
      if (scalar.getAnchor() != null) {
        // Each character counts as a value, so that aliases cannot multiply the size of a file.
        anchors.put(scalar.getAnchor(), new AnchoredNode(text, scalar.getValue().length()));
      }
      return text;
    }
    CollectionStartEvent start = (CollectionStartEvent) event;
    String anchor = start.getAnchor();
    YamlNode node = event.is(Event.ID.MappingStart) ? readMapping(depth) : readSequence(depth);
    listener.collectionRead(node, start, event);
    if (anchor != null) {
      anchors.put(anchor, new AnchoredNode(node, nodeCount - before));
    }
    return node;
  }

  /** Copies a node, so that an alias and its anchor are different objects. */
  private static YamlNode shallowCopy(YamlNode node) {
    if (node instanceof YamlNode.Mapping map) {
      return new YamlNode.Mapping(map.entries(), map.position());
    }
    if (node instanceof YamlNode.Scalar text) {
      return new YamlNode.Scalar(text.value(), text.isMissing(), text.isQuoted(), text.position());
    }
    return new YamlNode.Sequence(((YamlNode.Sequence) node).items(), node.position());
  }

  /** Returns whether a scalar means a missing value, such as {@code ~}. */
  private static boolean isNull(ScalarEvent scalar) {
    String tag = scalar.getTag();
    return tag == null || tag.equals("!")
        ? RESOLVER
            .resolve(
                NodeId.scalar, scalar.getValue(), scalar.getImplicit().canOmitTagInPlainScalar())
            .equals(Tag.NULL)
        : tag.equals(Tag.NULL.getValue());
  }

  /** Reports a no-break space around a text, which nobody sees and which web pages contain. */
  private void rejectInvisibleSpaces(ScalarEvent scalar) {
    String text = scalar.getValue();
    if (scalar.isPlain()
        && !text.isEmpty()
        && (Character.isSpaceChar(text.charAt(0))
            || Character.isSpaceChar(text.charAt(text.length() - 1)))) {
      problems.addUnlessStored(
          position(scalar.getStartMark()),
          new Prose("a no-break space at the beginning or end of a text"),
          "an ordinary space, or quotes around the text",
          null);
    }
  }

  private YamlNode readSequence(int depth) throws InputException {
    TextPosition start = position();
    List<YamlNode> items = new ArrayList<>();
    for (event = nextEvent(); !event.is(Event.ID.SequenceEnd); event = nextEvent()) {
      items.add(readNode(depth + 1));
    }
    return new YamlNode.Sequence(items, start);
  }

  private YamlNode readMapping(int depth) throws InputException {
    TextPosition start = position();
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
    for (event = nextEvent(); !event.is(Event.ID.MappingEnd); event = nextEvent()) {
      TextPosition keyPosition = position();
      if (!(event instanceof ScalarEvent key)) {
        throw problems.stopWith(keyPosition, new Prose("a list, map or alias"), "text as a key");
      }
      rejectInvisibleSpaces(key);
      event = nextEvent();
      YamlNode.Entry entry = new YamlNode.Entry(keyPosition, readNode(depth + 1));
      listener.keyRead(entry, key);
      if (key.getValue().equals("<<")) {
        problems.add(
            keyPosition,
            "<<",
            "other keys, because maps are not merged",
            "use an alias for the whole map, such as `operations: *name`, or repeat the keys");
        continue;
      }
      if (entries.put(key.getValue(), entry) != null) {
        problems.add(keyPosition, key.getValue(), "each key once", null);
      }
    }
    return new YamlNode.Mapping(entries, start);
  }

  private void addNodes(int count) throws InputException {
    nodeCount += count;
    if (nodeCount > MAX_NODES) {
      throw problems.stopWith(
          position(), new Prose("more than " + MAX_NODES + " values"), "a smaller file");
    }
  }

  private TextPosition position() {
    return position(event.getStartMark());
  }

  private static TextPosition position(Mark mark) {
    return new TextPosition(mark.getLine() + 1, mark.getColumn() + 1);
  }
}
