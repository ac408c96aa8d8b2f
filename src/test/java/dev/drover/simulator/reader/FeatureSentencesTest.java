package dev.drover.simulator.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.format.yaml.YamlNode;
import dev.drover.simulator.reader.FeatureSentences.Sentence;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FeatureSentencesTest {
  private static final FeatureSentences SENTENCES = FeatureSentences.shipped();

  /** Users' feature files contain these steps. */
  @Test
  void everyStepOfTheLastReleaseIsKnown() throws IOException {
    List<String> steps =
        Files.readAllLines(Path.of("src/test/resources/formats/documented-steps.txt"));
    assertEquals(List.of(), steps.stream().filter(step -> !SENTENCES.isKnown(step)).toList());
  }

  /** An earlier sentence that matches, too, would hide the later one. */
  @Test
  void everyExampleBelongsToItsOwnSentence() {
    for (Sentence sentence : SENTENCES.all()) {
      Sentence first =
          SENTENCES.all().stream()
              .filter(each -> each.expression().match(sentence.example()) != null)
              .findFirst()
              .orElseThrow(() -> new AssertionError(sentence.example()));
      assertEquals(sentence.expression().getSource(), first.expression().getSource());
    }
  }

  @Test
  void featuresCanSayAllThatScenarioFilesCan() throws IOException {
    Set<String> missing = scenarioWords();
    for (Sentence sentence : SENTENCES.all()) {
      if (!(sentence.meaning() instanceof YamlNode.Mapping map)) {
        continue;
      }
      Map<String, YamlNode.Entry> meaning = map.entries();
      String first = scenarioWord(sentence);
      missing.remove(sentence.kind() + " " + first);
      meaning.keySet().forEach(word -> missing.remove(sentence.kind() + " " + first + " " + word));
      if (meaning.get(first).value() instanceof YamlNode.Mapping fields) {
        fields
            .entries()
            .keySet()
            .forEach(word -> missing.remove(sentence.kind() + " " + first + " " + word));
      }
    }
    assertEquals(Set.of(), missing);
  }

  /** Returns the words of the schema for scenario files, with the event or expectation. */
  /** Returns the word that scenario files use for the same; {@code any} if it can be each. */
  private static String scenarioWord(FeatureSentences.Sentence sentence) {
    return sentence.meaning() instanceof YamlNode.Mapping map
        ? map.entries().keySet().iterator().next()
        : "any";
  }

  private static Set<String> scenarioWords() throws IOException {
    JsonNode schema =
        new ObjectMapper().readTree(Path.of("docs/schema/scenario.schema.json").toFile());
    Set<String> words = new TreeSet<>();
    schema
        .get("properties")
        .fieldNames()
        .forEachRemaining(name -> words.add(SentenceKind.SETTING + " " + name));
    // A feature has its own notation for these.
    List.of("scenario", "about", "tags", "steps")
        .forEach(name -> words.remove(SentenceKind.SETTING + " " + name));
    schema
        .at("/$defs/event/properties")
        .properties()
        .forEach(event -> {
          if (event.getValue().has("deprecated")) {
            return;
          }
          String name = SentenceKind.EVENT + " " + event.getKey();
          words.add(name);
          JsonNode fields = event.getValue().findValue("properties");
          if (fields != null) {
            fields.fieldNames().forEachRemaining(field -> words.add(name + " " + field));
          }
        });
    schema
        .get("$defs")
        .properties()
        .forEach(definition -> {
          if (definition.getKey().startsWith("expectation-")) {
            String name = definition.getKey().replace("expectation-", "");
            definition
                .getValue()
                .get("properties")
                .fieldNames()
                .forEachRemaining(
                    field -> words.add(SentenceKind.EXPECTATION + " " + name + " " + field));
          }
        });
    return words;
  }

  @Test
  void checkThatIsSuggestedForAnEventIsAnExpectation() {
    for (Sentence sentence : SENTENCES.all()) {
      SENTENCES
          .findCheckFor(sentence.example())
          .ifPresent(
              check -> assertEquals(Optional.of("Then " + check), SENTENCES.format(check, true)));
    }
  }
}
