package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.fact.FenceAgentKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of a fencing device that say which nodes it can fence.
 *
 * @param hostList {@code pcmk_host_list}; empty if it is not set
 * @param hostMap {@code pcmk_host_map}; empty if it is not set
 * @param hostCheck {@code pcmk_host_check}; null if it is not set
 * @param kind what the device's agent does to a node
 */
public record FencingTargetOptions(
    String id, String hostList, String hostMap, @Nullable String hostCheck, FenceAgentKind kind) {
  /** Reads the options from the device's parameters. */
  public static FencingTargetOptions of(ResourceConfig device) {
    AgentId agent = device.agent();
    return new FencingTargetOptions(
        device.id(),
        parameterOrEmpty(device, "pcmk_host_list"),
        parameterOrEmpty(device, "pcmk_host_map"),
        parameter(device, "pcmk_host_check"),
        agent == null ? FenceAgentKind.UNKNOWN : FenceAgentKind.of(agent.type()));
  }

  /** Returns {@code pcmk_delay_max} of a device; empty if it is not set. */
  public static String delayMax(ResourceConfig device) {
    return parameterOrEmpty(device, "pcmk_delay_max");
  }

  /** Reads the options of all fencing devices, in the order of the configuration. */
  public static List<FencingTargetOptions> allOf(Configuration configuration) {
    return configuration
        .allResources()
        .filter(each -> each.agent() != null && each.agent().isFenceDevice())
        .map(FencingTargetOptions::of)
        .toList();
  }

  /** Reads the options of the devices that provide unfencing, or whose group or clone does. */
  public static List<FencingTargetOptions> providingUnfencing(Configuration configuration) {
    return configuration
        .allResources()
        .filter(each -> each.meta().stream().anyMatch(FencingTargetOptions::providesUnfencing))
        .flatMap(ResourceConfig::selfAndDescendants)
        .filter(each -> each.agent() != null && each.agent().isFenceDevice())
        .map(FencingTargetOptions::of)
        .toList();
  }

  /** Returns the devices that are known to leave a node its power, without asking their agents. */
  public static List<FencingTargetOptions> isolating(Configuration configuration) {
    Stream<FencingTargetOptions> byAgent =
        allOf(configuration).stream().filter(device -> device.kind() == FenceAgentKind.ISOLATION);
    return Stream.concat(providingUnfencing(configuration).stream(), byAgent)
        .filter(device -> !device.kind().onlyObserves())
        .distinct()
        .toList();
  }

  private static boolean providesUnfencing(SettingSet options) {
    return "unfencing".equalsIgnoreCase(options.values().get("provides"));
  }

  /**
   * Checks whether the configuration allows the device to fence a node. A device that lists its
   * nodes only at run time may fence any node.
   */
  public boolean mayFence(String node) {
    return mayFenceAny() || hosts().contains(node.toLowerCase(Locale.ROOT));
  }

  /** Whether the configuration does not limit which nodes the device can fence. */
  boolean mayFenceAny() {
    return hostCheck == null ? hosts().isEmpty() : !hostCheck.equals("static-list");
  }

  /** Returns the nodes that the host list and the host map name, in lower case. */
  public Set<String> hosts() {
    return Stream.concat(
            HostParameterParser.parseNames(hostList).stream(),
            HostParameterParser.parseMap(hostMap, invalid -> {}).keySet().stream())
        .map(name -> name.toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  private static String parameterOrEmpty(ResourceConfig device, String name) {
    String value = parameter(device, name);
    return value == null ? "" : value.strip();
  }

  private static @Nullable String parameter(ResourceConfig device, String name) {
    for (SettingSet set : device.parameters()) {
      if (set.values().containsKey(name)) {
        return set.values().get(name);
      }
    }
    return null;
  }

  /**
   * Determines which nodes the configured fencing devices can fence.
   *
   * @param devicesForAll the devices that may fence any node
   * @param devicesByNode the devices that name a node, by its name in lower case
   * @param observers the devices that only observe, and therefore cover no node
   */
  public record FencingCoverage(
      Set<String> devicesForAll, Map<String, Set<String>> devicesByNode, Set<String> observers) {
    /** Combines all fencing devices of a configuration. */
    public static FencingCoverage of(Configuration configuration) {
      Set<String> forAll = new HashSet<>();
      Map<String, Set<String>> byNode = new HashMap<>();
      Set<String> observers = new HashSet<>();
      for (FencingTargetOptions device : allOf(configuration)) {
        if (device.kind().onlyObserves()) {
          observers.add(device.id());
          continue;
        }
        device
            .hosts()
            .forEach(
                host -> byNode.computeIfAbsent(host, name -> new HashSet<>()).add(device.id()));
        if (device.mayFenceAny()) {
          forAll.add(device.id());
        }
      }
      return new FencingCoverage(forAll, byNode, observers);
    }

    /** Returns whether a level fences nothing, because all its devices only observe. */
    public boolean onlyObserves(List<String> level) {
      return !level.isEmpty() && observers.containsAll(level);
    }

    /** Returns whether a device can fence a node, or may be able to. */
    public boolean covers(String node) {
      return coversWithout(node, Set.of());
    }

    /** Returns the same as {@link #covers}, if some devices are not used. */
    public boolean coversWithout(String node, Set<String> excluded) {
      return !excluded.containsAll(devicesForAll)
          || !excluded.containsAll(
              devicesByNode.getOrDefault(node.toLowerCase(Locale.ROOT), Set.of()));
    }
  }
}
