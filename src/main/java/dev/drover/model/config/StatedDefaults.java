package dev.drover.model.config;

import static java.util.function.Predicate.not;

import dev.drover.model.config.Configuration.ConstraintsByType;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** States the defaults of a configuration, so that it keeps its meaning in the other format. */
public final class StatedDefaults {
  private static final Map<String, String> PACEMAKER_VALUES =
      Map.of(
          DefaultSettings.STICKINESS, "0",
          DefaultSettings.THRESHOLD, "INFINITY",
          DefaultSettings.RETRY_AFTER, "0");

  private final Configuration configuration;
  private final DefaultSettings defaults;
  private final Predicate<String> isMonitored;

  private StatedDefaults(Configuration configuration, Predicate<String> isMonitored) {
    this.configuration = configuration;
    this.defaults = DefaultSettings.asClusterFile(configuration);
    this.isMonitored = isMonitored;
  }

  /**
   * Returns a configuration that means the same as a CIB.
   *
   * @param unmonitored the primitives whose default monitors do not count
   */
  public static Configuration forCib(Configuration configuration, Set<String> unmonitored) {
    return configuration.fileDefaults() == null
        ? configuration
        : new StatedDefaults(configuration, not(unmonitored::contains))
            .stateAll()
            .withFileDefaults(null);
  }

  /** Returns a configuration that means the same as a cluster file. */
  public static Configuration forClusterFile(Configuration configuration) {
    return configuration.fileDefaults() == null
        ? new StatedDefaults(configuration, primitive -> false)
            .stateAll()
            .withFileDefaults(FileDefaults.ALWAYS)
        : configuration;
  }

  /** Returns a cluster file without the options of its services that only state the default. */
  public static Configuration omit(Configuration configuration) {
    DefaultSettings defaults = DefaultSettings.asClusterFile(configuration);
    Set<String> general = SettingSet.combine(configuration.resourceDefaults()).keySet();
    List<ResourceConfig> resources = new ArrayList<>();
    for (ResourceConfig outermost : configuration.resources()) {
      Map<String, String> values = SettingSet.combine(outermost.meta());
      boolean hasConditions = outermost.meta().stream().anyMatch(set -> set.condition() != null);
      Predicate<String> isDefault =
          name ->
              !general.contains(name)
                  && outermost
                      .selfAndDescendants()
                      .map(part -> defaults.optionsOf(part.id()).get(name))
                      .allMatch(implied -> Objects.equals(values.get(name), implied));
      resources.add(
          hasConditions
              ? outermost
              : outermost.with(
                  SettingSet.without(outermost.meta(), isDefault),
                  outermost.utilization(),
                  outermost.members()));
    }
    return configuration.withResources(resources).withFileDefaults(FileDefaults.ALWAYS);
  }

  private Configuration stateAll() {
    return configuration
        .withResources(
            configuration.resources().stream()
                .map(outermost -> withOperations(withCritical(withOptions(outermost), false)))
                .toList())
        .withConstraints(
            new ConstraintsByType(
                configuration.locations(),
                configuration.colocations(),
                DefaultOrderActions.stateAll(configuration),
                configuration.tickets()));
  }

  private ResourceConfig withOptions(ResourceConfig outermost) {
    Map<String, String> values = new LinkedHashMap<>(defaults.optionsOf(outermost.id()));
    values.remove(Sidecars.CRITICAL);
    values.keySet().removeAll(SettingSet.combine(configuration.resourceDefaults()).keySet());
    values.keySet().removeAll(SettingSet.combine(outermost.meta()).keySet());
    if (values.isEmpty()) {
      return outermost;
    }
    if (configuration.fileDefaults() == null) {
      values.replaceAll(PACEMAKER_VALUES::getOrDefault);
    }
    List<SettingSet> sets = new ArrayList<>(outermost.meta());
    sets.add(SettingSet.unconditional(outermost.id() + "-defaults", values));
    List<ResourceConfig> members = outermost.members();
    if (configuration.fileDefaults() != null && values.containsKey(DefaultSettings.THRESHOLD)) {
      members = members.stream().map(this::withOwnThreshold).toList();
    }
    return outermost.with(sets, outermost.utilization(), members);
  }

  /** Keeps a member that has no threshold from inheriting that of its group. */
  private ResourceConfig withOwnThreshold(ResourceConfig member) {
    if (defaults.optionsOf(member.id()).containsKey(DefaultSettings.THRESHOLD)
        || SettingSet.combine(member.meta()).containsKey(DefaultSettings.THRESHOLD)) {
      return member;
    }
    List<SettingSet> sets = new ArrayList<>(member.meta());
    sets.add(
        SettingSet.unconditional(
            member.id() + "-defaults", Map.of(DefaultSettings.THRESHOLD, "INFINITY")));
    return member.with(sets, member.utilization(), member.members());
  }

  /** States for each sidecar whether it is critical. In a CIB, it is. */
  private ResourceConfig withCritical(ResourceConfig resource, boolean isInherited) {
    boolean isStated =
        isInherited
            || SettingSet.combine(resource.meta()).containsKey(Sidecars.CRITICAL)
            || SettingSet.combine(configuration.resourceDefaults()).containsKey(Sidecars.CRITICAL);
    boolean isSidecar = defaults.optionsOf(resource.id()).containsKey(Sidecars.CRITICAL);
    List<SettingSet> sets = new ArrayList<>(resource.meta());
    if (isSidecar && !isStated) {
      String value = Boolean.toString(configuration.fileDefaults() == null);
      sets.add(
          SettingSet.unconditional(resource.id() + "-sidecar", Map.of(Sidecars.CRITICAL, value)));
    }
    List<ResourceConfig> members =
        resource.members().stream()
            .map(member -> withCritical(member, isStated || isSidecar))
            .toList();
    return resource.with(sets, resource.utilization(), members);
  }

  private ResourceConfig withOperations(ResourceConfig resource) {
    List<OperationConfig> operations =
        new ArrayList<>(
            configuration.fileDefaults() == null
                ? resource.operations()
                : defaults.withStopResponse(resource));
    for (OperationConfig monitor : defaults.monitorsOf(resource.id())) {
      operations.add(isMonitored.test(resource.id()) ? monitor : disable(monitor));
    }
    List<ResourceConfig> members = resource.members().stream().map(this::withOperations).toList();
    return resource
        .with(resource.meta(), resource.utilization(), members)
        .withSettings(resource.meta(), resource.parameters(), resource.utilization(), operations);
  }

  private static OperationConfig disable(OperationConfig monitor) {
    Map<String, String> attributes = new LinkedHashMap<>(monitor.attributes());
    attributes.put("enabled", "false");
    return new OperationConfig(
        monitor.id(), monitor.name(), monitor.interval(), attributes, List.of(), List.of());
  }
}
