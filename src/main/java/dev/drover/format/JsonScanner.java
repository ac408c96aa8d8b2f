package dev.drover.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values at some JSON pointers in a text that arrives in parts.
 *
 * <p>The rest of the text may come from strangers, as the transactions of a block do. It is skipped
 * by counting brackets, so it takes no memory and can exceed no limit. Jackson cannot skip like
 * that: it keeps an object for each level of nesting, and reads every name and number.
 */
public final class JsonScanner {
  /** The rest of a longer name or value is dropped. */
  private static final int MAX_TOKEN_BYTES = 64 << 10;

  private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?([eE][-+]?\\d++)?");
  private static final JsonFactory JSON = new JsonFactory();

  enum Type {
    TEXT,
    NUMBER,
    BOOLEAN,
    CONTAINER
  }

  /** A value other than null. The text of a container is empty. */
  record Value(Type type, String text) {}

  /** A place that a pointer names, or passes through. */
  private static final class Place {
    final Map<String, Place> members = new LinkedHashMap<>();
    @Nullable Value value;
  }

  /** An open object or array that may contain a wanted value. */
  private static final class Level {
    final Place place;
    final boolean isArray;
    long index;

    /** The name of the current member; null until it has been read. */
    @Nullable String name;

    Level(Place place, boolean isArray) {
      this.place = place;
      this.isArray = isArray;
    }
  }

  private final Place root = new Place();
  private final Map<String, Place> wanted = new HashMap<>();
  private final Deque<Level> levels = new ArrayDeque<>();
  private final ByteArrayOutputStream token = new ByteArrayOutputStream();
  private long skippedDepth;
  private boolean isInText;
  private boolean isEscaped;
  private boolean isInvalid;

  public JsonScanner(Collection<String> pointers) {
    for (String pointer : pointers) {
      Place place = root;
      for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
        place = place.members.computeIfAbsent(rest.getMatchingProperty(), name -> new Place());
      }
      wanted.put(pointer, place);
    }
  }

  /** Scans a whole text. */
  static JsonScanner of(String json, Collection<String> pointers) {
    JsonScanner scanner = new JsonScanner(pointers);
    scanner.read(ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)));
    // Within a container, the last number may have been cut off.
    if (scanner.levels.isEmpty() && !scanner.isInText) {
      scanner.endLiteral();
    }
    return scanner;
  }

  /** Reads the next part, which is in UTF-8 and may end anywhere. */
  public void read(ByteBuffer part) {
    while (part.hasRemaining() && !isInvalid) {
      byte next = part.get();
      if (isInText) {
        readText(next);
      } else if (skippedDepth > 0) {
        skip(next);
      } else {
        readStructure(next);
      }
    }
  }

  /** Returns the first value at one of the pointers. */
  Optional<Value> find(String pointer) {
    return Optional.ofNullable(wanted.get(pointer)).map(place -> place.value);
  }

  /** Returns a short JSON text with the same values at the pointers; empty if there are none. */
  public Optional<String> toExtract() {
    return wanted.values().stream().anyMatch(place -> place.value != null)
        ? Optional.of(format(root))
        : Optional.empty();
  }

  /** Writes arrays as objects, because a pointer does not tell an index from a name. */
  private static String format(Place place) {
    Value value = place.value;
    if (value != null && value.type != Type.CONTAINER) {
      return value.type == Type.TEXT ? TextNode.valueOf(value.text).toString() : value.text;
    }
    return place.members.entrySet().stream()
        .filter(member -> member.getValue().value != null)
        .map(member -> TextNode.valueOf(member.getKey()) + ":" + format(member.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private void readText(byte next) {
    isInText = isEscaped || next != '"';
    isEscaped = !isEscaped && next == '\\';
    if (skippedDepth > 0) {
      return;
    }
    if (isInText) {
      append(next);
      return;
    }
    String text = unescape(takeToken());
    Level level = levels.peek();
    if (level != null && !level.isArray && level.name == null) {
      level.name = text;
    } else {
      record(new Value(Type.TEXT, text));
    }
  }

  private void skip(byte next) {
    switch (next) {
      case '"' -> isInText = true;
      case '{', '[' -> skippedDepth++;
      case '}', ']' -> skippedDepth--;
      default -> {}
    }
  }

  private void readStructure(byte next) {
    if ("\"{}[],: \t\r\n".indexOf(next) < 0) {
      append(next);
      return;
    }
    endLiteral();
    switch (next) {
      case '"' -> isInText = true;
      case '{', '[' -> open(next == '[');
      case '}', ']' -> isInvalid |= levels.poll() == null;
      case ',' -> beginNextMember();
      default -> {}
    }
  }

  private void open(boolean isArray) {
    record(new Value(Type.CONTAINER, ""));
    Place place = currentPlace();
    if (place == null || place.members.isEmpty()) {
      skippedDepth = 1;
    } else {
      levels.push(new Level(place, isArray));
    }
  }

  private void beginNextMember() {
    Level level = levels.peek();
    if (level == null) {
      isInvalid = true;
    } else {
      level.index++;
      level.name = null;
    }
  }

  private void endLiteral() {
    if (token.size() == 0) {
      return;
    }
    String text = takeToken();
    if (currentPlace() == null || text.equals("null")) {
      return;
    }
    if (text.equals("true") || text.equals("false")) {
      record(new Value(Type.BOOLEAN, text));
    } else if (NUMBER.matcher(text).matches()) {
      record(new Value(Type.NUMBER, text));
    } else {
      isInvalid = true;
    }
  }

  private void record(Value value) {
    Place place = currentPlace();
    if (place != null && place.value == null && !isInvalid) {
      place.value = value;
    }
  }

  private @Nullable Place currentPlace() {
    Level level = levels.peek();
    if (level == null) {
      return root;
    }
    return level.place.members.get(level.isArray ? Long.toString(level.index) : level.name);
  }

  private void append(byte next) {
    if (token.size() < MAX_TOKEN_BYTES) {
      token.write(next);
    }
  }

  private String takeToken() {
    String text = token.toString(StandardCharsets.UTF_8);
    token.reset();
    return text;
  }

  private static String unescape(String text) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    try (JsonParser parser = JSON.createParser('"' + text + '"')) {
      parser.nextToken();
      return parser.getText();
    } catch (IOException invalidOrCutOff) {
      return text;
    }
  }
}
