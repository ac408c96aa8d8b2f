package dev.drover.docs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.drover.format.yaml.YamlNode;
import dev.drover.simulator.reader.FeatureSentences;
import dev.drover.simulator.reader.FeatureSentences.Sentence;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Generates the manual's list of Gherkin steps, with their meanings from the scenario schema. */
final class StepReference {
  private StepReference() {}

  static String render(SentenceKind kind) {
    JsonNode schema = SchemaReference.read("scenario");
    Map<String, List<String>> stepsByKey = new LinkedHashMap<>();
    List<String> otherSteps = new ArrayList<>();
    for (Sentence sentence : FeatureSentences.shipped().all()) {
      if (sentence.kind() != kind) {
        continue;
      }
      String key = scenarioKey(sentence);
      if (definition(schema, kind, key).isMissingNode()) {
        otherSteps.add(sentence.line());
      } else {
        stepsByKey.computeIfAbsent(key, first -> new ArrayList<>()).add(sentence.line());
      }
    }
    List<String> paragraphs = new ArrayList<>();
    stepsByKey.forEach((key, steps) -> {
      JsonNode definition = definition(schema, kind, key);
      paragraphs.addAll(List.of("### " + key, codeBlock(steps)));
      if (definition.has("title")) {
        paragraphs.add("In YAML: " + definition.get("title").asText());
      }
      paragraphs.add(definition.required("description").asText());
    });
    paragraphs.addAll(List.of("### Other steps after " + kind.keyword(), codeBlock(otherSteps)));
    return String.join("\n\n", paragraphs);
  }

  /** Returns the empty string for a step that takes any key. */
  private static String scenarioKey(Sentence sentence) {
    return sentence.meaning() instanceof YamlNode.Mapping map
        ? map.entries().keySet().iterator().next()
        : "";
  }

  private static JsonNode definition(JsonNode schema, SentenceKind kind, String key) {
    return switch (kind) {
      case SETTING -> schema.at("/properties/" + key);
      case EVENT -> schema.at("/$defs/event/properties/" + key);
      case EXPECTATION -> schema.at("/$defs/expectation-" + key);
    };
  }

  private static String codeBlock(List<String> steps) {
    return "```\n" + String.join("\n", steps) + "\n```";
  }
}
