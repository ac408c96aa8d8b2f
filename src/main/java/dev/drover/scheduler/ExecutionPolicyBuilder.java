package dev.drover.scheduler;

import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ExecutionLimit;
import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.fact.FailureIsFatal;
import dev.drover.model.fact.FavouredMember;
import dev.drover.model.fact.FencingTimeout;
import dev.drover.model.fact.ForeignStartsIgnored;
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
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the limits and timeouts for executing a transition from the rules' conclusions. */
final class ExecutionPolicyBuilder {
  private ExecutionPolicyBuilder() {}

  static ExecutionPolicy build(
      RuleSession session,
      Configuration configuration,
      NodeTable nodes,
      FencingDeviceAccess deviceAccess,
      TimedWaits waits) {
    Map<ExecutionLimitKind, Integer> limits = new EnumMap<>(ExecutionLimitKind.class);
    session
        .facts(ExecutionLimit.class)
        .forEach(fact -> limits.merge(fact.kind(), fact.maximum(), Math::min));

    Set<TaskName> fatalTasks = new TreeSet<>(Comparator.comparing(TaskName::text));
    session.facts(FailureIsFatal.class).forEach(fact -> fatalTasks.add(TaskName.of(fact.task())));
    long recheckMs =
        session.facts(RecheckInterval.class).stream()
            .mapToLong(RecheckInterval::millis)
            .min()
            .orElse(0);
    Map<String, List<List<String>>> levels = fencingLevels(session, nodes);
    Set<String> fallbacks = new TreeSet<>(levels.keySet());
    fallbacks.removeIf(
        node -> !configuration.endsWithWatchdog(levels.getOrDefault(node, List.of())));
    levels.replaceAll(
        (node, all) -> fallbacks.contains(node) ? all.subList(0, all.size() - 1) : all);
    return new ExecutionPolicy(
        limits,
        longest(session.values(FencingTimeout.class, FencingTimeout::millis)),
        longest(session.values(WatchdogTimeout.class, WatchdogTimeout::millis)),
        Duration.ofMillis(recheckMs),
        fatalTasks,
        session.facts(WaitsForOtherActionsOnNode.class).stream()
            .map(fact -> TaskName.of(fact.task()))
            .collect(Collectors.toUnmodifiableSet()),
        unmanagedResources(session, nodes),
        quorumLossGracePeriods(session, nodes),
        levels,
        fallbacks,
        deviceAccess,
        waits,
        favouredMember(session, nodes));
  }

  /** Rules that favour both members favour neither. */
  private static @Nullable String favouredMember(RuleSession session, NodeTable nodes) {
    Set<String> named = session.values(FavouredMember.class, fact -> nodes.nameOf(fact.node()));
    return named.size() == 1 ? named.iterator().next() : null;
  }

  private static UnmanagedResources unmanagedResources(RuleSession session, NodeTable nodes) {
    Map<String, Set<String>> unwatched = new TreeMap<>();
    for (ForeignStartsIgnored fact : session.facts(ForeignStartsIgnored.class)) {
      unwatched
          .computeIfAbsent(nodes.nameOf(fact.node()), node -> new TreeSet<>())
          .add(fact.baseName());
    }
    return new UnmanagedResources(
        new TreeSet<>(session.values(UnmanagedNode.class, fact -> nodes.nameOf(fact.node()))),
        new TreeSet<>(session.values(ManuallyOperatedResource.class, fact -> fact.baseName())),
        unwatched);
  }

  /** Returns the shortest grace period of each node, by node name. */
  private static Map<String, Duration> quorumLossGracePeriods(
      RuleSession session, NodeTable nodes) {
    return new TreeMap<>(
        session.index(
            QuorumLossGracePeriod.class,
            fact -> nodes.nameOf(fact.node()),
            fact -> Duration.ofMillis(fact.millis()),
            BinaryOperator.minBy(Duration::compareTo)));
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
        .forEach(level ->
            levelsByNode
                .computeIfAbsent(nodes.nameOf(level.node()), node -> new TreeMap<>())
                .computeIfAbsent(level.index(), index -> new LinkedHashSet<>())
                .addAll(level.devices()));
    Map<String, List<List<String>>> devicesByNode = new TreeMap<>();
    levelsByNode.forEach((node, levels) ->
        devicesByNode.put(node, levels.values().stream().map(List::copyOf).toList()));
    return devicesByNode;
  }

  private static Duration longest(Set<Long> millis) {
    return Duration.ofMillis(millis.isEmpty() ? 0 : Collections.max(millis));
  }
}
