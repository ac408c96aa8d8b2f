package dev.drover.format.yaml;

import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import dev.drover.model.Score;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads values from one YAML map and collects problems. After a problem, it returns a harmless
 * value, so that reading can continue. The caller must discard the result if there was any problem.
 */
public final class MapReader {
  /** Valid names, which CIBs, log lines and command lines can contain without quotes. */
  private static final int MAX_NAME_LENGTH = 200;

  private static final Pattern NAME =
      Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0," + (MAX_NAME_LENGTH - 1) + "}");

  /** Excludes the text after a unit that {@link DurationParser} ignores. */
  private static final Pattern DURATION =
      Pattern.compile("\\d{1,9}(ms|s|sec|m|min|h|hr|d)?|[Pp].*");

  /** Keys by the words that CIBs and Pacemaker's tools use for them. */
  private static final Map<String, String> WORDS_OF_PACEMAKER =
      Map.of(
          "params", "parameters",
          "instance_attributes", "parameters",
          "meta", "options",
          "meta_attributes", "options",
          "op", "operations",
          "ops", "operations");

  private final YamlNode node;
  private final String description;
  private final Map<String, YamlNode.Entry> entries;
  private final ProblemCollector problems;
  private boolean hasReportedComma;

  private MapReader(
      YamlNode node,
      String description,
      Map<String, YamlNode.Entry> entries,
      ProblemCollector problems) {
    this.node = node;
    this.description = description;
    this.entries = entries;
    this.problems = problems;
  }

  /**
   * Creates a reader for a map with known keys.
   *
   * @param description a noun for problems, such as "a resource"
   * @param knownKeys the allowed keys
   */
  public static MapReader open(
      YamlNode node, String description, List<String> knownKeys, ProblemCollector problems) {
    MapReader mapReader = openWithAnyKeys(node, description, problems);
    mapReader.entries.forEach((key, field) -> {
      if (!knownKeys.contains(key)) {
        String expected = "one of " + String.join(", ", knownKeys) + " in " + description;
        String translated = WORDS_OF_PACEMAKER.get(key);
        if (translated != null && knownKeys.contains(translated)) {
          problems.add(
              field.keyPosition(), key, expected, SpellingSuggestion.didYouMean(translated));
        } else if (knownKeys.containsAll(List.of("options", "parameters"))
            && SettingReader.findResourcePlace(key) != null) {
          problems.add(field.keyPosition(), key, expected, SettingReader.findResourcePlace(key));
        } else {
          problems.addUnknownWord(field.keyPosition(), key, expected, knownKeys);
        }
      }
    });
    return mapReader;
  }

  /**
   * Returns a map in which keys of earlier releases have their current names.
   *
   * @param currentKeys the current key by the former one
   */
  public static YamlNode withCurrentKeys(
      YamlNode node, Map<String, String> currentKeys, ProblemCollector problems) {
    if (!(node instanceof YamlNode.Mapping map)) {
      return node;
    }
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
    map.entries()
        .forEach((key, field) -> {
          String current = currentKeys.getOrDefault(key, key);
          if (!current.equals(key) && map.entries().containsKey(current)) {
            problems.add(
                field.keyPosition(),
                key,
                "only its current name `" + current + "`",
                "merge the two into `" + current + "`");
          } else {
            entries.put(current, field);
          }
        });
    return new YamlNode.Mapping(entries, map.position());
  }

  /** Creates a reader for a map whose keys the user can choose. */
  public static MapReader openWithAnyKeys(
      YamlNode node, String description, ProblemCollector problems) {
    if (node instanceof YamlNode.Mapping map) {
      return new MapReader(node, description, map.entries(), problems);
    }
    problems.add(node, description + " as a map");
    return new MapReader(node, description, Map.of(), problems);
  }

  public TextPosition position() {
    return node.position();
  }

  public Map<String, YamlNode.Entry> entries() {
    return entries;
  }

  public boolean hasKey(String key) {
    return entries.containsKey(key);
  }

  public @Nullable YamlNode node(String key) {
    YamlNode.Entry field = entries.get(key);
    return field == null ? null : field.value();
  }

  /** Returns the position of a value, or of the map if the value is missing. */
  public TextPosition valuePosition(String key) {
    YamlNode value = node(key);
    return value == null ? position() : value.position();
  }

  public @Nullable String text(String key) {
    YamlNode.Entry field = entries.get(key);
    if (field == null) {
      return null;
    }
    if (!isPartOfValue(key, field)) {
      return textOf(field.value(), key);
    }
    if (!hasReportedComma) {
      hasReportedComma = true;
      problems.add(
          field.keyPosition(),
          key,
          "a key and its value, such as `" + key + ": 1`",
          "if the comma before it is part of a value, put that value in quotes");
    }
    return null;
  }

  /**
   * Returns whether a key is probably the rest of a value with a comma, as in {@code {ip:
   * 192,0,2,1}}. It has no colon, so that its missing value is right behind it.
   */
  private static boolean isPartOfValue(String key, YamlNode.Entry field) {
    TextPosition position = field.value().position();
    return field.value() instanceof YamlNode.Scalar value
        && value.isMissing()
        && position.line() == field.keyPosition().line()
        && position.column() == field.keyPosition().column() + key.length();
  }

  private @Nullable String textOf(YamlNode value, String description) {
    if (value instanceof YamlNode.Scalar text && !text.value().isEmpty()) {
      return text.value();
    }
    problems.add(value, "text for " + description);
    return null;
  }

  /** Returns a text. If it is missing, adds a problem and returns an empty text. */
  public String requiredText(String key) {
    require(key);
    String text = text(key);
    return text == null ? "" : text;
  }

  /** Adds a problem for a missing key. */
  public void addMissing(String key) {
    if (node instanceof YamlNode.Mapping) {
      problems.add(position(), description + " without `" + key + "`", "that key");
    }
  }

  /** Reports a problem if the key is missing. */
  void require(String key) {
    if (!hasKey(key)) {
      addMissing(key);
    }
  }

  /** Reports a problem at the value of a key. */
  public void reject(String key, CharSequence found, String expected) {
    problems.add(valuePosition(key), found, expected);
  }

  /** Returns a required name, after passing it to the check with its position. */
  public String name(String key, BiConsumer<String, TextPosition> check) {
    String name = requiredText(key);
    check.accept(name, valuePosition(key));
    return name;
  }

  /** Returns the names under a key, after passing each to the check with its position. */
  public List<String> names(String key, BiConsumer<String, TextPosition> check) {
    List<YamlNode.Scalar> names = texts(key);
    names.forEach(each -> check.accept(each.value(), each.position()));
    return names.stream().map(YamlNode.Scalar::value).toList();
  }

  /** Returns the value of a key. If it is missing, adds a problem and returns an empty map. */
  public YamlNode requiredNode(String key) {
    require(key);
    YamlNode value = node(key);
    return value == null ? new YamlNode.Mapping(Map.of(), position()) : value;
  }

  /** Returns the name of a new object, and checks its characters. */
  public String newName(String key) {
    return name(key, this::checkName);
  }

  void checkName(String name, TextPosition position) {
    if (name.length() > MAX_NAME_LENGTH) {
      problems.add(
          position,
          new Prose("a name of " + name.length() + " characters"),
          "at most " + MAX_NAME_LENGTH);
    } else if (!name.isEmpty() && !NAME.matcher(name).matches()) {
      problems.add(
          position,
          name,
          "a name of letters, digits, `_`, `-` and `.` that does not begin with `-` or `.`");
    }
  }

  /** Returns one text or a list of texts; empty if the key is missing. */
  public List<YamlNode.Scalar> texts(String key) {
    YamlNode value = node(key);
    return value == null ? List.of() : texts(value, key);
  }

  /** Returns one text or a list of texts. */
  public List<YamlNode.Scalar> texts(YamlNode value, String description) {
    List<YamlNode.Scalar> texts = new ArrayList<>();
    for (YamlNode each : YamlNodes.items(value)) {
      if (textOf(each, description) != null) {
        texts.add((YamlNode.Scalar) each);
      }
    }
    return texts;
  }

  /** Returns the elements of a list; empty if the key is missing. */
  public List<YamlNode> items(String key) {
    YamlNode value = node(key);
    if (value instanceof YamlNode.Sequence list) {
      return list.items();
    }
    if (value != null) {
      problems.add(value, "a list for " + key);
    }
    return List.of();
  }

  /** Returns a map of texts; empty if the key is missing. */
  Map<String, String> map(String key) {
    YamlNode value = node(key);
    return value == null ? Map.of() : texts(openWithAnyKeys(value, key, problems));
  }

  /** Returns all values as texts. */
  static Map<String, String> texts(MapReader mapReader) {
    Map<String, String> texts = new LinkedHashMap<>();
    mapReader
        .entries
        .keySet()
        .forEach(key -> Optional.ofNullable(mapReader.text(key)).ifPresent(v -> texts.put(key, v)));
    return texts;
  }

  /**
   * Returns all values as texts. An empty text needs quotes, because a missing value is a problem.
   */
  Map<String, String> textsWithQuotedEmpty() {
    return textsWithEmpty(false);
  }

  /** Returns all values as texts, with an empty text for keys without a value. */
  public Map<String, String> textsOrEmpty() {
    return textsWithEmpty(true);
  }

  private Map<String, String> textsWithEmpty(boolean mayBeMissing) {
    Map<String, String> texts = new LinkedHashMap<>();
    entries.forEach((key, field) -> {
      boolean empty =
          field.value() instanceof YamlNode.Scalar text
              && text.value().isEmpty()
              && (mayBeMissing || !text.isMissing());
      String value = empty ? "" : text(key);
      if (value != null) {
        texts.put(key, value);
      }
    });
    return texts;
  }

  @Nullable Boolean booleanValue(String key) {
    return parseValue(
        key,
        OptionType.BOOLEAN.expectation(),
        text ->
            switch (text.toLowerCase(Locale.ROOT)) {
              case "true", "yes", "on" -> Optional.of(true);
              case "false", "no", "off" -> Optional.of(false);
              default -> Optional.empty();
            });
  }

  public boolean booleanValue(String key, boolean defaultValue) {
    Boolean value = booleanValue(key);
    return value == null ? defaultValue : value;
  }

  @Nullable Score score(String key) {
    return parseValue(key, OptionType.SCORE.expectation(), Score::parse);
  }

  public @Nullable Role role(String key) {
    return parseValue(
        key,
        "one of Started, Stopped, Promoted, Unpromoted",
        text -> Role.parse(text).filter(r -> r != Role.UNKNOWN));
  }

  public int integer(String key, int min, int max, int defaultValue) {
    Integer value =
        parseValue(
            key,
            "an integer from " + min + " to " + max,
            text -> {
              boolean small = text.matches("-?\\d{1,9}");
              return small
                  ? Optional.of(Integer.valueOf(text)).filter(n -> n >= min && n <= max)
                  : Optional.empty();
            });
    return value == null ? defaultValue : value;
  }

  public @Nullable Duration duration(String key) {
    return parseValue(
        key,
        OptionType.DURATION.expectation(),
        text ->
            Optional.of(CompoundDuration.simplifyValues(text))
                .filter(DURATION.asMatchPredicate())
                .flatMap(DurationParser::parse));
  }

  /** Returns a word if it is one of the allowed ones; otherwise null. */
  public @Nullable String oneOf(String key, List<String> words) {
    String text = text(key);
    if (text != null && !words.contains(text)) {
      problems.addUnknownWord(
          valuePosition(key), text, "one of " + String.join(", ", words), words);
      return null;
    }
    return text;
  }

  private <T> @Nullable T parseValue(
      String key, String expectation, Function<String, Optional<T>> parse) {
    String text = text(key);
    if (text == null) {
      return null;
    }
    Optional<T> value = parse.apply(text);
    if (value.isEmpty()) {
      problems.add(valuePosition(key), text, expectation);
    }
    return value.orElse(null);
  }
}
