package dev.drover.model.config;

import dev.drover.model.NodeKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds everything that an operator configured.
 *
 * @param options the cluster options, under their current names
 * @param tags the names of tagged objects, by tag
 * @param resourceDefaults meta options of every resource
 * @param operationDefaults options of every operation
 * @param alerts the programs that are called for events
 * @param fileDefaults null if Pacemaker's defaults apply: in a CIB, and in data of release 0.7.0
 *     and earlier
 */
public record Configuration(
    List<SettingSet> options,
    List<NodeConfig> nodes,
    List<ResourceConfig> resources,
    List<LocationConstraint> locations,
    List<ColocationConstraint> colocations,
    List<OrderConstraint> orders,
    List<TicketConstraint> tickets,
    List<SettingSet> resourceDefaults,
    List<SettingSet> operationDefaults,
    List<FencingLevel> fencingLevels,
    Map<String, List<String>> tags,
    List<AlertConfig> alerts,
    @Nullable FileDefaults fileDefaults) {
  /** The configuration of a new cluster. */
  public static final Configuration EMPTY =
      new Configuration(
          List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
          List.of(), List.of(), Map.of(), List.of(), null);

  /** The option with the name of the cluster. */
  public static final String CLUSTER_NAME = "cluster-name";

  /** The option with the time for which a node may be silent. */
  public static final String NODE_TIMEOUT = "node-timeout";

  /** The option that ends a fencing delay once the target is off. */
  public static final String POWER_CHECK = "priority-fencing-power-check";

  /** Returns all resources with their descendants, parents first. */
  public Stream<ResourceConfig> allResources() {
    return ResourceConfig.withDescendants(resources);
  }

  /** Returns the names of the resources that use each template, in configuration order. */
  public Map<String, List<String>> resourcesByTemplate() {
    Map<String, List<String>> users = new LinkedHashMap<>();
    for (ResourceConfig resource :
        allResources().filter(each -> each.template() != null).toList()) {
      users.computeIfAbsent(resource.template(), template -> new ArrayList<>()).add(resource.id());
    }
    return users;
  }

  /** Finds a resource, which may be a member of another one. */
  public Optional<ResourceConfig> findResource(String id) {
    return Optional.ofNullable(ResourceConfig.findAmong(resources, id));
  }

  public Optional<NodeConfig> findNode(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** Returns the nodes that are neither remote nor guest nodes. */
  public List<NodeConfig> memberNodes() {
    return nodes.stream().filter(node -> node.kind() == NodeKind.MEMBER).toList();
  }

  /** Returns a copy with other location constraints. */
  public Configuration withLocations(List<LocationConstraint> newLocations) {
    return withConstraints(new ConstraintsByType(newLocations, colocations, orders, tickets));
  }

  /** Returns a copy with other constraints. */
  public Configuration withConstraints(ConstraintsByType all) {
    return new Configuration(
        options,
        nodes,
        resources,
        all.locations,
        all.colocations,
        all.orders,
        all.tickets,
        resourceDefaults,
        operationDefaults,
        fencingLevels,
        tags,
        alerts,
        fileDefaults);
  }

  /** Returns a copy with other resources. */
  public Configuration withResources(List<ResourceConfig> newResources) {
    return with(nodes, newResources);
  }

  /** Returns a copy with other defaults. */
  public Configuration withFileDefaults(@Nullable FileDefaults newDefaults) {
    return new Configuration(
        options,
        nodes,
        resources,
        locations,
        colocations,
        orders,
        tickets,
        resourceDefaults,
        operationDefaults,
        fencingLevels,
        tags,
        alerts,
        newDefaults);
  }

  /** Returns a cluster file with the defaults that a cluster gives it; a CIB stays as it is. */
  public Configuration storedWith(@Nullable FileDefaults ofCluster) {
    return fileDefaults == null ? this : withFileDefaults(ofCluster);
  }

  /** Holds location, colocation, order and ticket constraints together. */
  public record ConstraintsByType(
      List<LocationConstraint> locations,
      List<ColocationConstraint> colocations,
      List<OrderConstraint> orders,
      List<TicketConstraint> tickets) {

    /** Returns the ids of all constraints. */
    public List<String> ids() {
      return Stream.of(
              locations.stream().map(LocationConstraint::id),
              colocations.stream().map(ColocationConstraint::id),
              orders.stream().map(OrderConstraint::id),
              tickets.stream().map(TicketConstraint::id))
          .flatMap(ids -> ids)
          .toList();
    }
  }

  /**
   * Names the devices that fence a node together, and their level.
   *
   * @param target the name of the node, or null
   * @param targetPattern a regular expression for node names, or null
   * @param targetAttribute a node attribute that must have the value {@code targetValue}, or null
   * @param index the level, from 1 to 9; the lowest is tried first
   */
  public record FencingLevel(
      String id,
      @Nullable String target,
      @Nullable String targetPattern,
      @Nullable String targetAttribute,
      @Nullable String targetValue,
      int index,
      List<String> devices) {
    /** In place of a device, the watchdog of the fenced node. */
    public static final String WATCHDOG = "watchdog";
  }

  /** Whether a name in a fencing level means the watchdog. A device of that name has precedence. */
  public boolean isWatchdog(String device) {
    return device.equals(FencingLevel.WATCHDOG)
        && FencingTargetOptions.allOf(this).stream().noneMatch(each -> each.id().equals(device));
  }

  /** Whether the last of a node's fencing levels is its watchdog alone. */
  public boolean endsWithWatchdog(List<List<String>> levels) {
    List<String> last = levels.isEmpty() ? List.of() : levels.get(levels.size() - 1);
    return last.size() == 1 && isWatchdog(last.get(0));
  }

  /** Returns a copy with other nodes. */
  public Configuration withNodes(List<NodeConfig> newNodes) {
    return with(newNodes, resources);
  }

  private Configuration with(List<NodeConfig> newNodes, List<ResourceConfig> newResources) {
    return new Configuration(
        options,
        newNodes,
        newResources,
        locations,
        colocations,
        orders,
        tickets,
        resourceDefaults,
        operationDefaults,
        fencingLevels,
        tags,
        alerts,
        fileDefaults);
  }
}
