package dev.drover.scheduler.facts;

import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDevice.DeviceHosts;
import dev.drover.devices.FencingDeviceReader.ParsedDevice;
import dev.drover.devices.FencingTopology;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.fact.FenceAgentKind;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Reads from a configuration how long each node may be silent. It ignores transient attributes and
 * the choices of rules, so that all members find the same values.
 */
public final class NodeTimeouts {
  /** The default for a virtual machine, which a snapshot or a live migration pauses. */
  public static final Duration OF_VIRTUAL_MACHINE = Duration.ofSeconds(10);

  private static final Duration MAX = Duration.ofMinutes(10);

  private final Configuration configuration;
  private final List<FencingDevice> hypervisors;
  private final FencingTopology topology;
  private final Set<String> guestNodes;

  /**
   * Reads the devices and levels of a configuration.
   *
   * @param time decides which of their settings are valid
   */
  public NodeTimeouts(Configuration configuration, Instant time) {
    this.configuration = configuration;
    this.hypervisors =
        FencingTopologyBuilder.devices(configuration, time)
            .map(ParsedDevice::device)
            .filter(device -> device.kind() == FenceAgentKind.HYPERVISOR)
            .toList();
    this.topology = FencingTopologyBuilder.build(configuration, List.of(), time);
    this.guestNodes =
        hypervisors.isEmpty() ? Set.of() : RemoteNodes.of(configuration).machines().keySet();
  }

  /** Returns the configuration that was read. */
  public Configuration configuration() {
    return configuration;
  }

  /** Returns the cluster option {@code node-timeout}; zero if it is not set. */
  public Duration stated(Instant now) {
    String text =
        SettingResolver.resolve(configuration.options(), ConditionContext.atTime(now))
            .getOrDefault(Configuration.NODE_TIMEOUT, "0");
    return Duration.ofMillis(
        Math.max(0, Math.min(DurationParser.parseMillisOrZero(text), MAX.toMillis())));
  }

  /**
   * Returns the longest timeout of some nodes. The cluster option replaces all other values.
   *
   * @param ofSite the timeout in the site files, which only lengthens that of a virtual machine
   */
  public Duration longestOf(Collection<String> nodes, Duration ofSite, Instant now) {
    Duration stated = stated(now);
    if (!stated.isZero()) {
      return stated;
    }
    boolean hasVirtualMachine = nodes.stream().anyMatch(node -> !hypervisorsOf(node).isEmpty());
    return hasVirtualMachine && ofSite.compareTo(OF_VIRTUAL_MACHINE) < 0
        ? OF_VIRTUAL_MACHINE
        : ofSite;
  }

  /** Returns the hypervisors that may fence a node. One that names no nodes counts for all. */
  public List<FencingDevice> hypervisorsOf(String node) {
    if (hypervisors.isEmpty() || guestNodes.contains(node)) {
      return List.of();
    }
    List<String> ofLevels = topology.levelsFor(node).stream().flatMap(List::stream).toList();
    return hypervisors.stream()
        .filter(device -> ofLevels.isEmpty() || ofLevels.contains(device.id()))
        .filter(device -> mayFence(device.options().hosts(), node))
        .toList();
  }

  private static boolean mayFence(DeviceHosts hosts, String node) {
    return !hosts.isSpecified() || hosts.contains(node);
  }
}
