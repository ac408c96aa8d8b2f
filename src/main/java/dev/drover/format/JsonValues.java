package dev.drover.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.drover.format.JsonScanner.Type;
import dev.drover.format.JsonScanner.Value;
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
   * Returns the second object, in which a list begins with the elements that it has in the first.
   *
   * @throws IOException if a text is not an object with that list
   */
  public static String prependElements(String first, String second, String list)
      throws IOException {
    if (JSON.readTree(first).get(list) instanceof ArrayNode elements
        && JSON.readTree(second) instanceof ObjectNode result
        && result.get(list) instanceof ArrayNode further) {
      result.set(list, elements.addAll(further));
      return result.toPrettyString();
    }
    throw new IOException("found no list `%s`".formatted(list));
  }

  /**
   * Returns the text, number or boolean at a JSON pointer; empty if there is none, or no JSON. A
   * number keeps its digits.
   */
  public static Optional<String> find(String json, String pointer) {
    return scan(json, pointer).filter(value -> value.type() != Type.CONTAINER).map(Value::text);
  }

  /** Returns whether a number is at a JSON pointer. */
  public static boolean containsNumber(String json, String pointer) {
    return scan(json, pointer).filter(value -> value.type() == Type.NUMBER).isPresent();
  }

  /** Returns whether anything but null is at a JSON pointer. */
  public static boolean contains(String json, String pointer) {
    return scan(json, pointer).isPresent();
  }

  private static Optional<Value> scan(String json, String pointer) {
    return JsonScanner.of(json, List.of(pointer)).find(pointer);
  }
}
