package dev.drover.docs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates the manual's tables of keys and JSON fields from a schema in docs/schema. */
final class SchemaReference {
  private final JsonNode root;

  SchemaReference(String name) {
    root = read(name);
  }

  static JsonNode read(String name) {
    try {
      return new ObjectMapper().readTree(Path.of("docs/schema", name + ".schema.json").toFile());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns one table for the variants of an object. The first that has a key describes it. */
  String renderKeys(List<String> definitions) {
    Map<String, JsonNode> keys = new LinkedHashMap<>();
    definitions.forEach(name -> collectFields("", root.requiredAt("/$defs/" + name), keys));
    StringBuilder table = new StringBuilder("| key | meaning |\n|---|---|\n");
    keys.forEach((name, key) -> {
      if (key.has("description")) {
        table.append("| `%s` | %s |\n".formatted(name, describe(key)));
      }
    });
    return table.toString();
  }

  /** Returns a table for the document, and one for each kind of object that it refers to. */
  String renderDocument() {
    StringBuilder text = new StringBuilder(renderFields(root));
    for (Map.Entry<String, JsonNode> definition : root.path("$defs").properties()) {
      if (definition.getValue().has("properties")) {
        text.append("\nEach *%s* has these fields:\n\n".formatted(definition.getKey()));
        text.append(renderFields(definition.getValue()));
      }
    }
    return text.toString();
  }

  private String renderFields(JsonNode object) {
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    collectFields("", object, fields);
    StringBuilder table = new StringBuilder("| field | type | meaning |\n|---|---|---|\n");
    fields.forEach((name, field) ->
        table.append("| `%s` | %s | %s |\n".formatted(name, type(field), describe(field))));
    return table.toString();
  }

  private static void collectFields(String prefix, JsonNode object, Map<String, JsonNode> fields) {
    for (Map.Entry<String, JsonNode> field : object.path("properties").properties()) {
      String path = prefix + field.getKey();
      fields.putIfAbsent(path, field.getValue());
      collectFields(path + ".", field.getValue(), fields);
      collectFields(path + "[].", field.getValue().path("items"), fields);
    }
  }

  private String type(JsonNode field) {
    if (field.has("$ref")) {
      JsonNode target = resolve(field);
      boolean hasOwnTable = target.isMissingNode() || target.has("properties");
      return hasOwnTable ? "*" + referencedName(field) + "*" : type(target);
    }
    if (field.has("items")) {
      return "list of " + type(field.get("items"));
    }
    if (field.has("oneOf")) {
      return field.get("oneOf").valueStream().map(this::type).collect(Collectors.joining(" or "));
    }
    return field.has("const")
        ? "`" + field.get("const") + "`"
        : field.path("type").asText("string");
  }

  private String describe(JsonNode field) {
    List<String> sentences = new ArrayList<>();
    if (field.has("description")) {
      sentences.add(field.get("description").asText());
    }
    JsonNode values = resolve(field.has("items") ? field.get("items") : field).path("enum");
    // The spellings of a boolean are listed once, with the types.
    if (values.path(0).isTextual()) {
      sentences.add(
          values
              .valueStream()
              .map(JsonNode::asText)
              .collect(Collectors.joining("`, `", "Values: `", "`.")));
    }
    if (field.has("default")) {
      sentences.add("Default: `" + field.get("default").asText() + "`.");
    }
    return String.join(" ", sentences);
  }

  /** Follows a reference. The result is missing if another schema has the definition. */
  private JsonNode resolve(JsonNode field) {
    return field.has("$ref") ? root.path("$defs").path(referencedName(field)) : field;
  }

  private static String referencedName(JsonNode field) {
    String reference = field.get("$ref").asText();
    return reference.substring(reference.lastIndexOf('/') + 1);
  }
}
