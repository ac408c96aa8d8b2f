package dev.drover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice.DeviceOptions;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Node;
import dev.drover.model.fact.Resource;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.OptionReaders;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that docs/reference describes options as rules, schemas and code use them. */
class ReferenceTest {
  private static final Path MAIN = Path.of("src/main/java/dev/drover");

  private static List<ReferenceRow> rows = List.of();
  private static RuleOptionIndex rules;

  @BeforeAll
  static void read() throws IOException {
    rows = ReferenceRow.readAll();
    rules = new RuleOptionIndex();
  }

  @Test
  void listOfReadersHasEveryFileThatReadsAnOption() {
    List<RuleDescription> builtIn = RuleCatalogue.read(Path.of("rules")).rules();
    for (Map.Entry<String, TreeSet<String>> option : rules.filesByOption().entrySet()) {
      String name = option.getKey().substring(option.getKey().indexOf(' ') + 1);
      assertThat(OptionReaders.find(builtIn, name))
          .as(name)
          .extracting(RuleDescription::file)
          .containsAll(option.getValue());
    }
  }

  @Test
  void everyOptionThatARuleReadsIsDocumented() {
    Set<String> documented = documentedOptions();
    assertEquals(
        List.of(),
        rules.filesByOption().keySet().stream()
            .filter(option -> !documented.contains(option))
            .filter(option -> !documented.contains(option.replace("resource ", "group ")))
            .toList());
  }

  /**
   * If this test fails, rules read options in a new way that {@link RuleOptionIndex} must learn.
   */
  @Test
  void everyRuleThatQuotesAnOptionIsKnownToReadIt() {
    for (OptionDefinition option : OptionCatalogue.load().all()) {
      TreeSet<String> quoting = rules.filesQuoting(option.name());
      rules
          .filesByOption()
          .forEach(
              (name, files) -> {
                if (name.endsWith(" " + option.name())) {
                  quoting.removeAll(files);
                }
              });
      assertEquals(Set.of(), quoting, option.name());
    }
  }

  /** File readers and plans may name an option that nothing else uses. */
  @Test
  void optionsWithoutEffectAreReadNowhere() throws IOException {
    Map<Path, String> sources = new TreeMap<>();
    try (Stream<Path> files = Files.walk(MAIN)) {
      for (Path file : files.filter(ReferenceTest::canHaveEffect).toList()) {
        sources.put(file, Files.readString(file));
      }
    }
    for (ReferenceRow row : rows.stream().filter(ReferenceTest::hasNoEffect).toList()) {
      assertEquals(Set.of(), rules.filesQuoting(row.name()), row.toString());
      String literal = "\"" + row.name() + "\"";
      Pattern read = Pattern.compile("(?<!put\\()" + Pattern.quote(literal));
      sources.forEach(
          (file, text) -> {
            // The plain search is much faster than the pattern, and excludes most files.
            boolean isRead = text.contains(literal) && read.matcher(text).find();
            assertFalse(isRead, () -> row + " is read by " + file);
          });
    }
  }

  @Test
  void valuesAndDefaultsMatchTheCatalogue() {
    Map<String, ReferenceRow> documented =
        rows.stream()
            .collect(Collectors.toMap(row -> row.optionKind() + " " + row.name(), row -> row));
    for (OptionDefinition option : OptionCatalogue.load().all()) {
      String name = option.scope().label() + " " + option.name();
      ReferenceRow row = documented.get(name);
      if (row == null) {
        throw new AssertionError("no page describes the option " + name);
      }
      if (row.section().equals(ReferenceRow.IGNORED_SECTION)) {
        continue;
      }
      assertEquals(values(option), row.values(), "values of " + row);
      String expected = option.defaultValue() == null ? "–" : "`" + option.defaultValue() + "`";
      assertEquals(expected, row.defaultValue(), "default of " + row);
    }
  }

  @Test
  void documentedCloneDefaultsHaveNoEffect() {
    assertEquals(shape(Map.of()), shape(defaults("clone")));
  }

  @Test
  void documentedFencingDeviceDefaultsHaveNoEffect() {
    DeviceOptions withoutOptions = device(Map.of());
    DeviceOptions documented = device(defaults("fence-device"));
    assertEquals(withoutOptions.delay(), documented.delay());
    assertEquals(withoutOptions.maxConcurrent(), documented.maxConcurrent());
    Duration other = Duration.ofSeconds(7);
    for (FenceAgentAction action : FenceAgentAction.values()) {
      assertEquals(withoutOptions.actionName(action), documented.actionName(action));
      assertEquals(withoutOptions.maxAttempts(action), documented.maxAttempts(action));
      assertEquals(
          withoutOptions.timeout(action, other),
          documented.timeout(action, other),
          action.apiName());
    }
  }

  @Test
  void everyOptionOfTheSchemasIsDocumented() throws IOException {
    JsonNode options = schema("options");
    JsonNode cluster = schema("cluster");
    List<String> known = new ArrayList<>();
    for (OptionScope scope : OptionScope.values()) {
      known.addAll(names(options, scope.label(), scope.label()));
    }
    known.addAll(names(options, "operation-attributes", "operation"));
    known.addAll(names(options, "listed-operation", "operation"));
    Map<String, List<String>> constraints =
        Map.of(
            "location",
            List.of("locate", "locate-pattern", "locate-sets"),
            "colocation",
            List.of("colocate", "colocate-sets"),
            "order",
            List.of("order", "order-sets"),
            "ticket",
            List.of("ticket"),
            "rule",
            List.of("rule"),
            "set",
            List.of("resource-set"),
            "level",
            List.of("fencing-level"));
    constraints.forEach(
        (kind, definitions) ->
            definitions.forEach(definition -> known.addAll(names(cluster, definition, kind))));
    cluster
        .at("/$defs/bundle/properties/container/properties")
        .fieldNames()
        .forEachRemaining(name -> known.add("bundle container." + name));
    assertTrue(known.size() > 200, "only " + known.size() + " options are in the schemas");
    Set<String> documented = documentedOptions();
    assertEquals(
        List.of(),
        known.stream()
            .filter(option -> !documented.contains(option))
            .filter(
                option -> !documented.contains(option.replaceFirst("(clone|group) ", "resource ")))
            .toList());
  }

  @Test
  void tablesAreSortedByName() {
    rows.stream()
        .collect(Collectors.groupingBy(row -> row.page() + ", " + row.section()))
        .forEach(
            (table, own) -> {
              List<String> names =
                  own.stream()
                      .map(
                          row ->
                              row.name()
                                  .replaceAll(
                                      "(?<=pcmk_).*(?=_(action|retries|timeout))", "ACTION"))
                      .toList();
              assertEquals(names.stream().sorted().toList(), names, table);
            });
  }

  private static Set<String> documentedOptions() {
    Set<String> documented = new HashSet<>();
    rows.forEach(row -> documented.add(row.optionKind() + " " + row.name()));
    return documented;
  }

  private static boolean hasNoEffect(ReferenceRow row) {
    return row.section().equals(ReferenceRow.IGNORED_SECTION)
        || row.name().equals("record-pending");
  }

  private static boolean canHaveEffect(Path file) {
    return file.toString().endsWith(".java")
        && Stream.of(
                "format",
                "devices/FencingDevice.java",
                "devices/FencingDeviceReader.java",
                "fencing/device",
                "simulator/reader")
            .noneMatch(readers -> file.startsWith(MAIN.resolve(readers)));
  }

  private static String values(OptionDefinition option) {
    return switch (option.type()) {
      case CHOICE ->
          option.values().stream()
              .map(value -> "`" + value + "`")
              .collect(Collectors.joining(", "));
      case INTEGER -> "whole number";
      case INSTANT -> "time";
      case BOOLEAN, SCORE, DURATION, PERCENTAGE, PORT, TEXT, VERSION -> word(option.type());
      case SIGNED_DURATION -> word(OptionType.DURATION);
    };
  }

  private static String word(OptionType type) {
    return type.name().toLowerCase(Locale.ROOT);
  }

  private static Map<String, String> defaults(String kind) {
    Map<String, String> defaults = new TreeMap<>();
    rows.stream()
        .filter(row -> row.optionKind().equals(kind) && row.defaultValue().startsWith("`"))
        .forEach(row -> defaults.put(row.name(), row.defaultValue().replace("`", "")));
    assertTrue(defaults.size() > 3, kind + " has hardly any defaults: " + defaults);
    return defaults;
  }

  private static CloneOptions shape(Map<String, String> options) {
    try (RuleSession session = RuleEngine.load(Path.of("rules")).openSession()) {
      session.insertAll(
          List.of(
              new Resource(
                  "c",
                  "c",
                  ResourceKind.CLONE,
                  -1,
                  "c",
                  "",
                  "c",
                  "",
                  false,
                  false,
                  false,
                  false,
                  options),
              new Node("n", "n", NodeKind.MEMBER, 0, 0)));
      session.fireStage("1-assess");
      return session.facts(CloneOptions.class).iterator().next();
    }
  }

  private static DeviceOptions device(Map<String, String> parameters) {
    return FencingDeviceReader.read("device", "fence_any", parameters).device().options();
  }

  private static JsonNode schema(String name) throws IOException {
    return new ObjectMapper()
        .readTree(Files.readString(Path.of("docs/schema", name + ".schema.json")));
  }

  private static List<String> names(JsonNode schema, String definition, String kind) {
    List<String> names = new ArrayList<>();
    schema
        .at("/$defs/" + definition + "/properties")
        .fieldNames()
        .forEachRemaining(name -> names.add(kind + " " + name));
    return names;
  }
}
