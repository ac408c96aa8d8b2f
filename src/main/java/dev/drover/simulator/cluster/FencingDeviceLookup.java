package dev.drover.simulator.cluster;

import dev.drover.fencing.FencingTopology;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.HostParameterParser;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Finds which configured devices can fence a node, and their delay. */
final class FencingDeviceLookup {
  private final List<FencingTargetOptions> devices;
  private final FencingTopology topology;
  private final Configuration configuration;

  /**
   * Creates a lookup of the devices that the member in turn may use, as in a live cluster.
   *
   * @param members the members that the leader reaches, with itself
   */
  FencingDeviceLookup(
      ClusterState state,
      Instant now,
      ExecutionPolicy policy,
      List<String> members,
      String target) {
    configuration = state.configuration();
    topology = FencingTopologyBuilder.build(state, now);
    List<String> others = members.stream().filter(member -> !member.equals(target)).toList();
    int failures =
        state.status().nodes().stream()
            .filter(node -> node.name().equals(target))
            .mapToInt(node -> node.failureCount(NodeState.FENCING_FAILURES))
            .sum();
    FencingDeviceAccess access = policy.deviceAccess();
    String executor =
        access.chooseExecutor(
            others.isEmpty() ? List.of(target) : others,
            target,
            policy.fencingLevels().getOrDefault(target, List.of()),
            failures);
    Set<String> excluded = access.excludedDevices(executor, target);
    devices =
        FencingTargetOptions.allOf(state.configuration()).stream()
            .filter(device -> !excluded.contains(device.id()))
            .toList();
  }

  /**
   * Returns the groups of devices that are tried one after the other. Each fencing level of the
   * node is a group. Without levels, each device that can fence the node is a group of its own.
   *
   * @return empty if no device can fence the node
   */
  List<List<String>> deviceGroups(String node) {
    List<List<String>> nodeLevels = topology.levelsFor(node);
    return nodeLevels.isEmpty()
        ? devices.stream()
            .filter(device -> device.mayFence(node))
            .map(device -> List.of(device.id()))
            .toList()
        : nodeLevels;
  }

  /** Returns the devices that isolate a node until each of them has unfenced it. */
  List<String> unfencingDevices(String node) {
    return FencingTargetOptions.providingUnfencing(configuration).stream()
        .filter(device -> device.mayFence(node))
        .map(FencingTargetOptions::id)
        .toList();
  }

  /** Whether the configuration has a device of that name that can fence the node. */
  boolean canFence(String name, String node) {
    return devices.stream().anyMatch(device -> device.id().equals(name) && device.mayFence(node));
  }

  /** Returns the longest delay of the devices before they fence a node. */
  Duration delayBefore(List<String> deviceGroup, String node) {
    return devices.stream()
        .filter(device -> deviceGroup.contains(device.id()))
        .map(device -> delayBefore(device.delayBase(), node))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Parses a delay: {@code 5s} for all nodes, or {@code node1:5s;node2:10s} */
  private static Duration delayBefore(String text, String node) {
    return text.contains(":")
        ? HostParameterParser.parseDurations(text, invalid -> {})
            .getOrDefault(node.toLowerCase(Locale.ROOT), Duration.ZERO)
        : Duration.ofMillis(DurationParser.parseMillisOrZero(text));
  }
}
