package dev.drover.change;

import dev.drover.executor.UnitName;
import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows a {@linkplain StopOption stop} to the members of a resource, and to its other names. */
final class InheritedStops {
  private InheritedStops() {}

  /** Returns the value of a resource, or else the one that it inherits. */
  static @Nullable String valueFor(
      ResourceConfig resource, StopOption option, Configuration configuration) {
    String value = option.valueIn(configuration.resourceDefaults());
    for (ResourceConfig each : enclosing(resource, configuration)) {
      String own = option.valueIn(each.meta());
      value = own == null ? value : own;
    }
    return value;
  }

  /** Returns a resource and those that contain it, the outermost first. */
  static List<ResourceConfig> enclosing(ResourceConfig resource, Configuration configuration) {
    return configuration
        .allResources()
        .filter(each -> each.selfAndDescendants().anyMatch(part -> part.id().equals(resource.id())))
        .toList();
  }

  /** Returns the stop that keeps a resource from running in any role. */
  static Optional<ConfigurationOverride> findDisabling(
      ResourceConfig resource, Configuration configuration) {
    if (StopOption.STOP_ALL.isStop(StopOption.STOP_ALL.valueIn(configuration.options()))) {
      return Optional.of(StopOption.STOP_ALL.toStop(""));
    }
    StopOption role = StopOption.TARGET_ROLE;
    return enclosing(resource, configuration).stream()
        .filter(each -> role.valueIn(each.meta()) != null)
        .reduce((outer, inner) -> inner)
        .filter(each -> role.covers(role.valueIn(each.meta()), Role.STOPPED.label()))
        .map(each -> role.toStop(each.id()));
  }

  static Stream<ResourceConfig> leaves(ResourceConfig resource) {
    return resource.selfAndDescendants().filter(each -> each.members().isEmpty());
  }

  /** Returns the new resources that may be an omitted one under another name. */
  static Stream<ResourceConfig> findRenamed(
      ResourceConfig omitted, Configuration before, Configuration after) {
    return after
        .allResources()
        .filter(added -> isSameAgent(added.agent(), omitted.agent()))
        .filter(added -> before.findResource(added.id()).isEmpty());
  }

  private static boolean isSameAgent(@Nullable AgentId one, @Nullable AgentId other) {
    if (one == null || other == null) {
      return false;
    }
    return one.mayBeUnit() && other.mayBeUnit()
        ? UnitName.complete(one.type()).equals(UnitName.complete(other.type()))
        : one.equals(other);
  }
}
