package dev.drover.scheduler.placement;

import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.model.fact.RequiredCapacity;
import dev.drover.model.fact.ValueParser;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Combines the capacities that rules concluded with the configured ones. The configured ones count
 * only if the placement strategy says so.
 */
public final class CapacityAmounts {
  private final boolean configuredCounts;
  private final Instant now;

  /** The names of the capacities that rules limit. Other nodes have no limit for these. */
  private final Set<String> limitedNames = new HashSet<>();

  /** The names of the configured capacities that count. Nodes without an amount have none. */
  private final Set<String> configuredNames = new HashSet<>();

  private final Map<String, Map<String, Integer>> limitsByNode = new HashMap<>();
  private final Map<String, Map<String, Integer>> requirementsByResource = new HashMap<>();

  /**
   * Reads the rules' conclusions.
   *
   * @param configuredCounts whether configured capacities count
   * @param nodes all nodes, for the names of configured capacities
   */
  CapacityAmounts(
      RuleSession session, boolean configuredCounts, List<NodeEntry> nodes, Instant now) {
    this.configuredCounts = configuredCounts;
    this.now = now;
    for (NodeCapacity fact : session.facts(NodeCapacity.class)) {
      limitedNames.add(fact.name());
      limitsByNode
          .computeIfAbsent(fact.node(), node -> new TreeMap<>())
          .merge(fact.name(), Math.max(0, fact.amount()), Math::min);
    }
    if (configuredCounts) {
      nodes.forEach(node -> configuredNames.addAll(node.capacity().keySet()));
    }
    Set<String> knownNames = new HashSet<>(limitedNames);
    knownNames.addAll(configuredNames);
    for (RequiredCapacity fact : session.facts(RequiredCapacity.class)) {
      if (knownNames.contains(fact.name())) {
        requirementsByResource
            .computeIfAbsent(fact.resource(), resource -> new TreeMap<>())
            .merge(fact.name(), Math.max(0, fact.amount()), Math::max);
      }
    }
  }

  /** Returns the capacities of a node that count, by name. */
  public Map<String, Integer> ofNode(NodeEntry node) {
    Map<String, Integer> amounts = configuredCounts ? parse(node.capacity()) : new TreeMap<>();
    configuredNames.forEach(name -> amounts.putIfAbsent(name, 0));
    limitedNames.forEach(name -> amounts.putIfAbsent(name, Integer.MAX_VALUE));
    limitsByNode
        .getOrDefault(node.id(), Map.of())
        .forEach((name, amount) -> amounts.merge(name, amount, Math::min));
    return amounts;
  }

  /**
   * Returns what a primitive requires of the capacities that count, by name.
   *
   * @param configured the configured amounts
   */
  public Map<String, Integer> requiredBy(String primitive, List<SettingSet> configured) {
    Map<String, Integer> amounts =
        configuredCounts && !configured.isEmpty()
            ? parse(SettingResolver.resolve(configured, ConditionContext.atTime(now)))
            : Map.of();
    Map<String, Integer> concluded = requirementsByResource.get(primitive);
    if (concluded == null) {
      return amounts;
    }
    Map<String, Integer> combined = new TreeMap<>(amounts);
    concluded.forEach((name, amount) -> combined.merge(name, amount, Math::max));
    return combined;
  }

  /** Adds up what some resources require of each capacity. */
  static Map<String, Integer> sum(Stream<ScoredResource> resources) {
    Map<String, Integer> sums = new HashMap<>();
    resources.forEach(each ->
        each.requiredCapacity.forEach(
            (name, amount) -> sums.merge(name, amount, CapacityAmounts::add)));
    return sums;
  }

  private static int add(int one, int other) {
    return (int) Math.min(Integer.MAX_VALUE, (long) one + other);
  }

  static Map<String, Integer> parse(Map<String, String> values) {
    Map<String, Integer> numbers = new TreeMap<>();
    values.forEach((name, value) ->
        numbers.put(name, (int) Math.min(Integer.MAX_VALUE, ValueParser.parseLong(value, 0))));
    return numbers;
  }
}
