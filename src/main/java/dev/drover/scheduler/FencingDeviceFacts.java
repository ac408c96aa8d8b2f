package dev.drover.scheduler;

import dev.drover.devices.FencingTopology;
import dev.drover.model.NodeKind;
import dev.drover.model.config.FencingTargetOptions.FencingCoverage;
import dev.drover.model.fact.BannedFencingDevice;
import dev.drover.model.fact.DisabledFencingDevice;
import dev.drover.model.fact.LevelsWithoutWatchdog;
import dev.drover.model.fact.NoFencingDevice;
import dev.drover.model.fact.NoUsableFencingDevice;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import dev.drover.scheduler.facts.NodeTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads which fencing devices may be used, and finds the nodes for which none is left. */
final class FencingDeviceFacts {
  private FencingDeviceFacts() {}

  static FencingDeviceAccess readAccess(RuleSession session, ClusterState state, NodeTable nodes) {
    Set<String> disabled = new TreeSet<>();
    session.facts(DisabledFencingDevice.class).forEach(fact -> disabled.add(fact.device()));
    Map<String, Set<String>> banned = new TreeMap<>();
    for (BannedFencingDevice fact : session.facts(BannedFencingDevice.class)) {
      banned.computeIfAbsent(nodes.nameOf(fact.node()), node -> new TreeSet<>()).add(fact.device());
    }
    return disabled.isEmpty() && banned.isEmpty()
        ? FencingDeviceAccess.UNRESTRICTED
        : new FencingDeviceAccess(FencingCoverage.of(state.configuration()), disabled, banned);
  }

  static List<LevelsWithoutWatchdog> nodesWithoutWatchdogLevel(
      ClusterState state, NodeTable nodes, Instant now) {
    if (state.configuration().fencingLevels().isEmpty()) {
      return List.of();
    }
    FencingTopology topology = FencingTopologyBuilder.build(state, now);
    List<LevelsWithoutWatchdog> facts = new ArrayList<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      List<List<String>> levels = topology.levelsFor(node.name());
      if (!levels.isEmpty() && !state.configuration().endsWithWatchdog(levels)) {
        facts.add(new LevelsWithoutWatchdog(node.id()));
      }
    }
    return facts;
  }

  /** Finds the nodes that have a device, but whose levels name only devices that observe. */
  static List<NoFencingDevice> nodesWithOnlyObservingLevels(
      ClusterState state, NodeTable nodes, Instant now) {
    if (state.configuration().fencingLevels().isEmpty()) {
      return List.of();
    }
    FencingCoverage coverage = FencingCoverage.of(state.configuration());
    FencingTopology topology = FencingTopologyBuilder.build(state, now);
    List<NoFencingDevice> facts = new ArrayList<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      List<List<String>> levels = topology.levelsFor(node.name());
      if (node.kind() != NodeKind.GUEST
          && coverage.covers(node.name())
          && !levels.isEmpty()
          && levels.stream().allMatch(coverage::onlyObserves)) {
        facts.add(new NoFencingDevice(node.id()));
      }
    }
    return facts;
  }

  static List<NoUsableFencingDevice> nodesWithoutUsableDevice(
      FencingDeviceAccess access, ClusterState state, NodeTable nodes, Instant now) {
    if (access.equals(FencingDeviceAccess.UNRESTRICTED)) {
      return List.of();
    }
    FencingTopology topology = FencingTopologyBuilder.build(state, now);
    List<String> members =
        nodes.entries().stream()
            .filter(node -> node.kind() == NodeKind.MEMBER)
            .map(NodeTable.NodeEntry::name)
            .toList();
    List<NoUsableFencingDevice> facts = new ArrayList<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      String target = node.name();
      if (node.kind() == NodeKind.GUEST || !access.coverage().covers(target)) {
        continue;
      }
      List<List<String>> levels = topology.levelsFor(target);
      if (!levels.isEmpty() && levels.stream().allMatch(access.coverage()::onlyObserves)) {
        // Enabling a device would not help this node.
        continue;
      }
      if (members.stream()
          .filter(member -> members.size() == 1 || !member.equals(target))
          .allMatch(member -> access.prevents(member, target, levels))) {
        facts.add(new NoUsableFencingDevice(node.id()));
      }
    }
    return facts;
  }
}
