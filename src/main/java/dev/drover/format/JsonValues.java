package dev.drover.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;

/** Takes single values from JSON texts. */
public final class JsonValues {
  private static final ObjectMapper JSON = new ObjectMapper();

  private JsonValues() {}

  /** Returns the text, number or boolean at a JSON pointer; empty if there is none, or no JSON. */
  public static Optional<String> find(String json, String pointer) {
    try {
      JsonNode value = JSON.readTree(json).at(pointer);
      return value.isValueNode() && !value.isNull()
          ? Optional.of(value.asText())
          : Optional.empty();
    } catch (JsonProcessingException invalid) {
      return Optional.empty();
    }
  }
}
