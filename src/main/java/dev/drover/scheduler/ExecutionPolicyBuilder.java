package dev.drover.scheduler;

import dev.drover.model.fact.ExecutionLimit;
import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.fact.FailureIsFatal;
import dev.drover.model.fact.FencingTimeout;
import dev.drover.model.fact.ManuallyOperatedResource;
import dev.drover.model.fact.NodeFencingLevel;
import dev.drover.model.fact.QuorumLossGracePeriod;
import dev.drover.model.fact.RecheckInterval;
import dev.drover.model.fact.UnmanagedNode;
import dev.drover.model.fact.WaitsForOtherActionsOnNode;
import dev.drover.model.fact.WatchdogTimeout;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.NodeTable;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Builds the limits and timeouts for executing a transition from the rules' conclusions. */
final class ExecutionPolicyBuilder {
  private ExecutionPolicyBuilder() {}

  static ExecutionPolicy build(
      RuleSession session, NodeTable nodes, FencingDeviceAccess deviceAccess, TimedWaits waits) {
    Map<ExecutionLimitKind, Integer> limits = new EnumMap<>(ExecutionLimitKind.class);
    session
        .facts(ExecutionLimit.class)
        .forEach(fact -> limits.merge(fact.kind(), fact.maximum(), Math::min));
    long fencingMs =
        session.facts(FencingTimeout.class).stream()
            .mapToLong(FencingTimeout::millis)
            .max()
            .orElse(0);
    long watchdogMs =
        session.facts(WatchdogTimeout.class).stream()
            .mapToLong(WatchdogTimeout::millis)
            .max()
            .orElse(0);
    Set<TaskName> fatalTasks = new TreeSet<>(Comparator.comparing(TaskName::text));
    session.facts(FailureIsFatal.class).forEach(fact -> fatalTasks.add(TaskName.of(fact.task())));
    long recheckMs =
        session.facts(RecheckInterval.class).stream()
            .mapToLong(RecheckInterval::millis)
            .min()
            .orElse(0);
    return new ExecutionPolicy(
        limits,
        Duration.ofMillis(fencingMs),
        Duration.ofMillis(watchdogMs),
        Duration.ofMillis(recheckMs),
        fatalTasks,
        session.facts(WaitsForOtherActionsOnNode.class).stream()
            .map(fact -> TaskName.of(fact.task()))
            .collect(Collectors.toUnmodifiableSet()),
        unmanagedResources(session, nodes),
        quorumLossGracePeriods(session, nodes),
        fencingLevels(session, nodes),
        deviceAccess,
        waits);
  }

  private static UnmanagedResources unmanagedResources(RuleSession session, NodeTable nodes) {
    Set<String> nodeNames = new TreeSet<>();
    session.facts(UnmanagedNode.class).forEach(fact -> nodeNames.add(nodes.nameOf(fact.node())));
    Set<String> resources = new TreeSet<>();
    session.facts(ManuallyOperatedResource.class).forEach(fact -> resources.add(fact.baseName()));
    return new UnmanagedResources(nodeNames, resources);
  }

  /** Returns the shortest grace period of each node, by node name. */
  private static Map<String, Duration> quorumLossGracePeriods(
      RuleSession session, NodeTable nodes) {
    Map<String, Duration> gracePeriods = new TreeMap<>();
    session
        .facts(QuorumLossGracePeriod.class)
        .forEach(
            fact ->
                gracePeriods.merge(
                    nodes.nameOf(fact.node()),
                    Duration.ofMillis(fact.millis()),
                    (one, other) -> one.compareTo(other) < 0 ? one : other));
    return gracePeriods;
  }

  /**
   * Returns the devices of each fencing level that rules chose, by node name. Levels with the same
   * number become one, because a node must not count as fenced after only some of their devices.
   */
  private static Map<String, List<List<String>>> fencingLevels(
      RuleSession session, NodeTable nodes) {
    Map<String, Map<Integer, Set<String>>> levelsByNode = new TreeMap<>();
    session.facts(NodeFencingLevel.class).stream()
        .sorted(Comparator.comparing(NodeFencingLevel::toString))
        .forEach(
            level ->
                levelsByNode
                    .computeIfAbsent(nodes.nameOf(level.node()), node -> new TreeMap<>())
                    .computeIfAbsent(level.index(), index -> new LinkedHashSet<>())
                    .addAll(level.devices()));
    Map<String, List<List<String>>> devicesByNode = new TreeMap<>();
    levelsByNode.forEach(
        (node, levels) ->
            devicesByNode.put(node, levels.values().stream().map(List::copyOf).toList()));
    return devicesByNode;
  }
}
