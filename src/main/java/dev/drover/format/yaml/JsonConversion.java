package dev.drover.format.yaml;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts a part of a YAML file to JSON. Numbers and booleans without quotes keep their type. */
final class JsonConversion {
  private static final Pattern LITERAL =
      Pattern.compile("true|false|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

  private JsonConversion() {}

  /** Whether a text is a number or a boolean in JSON. */
  static boolean isLiteral(String text) {
    return LITERAL.matcher(text).matches();
  }

  static String toJson(YamlNode node) {
    if (node instanceof YamlNode.Mapping map) {
      return map.entries().entrySet().stream()
          .map(entry -> quote(entry.getKey()) + ": " + toJson(entry.getValue().value()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (node instanceof YamlNode.Sequence list) {
      return list.items().stream()
          .map(JsonConversion::toJson)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    YamlNode.Scalar scalar = (YamlNode.Scalar) node;
    if (scalar.isMissing()) {
      return "null";
    }
    return !scalar.isQuoted() && isLiteral(scalar.value()) ? scalar.value() : quote(scalar.value());
  }

  private static String quote(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
  }
}
