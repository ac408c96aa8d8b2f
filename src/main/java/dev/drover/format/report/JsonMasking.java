package dev.drover.format.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.drover.model.config.Secrets;
import java.util.Map;

/** Masks the values of a JSON document, which stays valid. */
public final class JsonMasking {
  private static final JsonMapper JSON = new JsonMapper();

  private JsonMasking() {}

  /** Masks a report: each value if it is JSON, else the whole text. */
  public static String mask(String report, Secrets secrets) {
    if (!report.startsWith("{")) {
      return secrets.maskText(report);
    }
    try {
      return JSON.writerWithDefaultPrettyPrinter()
          .writeValueAsString(mask("", JSON.readTree(report), secrets));
    } catch (JsonProcessingException otherText) {
      return secrets.maskText(report);
    }
  }

  private static JsonNode mask(String name, JsonNode node, Secrets secrets) {
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> member : object.properties()) {
        member.setValue(mask(member.getKey(), member.getValue(), secrets));
      }
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, mask("", array.get(i), secrets));
      }
    }
    return node.isTextual()
        ? TextNode.valueOf(secrets.maskText(Secrets.maskValue(name, node.asText())))
        : node;
  }
}
