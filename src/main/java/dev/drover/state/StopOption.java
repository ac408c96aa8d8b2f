package dev.drover.state;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.state.ConfigurationOverride.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the settings by which an operator stops a service, or takes it out of the cluster's hands.
 * Such a value is called a stop. Commands store it as an override, and end it by removing that, so
 * that no override outweighs the stop in a later file.
 */
public enum StopOption {
  TARGET_ROLE(Kind.RESOURCE_OPTION, "target-role", Role.STOPPED.label()),
  IS_MANAGED(Kind.RESOURCE_OPTION, "is-managed", "false"),
  RESOURCE_MAINTENANCE(Kind.RESOURCE_OPTION, "maintenance", "true"),
  NODE_MAINTENANCE(Kind.NODE_ATTRIBUTE, "maintenance", "true"),
  CLUSTER_MAINTENANCE(Kind.CLUSTER_OPTION, "maintenance-mode", "true"),
  STOP_ALL(Kind.CLUSTER_OPTION, "stop-all-resources", "true");

  private final Kind kind;
  private final String key;
  private final String usualValue;

  StopOption(Kind kind, String key, String usualValue) {
    this.kind = kind;
    this.key = key;
    this.usualValue = usualValue;
  }

  /** Returns the name of the option or attribute. */
  public String key() {
    return key;
  }

  /** Returns the option that an override changes, whatever its value is. */
  public static Optional<StopOption> of(ConfigurationOverride override) {
    return Stream.of(values())
        .filter(option -> option.kind == override.kind() && option.key.equals(override.name()))
        .findFirst();
  }

  public static boolean isStop(ConfigurationOverride override) {
    return of(override).filter(option -> option.isStop(override.value())).isPresent();
  }

  /** Whether a value is a stop. A signer also stops signing when it may not be promoted. */
  public boolean isStop(@Nullable String value) {
    if (value == null) {
      return false;
    }
    return switch (this) {
      case TARGET_ROLE -> hasRole(value, Role.STOPPED) || hasRole(value, Role.UNPROMOTED);
      case IS_MANAGED -> ValueParser.isFalse(value);
      default -> ValueParser.isTrue(value);
    };
  }

  /** Whether a value forbids at least as much as a stop does. */
  public boolean covers(@Nullable String value, @Nullable String stop) {
    return isStop(value) && (hasRole(value, Role.STOPPED) || !hasRole(stop, Role.STOPPED));
  }

  private static boolean hasRole(@Nullable String value, Role role) {
    return value != null && Role.parse(value).filter(role::equals).isPresent();
  }

  /** Returns the stop that commands such as {@code resource disable} make. */
  public ConfigurationOverride toStop(String target) {
    return new ConfigurationOverride(kind, target, key, usualValue);
  }

  /** Returns the value in the sets that have no condition; null if there is none. */
  public @Nullable String valueIn(List<SettingSet> sets) {
    return SettingSet.combine(sets.stream().filter(set -> set.condition() == null).toList())
        .get(key);
  }

  /** Returns the stops without a condition in a configuration, in the form of overrides. */
  public static List<ConfigurationOverride> findStops(Configuration configuration) {
    List<ConfigurationOverride> stops = new ArrayList<>();
    addStops(stops, Kind.CLUSTER_OPTION, "", configuration.options());
    configuration
        .nodes()
        .forEach(node -> addStops(stops, Kind.NODE_ATTRIBUTE, node.name(), node.attributes()));
    configuration
        .allResources()
        .forEach(each -> addStops(stops, Kind.RESOURCE_OPTION, each.id(), each.meta()));
    return stops;
  }

  /** Returns the stops in the defaults of all resources, as overrides without a target. */
  public static List<ConfigurationOverride> findDefaultStops(Configuration configuration) {
    List<ConfigurationOverride> stops = new ArrayList<>();
    addStops(stops, Kind.RESOURCE_OPTION, "", configuration.resourceDefaults());
    return stops;
  }

  private static void addStops(
      List<ConfigurationOverride> stops, Kind kind, String target, List<SettingSet> sets) {
    for (StopOption option : values()) {
      String value = option.kind == kind ? option.valueIn(sets) : null;
      if (option.isStop(value)) {
        stops.add(new ConfigurationOverride(kind, target, option.key, value));
      }
    }
  }

  /** Whether a stop forbids less than the configured one, and must therefore not replace it. */
  public static boolean weakens(ConfigurationOverride stop, List<SettingSet> configured) {
    return isStop(stop)
        && of(stop)
            .filter(option -> !option.covers(stop.value(), option.valueIn(configured)))
            .isPresent();
  }

  /** Describes a stop, such as "web is disabled". */
  public static String describe(ConfigurationOverride stop) {
    String target = stop.target();
    return switch (of(stop).orElseThrow()) {
      case TARGET_ROLE ->
          target + (hasRole(stop.value(), Role.STOPPED) ? " is disabled" : " may not be promoted");
      case IS_MANAGED -> target + " is unmanaged";
      case RESOURCE_MAINTENANCE -> target + " is in maintenance";
      case NODE_MAINTENANCE -> "the node %s is in maintenance".formatted(target);
      case CLUSTER_MAINTENANCE -> "the cluster is in maintenance";
      case STOP_ALL -> "all resources are stopped";
    };
  }
}
