package dev.drover.format.yaml;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.configuration.OptionMistake;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.CompoundDuration;
import dev.drover.model.Score;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads setting sets of a cluster file, and checks option names and values. The file has a map of
 * values, or a list of sets with an optional score and condition.
 */
public final class SettingReader {
  /** The parameter of a fencing device with a duration, or with one for each node. */
  private static final String DELAY_BY_NODE = "pcmk_delay_base";

  /** The parameter of a connection to a remote node that the cluster reads as a duration. */
  private static final String RECONNECT_INTERVAL = "reconnect_interval";

  private final ProblemCollector problems;
  private final ConditionReader conditionReader;

  public SettingReader(ProblemCollector problems) {
    this.problems = problems;
    this.conditionReader = new ConditionReader(problems);
  }

  /**
   * Reads options, and reports names that none of the scopes defines.
   *
   * @param node null if the file contains no options
   */
  public List<SettingSet> readOptions(@Nullable YamlNode node, String id, OptionScope... scopes) {
    return read(node, id, values -> checkOptions(values, scopes));
  }

  /**
   * Reads values with names that the user can choose, and checks those that a scope defines.
   *
   * @param node null if the file contains no values
   */
  public List<SettingSet> readValues(@Nullable YamlNode node, String id, OptionScope... scopes) {
    return read(node, id, values -> checkReservedNames(values, scopes));
  }

  private List<SettingSet> read(
      @Nullable YamlNode node, String id, Function<MapReader, Map<String, String>> check) {
    if (node == null) {
      return List.of();
    }
    if (!(node instanceof YamlNode.Sequence list)) {
      return List.of(
          SettingSet.unconditional(
              id, check.apply(MapReader.openWithAnyKeys(node, "values", problems))));
    }
    List<SettingSet> sets = new ArrayList<>();
    for (YamlNode each : list.items()) {
      MapReader mapReader =
          MapReader.open(
              each, "a set of values", List.of("id", "score", "when", "values"), problems);
      YamlNode condition = mapReader.node("when");
      String name;
      if (mapReader.hasKey("id")) {
        name = mapReader.newName("id");
      } else if (sets.isEmpty()) {
        name = id;
      } else {
        name = id + "-" + (sets.size() + 1);
      }
      sets.add(
          new SettingSet(
              name,
              Objects.requireNonNullElse(mapReader.score("score"), Score.ZERO),
              condition == null ? null : conditionReader.read(condition),
              check.apply(
                  MapReader.openWithAnyKeys(
                      mapReader.requiredNode("values"), "values", problems))));
    }
    return sets;
  }

  private Map<String, String> checkOptions(MapReader mapReader, OptionScope... scopes) {
    OptionCatalogue catalogue = OptionCatalogue.load();
    Map<String, String> values = MapReader.texts(mapReader);
    values.replaceAll((name, value) -> {
      Optional<OptionDefinition> option =
          catalogue.find(name, scopes).or(() -> FormerOptionNames.find(name, scopes));
      if (option.isPresent()) {
        return readValue(option.get(), value, mapReader.valuePosition(name));
      }
      if (OptionCatalogue.isCustom(name)) {
        // It stays as it is written, but the rules of a policy could misread it.
        CompoundDuration.simplifyValues(value);
      } else {
        addUnknownOption(mapReader, name, scopes);
      }
      return value;
    });
    return withCurrentNames(values, mapReader, scopes);
  }

  private Map<String, String> withCurrentNames(
      Map<String, String> values, MapReader mapReader, OptionScope... scopes) {
    Map<String, String> renamed = new LinkedHashMap<>();
    values.forEach((name, value) -> {
      String current =
          FormerOptionNames.find(name, scopes).map(OptionDefinition::name).orElse(name);
      if (!current.equals(name) && values.containsKey(current)) {
        problems.add(
            keyPosition(mapReader, name),
            name,
            "each option only once",
            "remove it, because `%s` is the same option".formatted(current));
      }
      renamed.put(current, value);
    });
    return renamed;
  }

  private Map<String, String> checkReservedNames(MapReader mapReader, OptionScope... scopes) {
    Map<String, String> values = mapReader.textsWithQuotedEmpty();
    values.replaceAll((name, value) -> {
      Optional<OptionDefinition> option = OptionCatalogue.load().find(name, scopes);
      if (option.isPresent()) {
        return readValue(option.get(), value, mapReader.valuePosition(name));
      }
      if (name.startsWith("pcmk_") && List.of(scopes).contains(OptionScope.FENCE_DEVICE)) {
        addUnknownOption(mapReader, name, scopes);
      }
      if (name.equals(RECONNECT_INTERVAL)) {
        // It stays as it is written, because another text would restart the resource.
        CompoundDuration.simplifyValues(value);
      }
      return value;
    });
    return values;
  }

  /** Returns the value of an option, with durations in their simple form, and checks it. */
  String readValue(OptionDefinition option, String written, TextPosition position) {
    boolean hasDurations = option.type().isDuration() || option.name().equals(DELAY_BY_NODE);
    String value = hasDurations ? CompoundDuration.simplifyValues(written) : written;
    checkValue(option, option.accepts(value) ? value : written, position);
    return value;
  }

  /** Reports a value that an option does not accept. */
  private void checkValue(OptionDefinition option, String value, TextPosition position) {
    checkInstanceCount(option.name(), value, position);
    if (option.accepts(value)) {
      return;
    }
    OptionMistake mistake = OptionMistake.ofValue(option, value);
    if (option.type().wasAccepted(value)) {
      problems.addUnlessStored(position, mistake.found(), mistake.expected(), mistake.suggestion());
    } else {
      problems.add(position, mistake.found(), mistake.expected(), mistake.suggestion());
    }
  }

  void checkInstanceCount(String name, String value, TextPosition position) {
    OptionMistake.ofInstanceCount(name, value)
        .ifPresent(mistake ->
            problems.addUnlessStored(position, mistake.found(), mistake.expected(), null));
  }

  private void addUnknownOption(MapReader mapReader, String name, OptionScope... scopes) {
    OptionMistake mistake = OptionMistake.ofName(name, scopes);
    problems.add(
        keyPosition(mapReader, name),
        mistake.found(),
        mistake.expected(),
        mistake.suggestion() == null ? otherPlace(name, scopes[0]) : mistake.suggestion());
  }

  private static TextPosition keyPosition(MapReader mapReader, String name) {
    return Objects.requireNonNull(mapReader.entries().get(name)).keyPosition();
  }

  /** Suggests the place of a value that is not an option of the scope where it stands. */
  private static @Nullable String otherPlace(String name, OptionScope scope) {
    boolean isOfResources =
        OptionCatalogue.load()
            .find(name, OptionScope.RESOURCE, OptionScope.CLONE, OptionScope.GROUP)
            .isPresent();
    return switch (scope) {
      case CLUSTER ->
          isOfResources ? "set it on a resource, or under `defaults` for all resources" : null;
      case RESOURCE -> isOfResources ? findResourcePlace(name) : suggestForResource(name);
      default -> null;
    };
  }

  /** Suggests the place of an option of resources, clones or groups; null for other names. */
  static @Nullable String findResourcePlace(String name) {
    return OptionCatalogue.load()
        .find(name, OptionScope.RESOURCE, OptionScope.CLONE, OptionScope.GROUP)
        .map(option -> "set it on a %s, under `options`".formatted(option.scope().label()))
        .orElse(null);
  }

  private static String suggestForResource(String name) {
    OptionCatalogue catalogue = OptionCatalogue.load();
    if (catalogue.find(name, OptionScope.OPERATION).isPresent()) {
      return "set it on an operation, under `operations`";
    }
    return catalogue.all().stream()
        .filter(option -> List.of("x-drover-" + name, "resource-" + name).contains(option.name()))
        .findFirst()
        .map(option -> "did you mean `%s`?".formatted(option.name()))
        .orElse("move agent parameters under `parameters`");
  }
}
