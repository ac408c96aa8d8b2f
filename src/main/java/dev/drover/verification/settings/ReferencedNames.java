package dev.drover.verification.settings;

import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names that have an effect because a condition, constraint or fencing level reads them.
 *
 * @param attributes those of node attributes
 * @param resourceSettings those of parameters and options of resources
 */
record ReferencedNames(Set<String> attributes, Set<String> resourceSettings) {
  static ReferencedNames in(Configuration configuration) {
    Set<String> attributes = new HashSet<>();
    Set<String> resourceSettings = new HashSet<>();
    for (AttributeTest test : ConfigurationSettings.listAttributeTests(configuration)) {
      attributes.add(test.attribute());
      if (test.value() != null && !test.source().equals("literal")) {
        resourceSettings.add(test.value());
      }
    }
    configuration.colocations().stream()
        .flatMap(colocation -> Stream.ofNullable(colocation.nodeAttribute()))
        .forEach(attributes::add);
    configuration.fencingLevels().stream()
        .flatMap(level -> Stream.ofNullable(level.targetAttribute()))
        .forEach(attributes::add);
    configuration.locations().stream()
        .flatMap(location -> location.rules().stream())
        .flatMap(rule -> Stream.ofNullable(rule.scoreAttribute()))
        .forEach(attributes::add);
    return new ReferencedNames(attributes, resourceSettings);
  }

  boolean include(PlacedSetting setting) {
    return switch (setting.place().kind()) {
      case NODE_ATTRIBUTES -> attributes.contains(setting.name());
      case PARAMETERS, RESOURCE_OPTIONS, RESOURCE_DEFAULTS ->
          resourceSettings.contains(setting.name());
      default -> false;
    };
  }
}
