package dev.drover.format.yaml;

import dev.drover.format.Prose;
import java.util.List;
import java.util.Map;

/** Represents a part of a YAML file with its position. */
public sealed interface YamlNode {
  TextPosition position();

  /** Returns the text that represents this node in problems. */
  CharSequence displayText();

  /**
   * A scalar as text, without quotes. The reader of the value decides whether it is a number.
   *
   * @param isMissing whether the file contains no value here, which differs from an empty text in
   *     quotes
   * @param isQuoted whether the file marks the value as a text, by quotes or as a block
   */
  record Scalar(String value, boolean isMissing, boolean isQuoted, TextPosition position)
      implements YamlNode {
    private static final int MAX_SHOWN = 60;

    public Scalar(String value, boolean isMissing, TextPosition position) {
      this(value, isMissing, false, position);
    }

    public Scalar(String value, TextPosition position) {
      this(value, value.isEmpty(), position);
    }

    @Override
    public CharSequence displayText() {
      if (value.isEmpty()) {
        return Prose.NOTHING;
      }
      return value.length() <= MAX_SHOWN ? value : value.substring(0, MAX_SHOWN) + "…";
    }
  }

  record Sequence(List<YamlNode> items, TextPosition position) implements YamlNode {
    @Override
    public CharSequence displayText() {
      return new Prose("a list");
    }
  }

  /** A mapping, in the order of the file. */
  record Mapping(Map<String, Entry> entries, TextPosition position) implements YamlNode {
    @Override
    public CharSequence displayText() {
      return new Prose("a map");
    }
  }

  /** The value of a key, and the position of that key. */
  record Entry(TextPosition keyPosition, YamlNode value) {}

  /**
   * Represents a line and column in a text.
   *
   * @param line from 1
   * @param column from 1
   */
  record TextPosition(int line, int column) {
    public static final TextPosition START = new TextPosition(1, 1);
  }
}
