package dev.drover.format;

import com.fasterxml.jackson.core.JsonProcessingException;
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

  /** Returns the text, number or boolean at a JSON pointer; empty if there is none, or no JSON. */
  public static Optional<String> find(String json, String pointer) {
    return findNode(json, pointer).filter(JsonNode::isValueNode).map(JsonNode::asText);
  }

  /** Returns whether anything but null is at a JSON pointer. */
  public static boolean contains(String json, String pointer) {
    return findNode(json, pointer).isPresent();
  }

  /** Skips everything else, which can be megabytes of transactions. */
  private static Optional<JsonNode> findNode(String json, String pointer) {
    try {
      JsonNode value = JSON.reader().at(pointer).readTree(json);
      return value.isMissingNode() || value.isNull() ? Optional.empty() : Optional.of(value);
    } catch (JsonProcessingException invalid) {
      return Optional.empty();
    }
  }
}
