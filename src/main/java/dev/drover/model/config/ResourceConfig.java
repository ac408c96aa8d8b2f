package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a configured resource, with its template merged in.
 *
 * @param id the name
 * @param agent the agent of a primitive; otherwise null
 * @param template the name of the template, or null
 * @param meta the meta options ({@code target-role}, {@code priority}, …)
 * @param parameters the parameters of the agent
 * @param utilization the capacity that the resource needs
 * @param operations the operations, in the order of the configuration
 * @param members the members of a group, or the only member of a clone or bundle
 * @param container the containers of a bundle; otherwise null
 */
public record ResourceConfig(
    String id,
    ResourceKind kind,
    @Nullable AgentId agent,
    @Nullable String template,
    List<SettingSet> meta,
    List<SettingSet> parameters,
    List<SettingSet> utilization,
    List<OperationConfig> operations,
    List<ResourceConfig> members,
    @Nullable ContainerConfig container) {
  /** Returns a copy with other options, utilization and members. */
  public ResourceConfig with(
      List<SettingSet> newMeta, List<SettingSet> newUtilization, List<ResourceConfig> newMembers) {
    return new ResourceConfig(
        id,
        kind,
        agent,
        template,
        newMeta,
        parameters,
        newUtilization,
        operations,
        newMembers,
        container);
  }

  /** Returns a copy with other settings and operations. */
  public ResourceConfig withSettings(
      List<SettingSet> meta,
      List<SettingSet> parameters,
      List<SettingSet> utilization,
      List<OperationConfig> operations) {
    return new ResourceConfig(
        id, kind, agent, template, meta, parameters, utilization, operations, members, container);
  }

  /** Returns whether the options in force are those of a promotable clone, or of an instance. */
  public static boolean isPromotable(Map<String, String> options) {
    return ValueParser.isTrue(options.getOrDefault("promotable", "false"));
  }

  /** Whether the options of a resource keep it stopped. */
  public static boolean isDisabled(Map<String, String> options) {
    return Role.STOPPED.label().equalsIgnoreCase(options.get("target-role"));
  }

  /** Whether options say if a resource migrates live. */
  public static boolean choosesMigration(Map<String, String> options) {
    return options.containsKey("allow-migrate");
  }

  /** Whether the options of a group let its members start in order. */
  public static boolean isOrderedGroup(Map<String, String> options) {
    return !ValueParser.isFalse(options.getOrDefault("ordered", "true"));
  }

  /** Returns this resource and all of its descendants, parents first. */
  public Stream<ResourceConfig> selfAndDescendants() {
    return withDescendants(List.of(this));
  }

  /** Returns this resource or its descendant with a name; null if there is none. */
  public @Nullable ResourceConfig findPart(@Nullable String name) {
    return id.equals(name) ? this : findAmong(members, name);
  }

  static @Nullable ResourceConfig findAmong(List<ResourceConfig> resources, @Nullable String name) {
    for (ResourceConfig resource : resources) {
      ResourceConfig found = resource.findPart(name);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Returns resources with their descendants, parents first. Nested streams are much slower. */
  static Stream<ResourceConfig> withDescendants(List<ResourceConfig> resources) {
    List<ResourceConfig> all = new ArrayList<>();
    addWithDescendants(resources, all);
    return all.stream();
  }

  private static void addWithDescendants(List<ResourceConfig> resources, List<ResourceConfig> all) {
    for (ResourceConfig resource : resources) {
      all.add(resource);
      addWithDescendants(resource.members, all);
    }
  }

  /**
   * Describes a configured operation of a resource.
   *
   * @param name {@code monitor}, {@code start}, …
   * @param interval the interval as text; {@code 0} if the operation does not recur
   * @param attributes the options of the operation itself ({@code timeout}, {@code role}, {@code
   *     on-fail}, …)
   * @param meta sets of further such options, which may have conditions
   * @param parameters agent parameters for this operation only
   */
  public record OperationConfig(
      String id,
      String name,
      String interval,
      Map<String, String> attributes,
      List<SettingSet> meta,
      List<SettingSet> parameters) {
    /**
     * Creates an operation with a name, an interval and a timeout.
     *
     * @param timeout null for the default
     */
    public static OperationConfig of(
        String id, String name, String interval, @Nullable String timeout) {
      Map<String, String> attributes = timeout == null ? Map.of() : Map.of("timeout", timeout);
      return new OperationConfig(id, name, interval, attributes, List.of(), List.of());
    }
  }

  /**
   * Describes the guest node that a resource's meta options define.
   *
   * @param node the name of the guest node
   * @param address its address; null to use its name
   * @param port null for the default port
   * @param timeout the maximum time for connecting
   * @param monitorInterval the time between two checks of the connection
   * @param migratable whether the connection can migrate; null if not configured
   * @param managed whether the connection is managed; null if not configured
   */
  public record GuestNodeConfig(
      String node,
      @Nullable String address,
      @Nullable String port,
      String timeout,
      String monitorInterval,
      @Nullable String migratable,
      @Nullable String managed) {
    /** The default time between two checks of a connection. */
    public static final String DEFAULT_MONITOR_INTERVAL = "30s";

    /**
     * Returns the guest node of a resource; empty if it has none. Conditions of its options do not
     * count, because they may depend on nodes, and nodes must be known first.
     */
    public static Optional<GuestNodeConfig> of(ResourceConfig resource) {
      Map<String, String> meta = SettingSet.combine(resource.meta());
      String node = meta.get("remote-node");
      return node == null || resource.kind() != ResourceKind.PRIMITIVE
          ? Optional.empty()
          : Optional.of(
              new GuestNodeConfig(
                  node,
                  meta.get("remote-addr"),
                  meta.get("remote-port"),
                  meta.getOrDefault("remote-connect-timeout", "60s"),
                  meta.getOrDefault("remote-monitor-interval", DEFAULT_MONITOR_INTERVAL),
                  meta.get("remote-allow-migrate"),
                  meta.get("is-managed")));
    }
  }
}
