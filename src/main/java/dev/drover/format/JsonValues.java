package dev.drover.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Takes single values from JSON texts. */
public final class JsonValues {
  private static final ObjectMapper JSON = new ObjectMapper();

  private JsonValues() {}

  /** Returns an object with only the members at some JSON pointers, as far as they exist. */
  public static String select(String json, List<String> pointers) throws IOException {
    JsonNode all = JSON.readTree(json);
    ObjectNode selected = JSON.createObjectNode();
    pointers.stream()
        .filter(each -> !all.at(each).isMissingNode())
        .forEach(each -> selected.set(each.substring(each.lastIndexOf('/') + 1), all.at(each)));
    return selected.toPrettyString();
  }

  /**
   * Returns the text, number or boolean at a JSON pointer; empty if there is none, or no JSON. A
   * number keeps its digits.
   */
  public static Optional<String> find(String json, String pointer) {
    return findToken(json, pointer).filter(token -> token.type.isScalarValue()).map(Token::text);
  }

  /** Returns whether a number is at a JSON pointer. */
  public static boolean containsNumber(String json, String pointer) {
    return findToken(json, pointer).filter(token -> token.type.isNumeric()).isPresent();
  }

  /** Returns whether anything but null is at a JSON pointer. */
  public static boolean contains(String json, String pointer) {
    return findToken(json, pointer).isPresent();
  }

  private record Token(JsonToken type, String text) {}

  /** Skips everything else, which can be megabytes of transactions. */
  private static Optional<Token> findToken(String json, String pointer) {
    try (JsonParser parser =
        new FilteringParserDelegate(
            JSON.createParser(json),
            new JsonPointerBasedFilter(pointer),
            TokenFilter.Inclusion.ONLY_INCLUDE_ALL,
            false)) {
      JsonToken type = parser.nextToken();
      return type == null || type == JsonToken.VALUE_NULL
          ? Optional.empty()
          : Optional.of(new Token(type, parser.getText()));
    } catch (IOException invalid) {
      return Optional.empty();
    }
  }
}
