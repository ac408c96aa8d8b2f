package dev.drover.format.yaml;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.model.CompoundDuration;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Generates {@code docs/schema/options.schema.json} from the option catalogue. */
public final class OptionSchema {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
  private static final String CLUSTER_FILE = "cluster.schema.json#/$defs/";

  private OptionSchema() {}

  public static String text() throws IOException {
    ObjectNode schema = JSON.createObjectNode();
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("title", "The options that a Drover cluster may set");
    ObjectNode defs = schema.putObject("$defs");
    for (OptionType type : OptionType.values()) {
      if (type != OptionType.CHOICE) {
        defs.set(typeName(type), typeSchema(type));
      }
    }
    addScope(defs, "cluster", OptionScope.CLUSTER);
    addScope(defs, "resource", OptionScope.RESOURCE);
    addScope(defs, "group", OptionScope.RESOURCE, OptionScope.GROUP);
    addScope(defs, "clone", OptionScope.RESOURCE, OptionScope.CLONE);
    addScope(defs, "operation", OptionScope.OPERATION);
    addScope(defs, "node", OptionScope.NODE);
    addScope(defs, "fence-device", OptionScope.FENCE_DEVICE);
    addScope(defs, "alert", OptionScope.ALERT);
    defs.set("operation-attributes", operationSchema(defs, false));
    defs.set("listed-operation", operationSchema(defs, true));
    return JSON.writeValueAsString(schema) + "\n";
  }

  private static String typeName(OptionType type) {
    return "type-" + type.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static ObjectNode reference(String target) {
    return JSON.createObjectNode().put("$ref", target);
  }

  private static ObjectNode typeSchema(OptionType type) {
    ObjectNode schema = JSON.createObjectNode();
    switch (type) {
      case BOOLEAN -> {
        ArrayNode values = schema.putArray("enum").add(true).add(false).add(0).add(1);
        Stream.of(type.regex().split("\\|")).forEach(values::add);
      }
      case INTEGER, SCORE, DURATION, SIGNED_DURATION, PORT -> {
        schema.putArray("type").add("integer").add("string");
        int limit = type == OptionType.PORT ? 65_535 : 999_999_999;
        boolean isSigned = type != OptionType.PORT && type != OptionType.DURATION;
        schema.put("minimum", isSigned ? -limit : 0).put("maximum", limit);
        boolean isDuration = type == OptionType.DURATION || type == OptionType.SIGNED_DURATION;
        String compound = isDuration ? "|" + CompoundDuration.REGEX : "";
        schema.put("pattern", "^(" + type.regex() + compound + ")$");
      }
      case PERCENTAGE -> schema.put("type", "string").put("pattern", "^(" + type.regex() + ")$");
      default -> {
        schema.putArray("type").add("string").add("number").add("boolean");
        schema.put("minLength", 1);
      }
    }
    return schema;
  }

  /**
   * Adds three definitions: the values of some scopes, setting sets with such values, and changes
   * of such values.
   */
  private static void addScope(ObjectNode defs, String label, OptionScope... scopes) {
    ObjectNode values = JSON.createObjectNode().put("type", "object");
    ObjectNode changes = JSON.createObjectNode().put("type", "object");
    ObjectNode properties = values.putObject("properties");
    ObjectNode changeProperties = changes.putObject("properties");
    for (OptionDefinition option : OptionCatalogue.load().inScopes(scopes)) {
      properties.set(option.name(), optionSchema(option));

      ArrayNode alternatives = changeProperties.putObject(option.name()).putArray("anyOf");
      alternatives.add(reference("#/$defs/" + label + "/properties/" + option.name()));
      alternatives.addObject().put("type", "null");
    }
    boolean allowsOtherNames =
        List.of(scopes).contains(OptionScope.NODE)
            || List.of(scopes).contains(OptionScope.FENCE_DEVICE);
    if (allowsOtherNames) {
      values
          .putObject("propertyNames")
          .put("pattern", "^(?!pcmk_)|" + String.join("|", namePatterns(scopes)));
      values.set("additionalProperties", reference(CLUSTER_FILE + "value"));
      ArrayNode alternatives = changes.putObject("additionalProperties").putArray("anyOf");
      alternatives.add(reference(CLUSTER_FILE + "value"));
      alternatives.addObject().put("type", "null");
    } else {
      String customName = "^" + OptionCatalogue.CUSTOM_PREFIX + ".";
      ObjectNode patterns = values.putObject("patternProperties");
      patterns.set(customName, reference(CLUSTER_FILE + "value"));
      addFormerNames(patterns, scopes);
      ArrayNode alternatives =
          changes.putObject("patternProperties").putObject(customName).putArray("anyOf");
      alternatives.add(reference(CLUSTER_FILE + "value"));
      alternatives.addObject().put("type", "null");
      values.put("additionalProperties", false);
      changes.put("additionalProperties", false);
    }
    defs.set(label, values);
    defs.set(label + "-change", changes);
    defs.set(label + "-settings", settingsSchema(label));
  }

  /** Adds them as patterns, so that editors accept them, but offer only the current names. */
  private static void addFormerNames(ObjectNode patterns, OptionScope... scopes) {
    for (OptionDefinition option : OptionCatalogue.load().inScopes(scopes)) {
      option.formerNames().stream()
          .filter(name -> FormerOptionNames.find(name, scopes).isPresent())
          .forEach(
              name -> patterns.set("^" + name + "$", optionSchema(option).put("deprecated", true)));
    }
  }

  private static List<String> namePatterns(OptionScope... scopes) {
    return OptionCatalogue.load().inScopes(scopes).stream()
        .map(option -> "^" + option.name() + "$")
        .toList();
  }

  private static ObjectNode optionSchema(OptionDefinition option) {
    ObjectNode schema = JSON.createObjectNode();
    schema.put("description", option.meaning());
    if (option.defaultValue() != null) {
      schema.put("default", option.defaultValue());
    }
    if (option.type() == OptionType.CHOICE) {
      option.values().forEach(schema.putArray("enum")::add);
    } else {
      schema.put("$ref", "#/$defs/" + typeName(option.type()));
    }
    return schema;
  }

  private static ObjectNode settingsSchema(String label) {
    ObjectNode schema = JSON.createObjectNode();
    ArrayNode alternatives = schema.putArray("anyOf").add(reference("#/$defs/" + label));
    ObjectNode set = alternatives.addObject().put("type", "array").putObject("items");
    set.put("type", "object");
    ObjectNode properties = set.putObject("properties");
    properties.set("id", reference(CLUSTER_FILE + "name"));
    properties.set("score", reference(CLUSTER_FILE + "score"));
    properties.set("when", reference(CLUSTER_FILE + "condition"));
    properties.set("values", reference("#/$defs/" + label));
    set.putArray("required").add("values");
    set.put("additionalProperties", false);
    return schema;
  }

  private static ObjectNode operationSchema(ObjectNode defs, boolean isListed) {
    ObjectNode schema = JSON.createObjectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    if (isListed) {
      OperationReader.NAMES.forEach(properties.putObject("operation").putArray("enum")::add);
      schema.putArray("required").add("operation");
    }
    properties.set("interval", reference("#/$defs/type-duration"));
    properties.set("options", reference("#/$defs/operation-settings"));
    properties.set("parameters", reference(CLUSTER_FILE + "parameters"));
    properties.setAll((ObjectNode) defs.get("operation").get("properties"));
    schema.put("additionalProperties", false);
    return schema;
  }
}
