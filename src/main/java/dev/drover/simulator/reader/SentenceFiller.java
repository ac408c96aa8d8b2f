package dev.drover.simulator.reader;

import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Puts the parameters of a sentence into its meaning. */
final class SentenceFiller {
  private static final Pattern PARAMETER = Pattern.compile("\\$(\\d)");
  static final String ATTACHED_TEXT = "$text";

  /** The values for {@code $1}, {@code $2} and so on. */
  private final List<YamlNode> parameters;

  /** The value for {@code $text}. */
  private final @Nullable YamlNode attachedText;

  /** The place of the sentence, for everything that is no parameter. */
  private final TextPosition position;

  SentenceFiller(
      List<YamlNode> parameters, @Nullable YamlNode attachedText, TextPosition position) {
    this.parameters = parameters;
    this.attachedText = attachedText;
    this.position = position;
  }

  YamlNode fill(YamlNode meaning) {
    if (meaning instanceof YamlNode.Mapping map) {
      Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
      map.entries()
          .forEach((key, entry) ->
              entries.put(fill(key), new YamlNode.Entry(positionOf(key), fill(entry.value()))));
      return new YamlNode.Mapping(entries, position);
    }
    if (meaning instanceof YamlNode.Sequence list) {
      return new YamlNode.Sequence(list.items().stream().map(this::fill).toList(), position);
    }
    String text = ((YamlNode.Scalar) meaning).value();
    if (text.equals(ATTACHED_TEXT)) {
      return Objects.requireNonNull(attachedText);
    }
    Matcher only = PARAMETER.matcher(text);
    return only.matches()
        ? parameter(only)
        : SentenceParameter.scalar(fill(text), positionOf(text));
  }

  String fill(String text) {
    return PARAMETER
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(textOf(parameter(found))));
  }

  private static String textOf(YamlNode node) {
    return node instanceof YamlNode.Scalar scalar ? scalar.value() : node.displayText().toString();
  }

  /** Returns the place of the first parameter in a text. */
  private TextPosition positionOf(String text) {
    Matcher first = PARAMETER.matcher(text);
    return first.find() ? parameter(first).position() : position;
  }

  private YamlNode parameter(MatchResult found) {
    return parameters.get(Integer.parseInt(found.group(1)) - 1);
  }
}
