package dev.drover.verification.settings;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.OperationTest;
import dev.drover.model.config.ConditionExpression.ResourceTest;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.conditions.ValueRelation;
import dev.drover.verification.settings.SettingPlace.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds conditions that test what is unknown in their place, or that misread a value. */
final class ConditionCheck {
  private static final Pattern WHOLE_NUMBER = Pattern.compile("\\s*[+-]?\\d{1,18}(\\.0*)?\\s*");
  private static final Pattern VERSION = Pattern.compile("\\s*\\d+(\\.\\d+)*\\s*");

  /** What is wrong with a condition, as the end of a sentence whose subject it is. */
  private record Mistake(String problem, String remedy) {}

  private final Configuration configuration;
  private final NodeNames names;
  private final Map<String, Set<String>> attributeValues = new HashMap<>();

  ConditionCheck(ClusterState state) {
    this.configuration = state.configuration();
    this.names = new NodeNames(state);
    configuration.nodes().stream()
        .flatMap(node -> node.attributes().stream())
        .forEach(set -> set.values().forEach(this::addAttribute));
    state.status().nodes().forEach(node -> node.attributes().forEach(this::addAttribute));
  }

  private void addAttribute(String name, String value) {
    attributeValues.computeIfAbsent(name, first -> new TreeSet<>()).add(value);
  }

  /** Checks the conditions of some places, and those of all locations. */
  Stream<Finding> check(List<SettingPlace> places) {
    return Stream.concat(
        places.stream()
            .flatMap(place -> place.sets().stream().flatMap(set -> checkSet(place, set))),
        configuration.locations().stream().flatMap(this::checkLocation));
  }

  private Stream<Finding> checkSet(SettingPlace place, SettingSet set) {
    if (set.values().isEmpty()) {
      return Stream.empty();
    }
    String key = set.values().keySet().iterator().next();
    return testsIn(set.condition())
        .flatMap(test -> checkInSet(test, place.kind()).stream())
        .map(mistake ->
            place
                .toFinding(
                    IneffectiveSettings.WITHOUT_EFFECT,
                    key,
                    "the condition of `%s` %s".formatted(key, mistake.problem()),
                    "")
                .withRemedy(mistake.remedy()));
  }

  private Stream<Finding> checkLocation(LocationConstraint location) {
    return location.rules().stream()
        .flatMap(rule -> testsIn(rule.condition()))
        .flatMap(test -> checkInLocation(test).stream())
        .map(mistake ->
            ConstraintCheck.toFinding(
                location.id(),
                "a condition of the location %s %s".formatted(location.id(), mistake.problem()),
                mistake.remedy()));
  }

  private static Stream<ConditionExpression> testsIn(@Nullable ConditionExpression condition) {
    if (condition instanceof ConditionExpression.All all) {
      return all.parts().stream().flatMap(ConditionCheck::testsIn);
    }
    if (condition instanceof ConditionExpression.Any any) {
      return any.parts().stream().flatMap(ConditionCheck::testsIn);
    }
    return Stream.ofNullable(condition);
  }

  private Optional<Mistake> checkInSet(ConditionExpression test, Kind kind) {
    if (test instanceof AttributeTest comparison) {
      if (!kind.hasAgentParameters()) {
        return unknown(
            "the node attribute `" + comparison.attribute() + "`",
            kind.description,
            "test node attributes in a location constraint or in `parameters`");
      }
      return comparison.source().equals("literal")
          ? checkComparison(comparison)
          : unknown(
              "a setting of the resource",
              kind.description,
              "use `value-from` only in a location constraint");
    }
    boolean knowsAgent =
        kind.hasResourceOptions() || kind.hasOperationOptions() || kind.hasAgentParameters();
    if (test instanceof ResourceTest && !knowsAgent) {
      return unknown("the agent", kind.description, "test the agent under `defaults`");
    }
    if (test instanceof OperationTest
        && !kind.hasOperationOptions()
        && kind != Kind.OPERATION_PARAMETERS) {
      return unknown(
          "the operation", kind.description, "test the operation in the defaults of operations");
    }
    return Optional.empty();
  }

  private Optional<Mistake> checkInLocation(ConditionExpression test) {
    if (test instanceof ResourceTest) {
      return unknown(
          "the agent",
          "a location",
          "remove that test, and select the resources by name, tag or pattern");
    }
    if (test instanceof OperationTest) {
      return unknown("the operation", "a location", "remove that test");
    }
    return test instanceof AttributeTest comparison
        ? checkComparison(comparison)
        : Optional.empty();
  }

  private static Optional<Mistake> unknown(String tested, String place, String remedy) {
    return Optional.of(
        new Mistake(
            "tests %s, which always counts as missing in %s".formatted(tested, place), remedy));
  }

  private Optional<Mistake> checkComparison(AttributeTest test) {
    return checkAttributeName(test.attribute())
        .or(() -> checkNodeName(test))
        .or(() -> checkType(test));
  }

  private Optional<Mistake> checkNodeName(AttributeTest test) {
    String value = test.value();
    if (value == null
        || !test.attribute().equals("#uname")
        || !test.source().equals("literal")
        || test.comparesOrder()) {
      return Optional.empty();
    }
    return names
        .findIntendedNode(value)
        .map(node ->
            new Mistake(
                "names `%s`, which is no node".formatted(value),
                SpellingSuggestion.didYouMean(node)));
  }

  private Optional<Mistake> checkAttributeName(String attribute) {
    return names
        .findIntendedAttribute(attribute)
        .map(name ->
            new Mistake(
                "tests `%s`, which no node has".formatted(attribute),
                SpellingSuggestion.didYouMean(name)));
  }

  private Optional<Mistake> checkType(AttributeTest test) {
    String type = test.type();
    String expected = test.value();
    if (type == null || expected == null) {
      return Optional.empty();
    }
    List<String> values = new ArrayList<>();
    if (test.source().equals("literal")) {
      values.add(expected);
    }
    // The suffix of a node's version, such as that of a kernel, is left out on purpose.
    if (!type.equals("version")) {
      values.addAll(attributeValues.getOrDefault(test.attribute(), Set.of()));
    }
    return values.stream()
        .flatMap(value -> checkValue(test.attribute(), type, value).stream())
        .findFirst();
  }

  private static Optional<Mistake> checkValue(String attribute, String type, String value) {
    boolean isNumber = ValueRelation.NUMBER.matcher(value).matches();
    boolean fits =
        switch (type) {
          case "integer" -> WHOLE_NUMBER.matcher(value).matches();
          case "number" -> isNumber;
          case "version" -> VERSION.matcher(value).matches();
          default -> true;
        };
    if (fits) {
      return Optional.empty();
    }
    String comparison = "compares `%s` with `type: %s`, ".formatted(attribute, type);
    return Optional.of(
        isNumber
            ? new Mistake(
                comparison + "which reads only the leading digits of `%s`".formatted(value),
                "use `type: number`")
            : new Mistake(
                comparison + "but `%s` does not have that form".formatted(value),
                "correct the value, or use another type"));
  }
}
