package dev.drover.cli.configuration;

import dev.drover.format.ShellCommand;
import dev.drover.model.DurationParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.task.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds promotable resources whose promoted instance is never monitored. */
final class PromotedMonitorCheck {
  private PromotedMonitorCheck() {}

  /** Returns a warning for each such primitive. */
  static List<String> findWarnings(Configuration configuration) {
    return configuration.resources().stream()
        .flatMap(resource -> promotablePrimitives(resource, false))
        .filter(
            primitive ->
                primitive.operations().stream().noneMatch(PromotedMonitorCheck::monitorsPromoted))
        .map(PromotedMonitorCheck::warning)
        .toList();
  }

  private static Stream<ResourceConfig> promotablePrimitives(
      ResourceConfig resource, boolean isInPromotable) {
    if (resource.kind() == ResourceKind.PRIMITIVE) {
      return isInPromotable ? Stream.of(resource) : Stream.empty();
    }
    boolean isPromotable = isInPromotable || isPromotable(resource);
    return resource.members().stream()
        .flatMap(member -> promotablePrimitives(member, isPromotable));
  }

  private static boolean isPromotable(ResourceConfig resource) {
    ContainerConfig container = resource.container();
    if (container == null) {
      return ValueParser.isTrue(SettingSet.combine(resource.meta()).getOrDefault("promotable", ""));
    }
    Map<String, String> attributes = container.attributes();
    return ValueParser.parseLong(
            attributes.getOrDefault("promoted-max", attributes.getOrDefault("masters", "0")), 0)
        > 0;
  }

  private static boolean monitorsPromoted(OperationConfig operation) {
    Map<String, String> options = new HashMap<>(SettingSet.combine(operation.meta()));
    options.putAll(operation.attributes());
    return Task.MONITOR.matches(operation.name())
        && DurationParser.parseMillisOrZero(operation.interval()) > 0
        && Role.parse(options.getOrDefault("role", "")).orElse(null) == Role.PROMOTED
        && !ValueParser.isFalse(options.getOrDefault("enabled", ""));
  }

  /** Suggests an interval that no other operation of the primitive has. */
  private static String warning(ResourceConfig primitive) {
    List<Long> used =
        primitive.operations().stream()
            .map(operation -> DurationParser.parseMillisOrZero(operation.interval()))
            .toList();
    long seconds = 10;
    while (used.contains(seconds * 1000)) {
      seconds++;
    }
    return "warning: %1$s: no monitor covers the promoted role, so a failure of the promoted instance goes unnoticed%nhint: run `drover resource op add %3$s monitor interval=%2$ds role=Promoted`"
        .formatted(primitive.id(), seconds, ShellCommand.quote(primitive.id()));
  }
}
