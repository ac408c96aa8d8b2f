package dev.drover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice.DeviceOptions;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionUse;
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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that the catalogue, and so the manual, describes options as rules and code use them. */
class OptionDefinitionsTest {
  private static final Path MAIN = Path.of("src/main/java/dev/drover");

  private static RuleOptionIndex rules;

  @BeforeAll
  static void read() throws IOException {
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

  /** Nodes can have any attribute, so the catalogue does not list them all. */
  @Test
  void everyOptionThatARuleReadsIsInTheCatalogue() {
    Set<String> known =
        OptionCatalogue.load().all().stream()
            .map(option -> option.scope().label() + " " + option.name())
            .collect(Collectors.toSet());
    assertThat(rules.filesByOption().keySet())
        .filteredOn(option -> option.matches("(cluster|resource|clone|group|operation) .*"))
        .isNotEmpty()
        .allMatch(option ->
            known.contains(option) || known.contains(option.replace("resource ", "group ")));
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
          .forEach((name, files) -> {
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
      for (Path file : files.filter(OptionDefinitionsTest::canHaveEffect).toList()) {
        sources.put(file, Files.readString(file));
      }
    }
    for (String name : ignoredOptions()) {
      assertEquals(Set.of(), rules.filesQuoting(name), name);
      String literal = "\"" + name + "\"";
      Pattern read = Pattern.compile("(?<!put\\()" + Pattern.quote(literal));
      sources.forEach((file, text) -> {
        // The plain search is much faster than the pattern, and excludes most files.
        boolean isRead = text.contains(literal) && read.matcher(text).find();
        assertFalse(isRead, () -> name + " is read by " + file);
      });
    }
  }

  @Test
  void documentedCloneDefaultsHaveNoEffect() {
    assertEquals(shape(Map.of()), shape(defaults(OptionScope.CLONE)));
  }

  @Test
  void documentedFencingDeviceDefaultsHaveNoEffect() {
    DeviceOptions withoutOptions = device(Map.of());
    DeviceOptions documented = device(defaults(OptionScope.FENCE_DEVICE));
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

  private static List<String> ignoredOptions() {
    return OptionCatalogue.load().inScopes(OptionScope.CLUSTER, OptionScope.OPERATION).stream()
        .filter(option -> option.use().target() == OptionUse.Target.NOWHERE)
        .map(OptionDefinition::name)
        .toList();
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

  private static Map<String, String> defaults(OptionScope scope) {
    Map<String, String> defaults = new TreeMap<>();
    OptionCatalogue.load().inScopes(scope).stream()
        .filter(option -> option.defaultValue() != null)
        .forEach(option -> defaults.put(option.name(), option.defaultValue()));
    assertTrue(defaults.size() > 3, scope + " has hardly any defaults: " + defaults);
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
}
