package dev.drover.scheduler.review;

import dev.drover.model.fact.Blocked;
import dev.drover.model.fact.ClearFailCount;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ColocationPair;
import dev.drover.model.fact.ConfiguredPrimitive;
import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.MustStop;
import dev.drover.model.fact.Node;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.model.fact.PlacedWith;
import dev.drover.model.fact.PlacementStrategy;
import dev.drover.model.fact.Precedes;
import dev.drover.model.fact.Priority;
import dev.drover.model.fact.ProbeAgain;
import dev.drover.model.fact.RequiredCapacity;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.RestartsWith;
import dev.drover.model.fact.ShutdownOrderBetweenNodes;
import dev.drover.model.fact.Stickiness;
import dev.drover.model.fact.TargetRole;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleSession;
import dev.drover.rules.example.FactFields;
import dev.drover.rules.source.TimeFields;
import dev.drover.scheduler.constraints.ColocationFacts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds out whether the scheduler ignores a concluded fact, or a part of it. */
final class IgnoredConclusions {
  private static final Set<String> RESOURCE_FIELDS =
      Set.of(
          "resource",
          "dependent",
          "primary",
          "provider",
          "first",
          "next",
          "member",
          "group",
          "device");

  /** The facts in which the name of a cloned resource does not stand for its instances. */
  private static final Set<Class<?>> ONLY_BY_ID =
      Set.of(
          Blocked.class,
          Colocation.class,
          DependsOn.class,
          MustStop.class,
          PlacedWith.class,
          Precedes.class,
          Priority.class,
          RequiredCapacity.class,
          RestartsWith.class,
          Stickiness.class,
          TargetRole.class);

  /** The facts whose fields of those names mean something else than a present resource. */
  private static final Set<Class<?>> WITH_OTHER_NAMES =
      Set.of(ClearFailCount.class, ProbeAgain.class, ShutdownOrderBetweenNodes.class);

  private static final Set<String> FENCING_ACTIONS = Set.of("reboot", "off");

  private final DecisionFacts decision;
  private final Map<String, Resource> resources;
  private final Set<String> nodeIds = new TreeSet<>();

  IgnoredConclusions(DecisionFacts decision) {
    this.decision = decision;
    resources =
        decision.ofType(Resource.class).stream()
            .collect(Collectors.toMap(Resource::id, each -> each, (one, other) -> one));
    decision.ofType(Node.class).forEach(node -> nodeIds.add(node.id()));
  }

  Optional<Objection> check(Object fact) {
    if (decision.lateFacts().contains(fact)) {
      return objection(
          "the history of the resource had been evaluated before the rule matched",
          "remove the conditions on facts that follow from the history, such as `Active`, `Failed` and `HistorySummary`");
    }
    return checkNames(fact).or(() -> checkTime(fact)).or(() -> checkValues(fact));
  }

  private Optional<Objection> checkNames(Object fact) {
    if (WITH_OTHER_NAMES.contains(fact.getClass())) {
      return Optional.empty();
    }
    for (var field : FactFields.valuesOf(fact).entrySet()) {
      if (field.getValue() instanceof String name && !name.isEmpty()) {
        if (field.getKey().equals("node") && !nodeIds.contains(name) && !isGiven("node", name)) {
          return Optional.of(describeUnknownNode(name));
        }
        if (RESOURCE_FIELDS.contains(field.getKey()) && !resources.containsKey(name)) {
          Optional<Objection> unknown = checkResourceName(fact, name);
          if (unknown.isPresent()) {
            return unknown;
          }
        }
      }
    }
    return Optional.empty();
  }

  private Objection describeUnknownNode(String name) {
    String hint = RuleSession.suggestName(name, nodeIds);
    return new Objection(
        "unknown node",
        "no node has the id `%s`".formatted(name),
        Objects.requireNonNullElse(hint, "bind the id, as in `Node($n : id, name == \"…\")`"));
  }

  private Optional<Objection> checkResourceName(Object fact, String name) {
    Optional<Resource> instance =
        resources.values().stream().filter(each -> each.baseName().equals(name)).findAny();
    if (instance.isPresent() && ONLY_BY_ID.contains(fact.getClass())) {
      return Optional.of(
          new Objection(
              "base name",
              "`%s` is inside of `%s`, so only its instances have ids"
                  .formatted(name, instance.get().outermost()),
              "name `%s`, or bind each instance with `Resource($r : id, baseName == \"%s\")`"
                  .formatted(instance.get().outermost(), name)));
    }
    if (instance.isPresent() || isGiven("resource", name) || isGiven("name", name)) {
      return Optional.empty();
    }
    String hint = RuleSession.suggestName(name, new TreeSet<>(resources.keySet()));
    return Optional.of(
        new Objection(
            "unknown resource",
            "no resource has the id `%s`".formatted(name),
            Objects.requireNonNullElse(
                hint,
                "add the condition `Resource(id == \"%s\")`, or correct the name"
                    .formatted(name))));
  }

  /** The memory and the histories still name resources and nodes that were removed. */
  private boolean isGiven(String field, String name) {
    Set<Object> concluded =
        decision.conclusions().stream().map(Conclusion::fact).collect(Collectors.toSet());
    return decision.facts().stream()
        .filter(fact -> !concluded.contains(fact))
        .filter(fact -> !field.equals("name") || fact instanceof ConfiguredPrimitive)
        .anyMatch(fact -> name.equals(FactFields.valuesOf(fact).get(field)));
  }

  private Optional<Objection> checkTime(Object fact) {
    long now = decision.time().getEpochSecond();
    if (!TimeFields.isTime(fact.getClass().getSimpleName(), "time")
        || !(FactFields.valuesOf(fact).get("time") instanceof Long time)
        || TimeFields.looksLikeDuration(now)) {
      return Optional.empty();
    }
    if (TimeFields.looksLikeDuration(time)) {
      return Optional.of(
          new Objection(
              "duration as time",
              "`time` is in seconds since 1970, so %d means %s"
                  .formatted(time, Instant.ofEpochSecond(time)),
              TimeFields.HINT));
    }
    return TimeFields.looksLikeMillis(time, now)
        ? objection(
            "`time` is in seconds since 1970, but the value looks like milliseconds, and never comes",
            "divide it by 1000")
        : Optional.empty();
  }

  private Optional<Objection> checkValues(Object fact) {
    if (fact instanceof Colocation colocation) {
      return checkColocation(colocation);
    }
    if (fact instanceof Fence fence && !FENCING_ACTIONS.contains(fence.action())) {
      return objection(
          "only the actions `reboot` and `off` fence a node, and an unknown one counts as `off`",
          "write one of the two, or bind the cluster option `fencing-action`");
    }
    if (fact instanceof PlacementStrategy strategy) {
      return checkStrategy(strategy);
    }
    return fact instanceof RequiredCapacity required ? checkCapacity(required) : Optional.empty();
  }

  private Optional<Objection> checkColocation(Colocation colocation) {
    if (colocation.dependent().equals(colocation.primary())) {
      return objection(
          "a resource cannot be colocated with itself",
          "add a condition such as `id != $first` to the second resource");
    }
    List<ColocationPair> configured =
        decision.ofType(ColocationPair.class).stream()
            .filter(pair -> pair.id().equals(colocation.id()))
            .toList();
    if (configured.isEmpty()
        || configured.stream()
            .anyMatch(pair -> ColocationFacts.isConcludedFrom(colocation, pair))) {
      return Optional.empty();
    }
    return objection(
        "it has the id of a configured constraint, but other resources, roles, attribute or score",
        "give it an id of its own, such as `$c.id() + \"-changed\"`");
  }

  private Optional<Objection> checkStrategy(PlacementStrategy strategy) {
    if (strategy.minimumScore().isPositive()) {
      return objection("a `minimumScore` above 0 counts as 0", "conclude a `Ban` instead");
    }
    if (strategy.prefersFreeCapacity()
        && !countsConfiguredCapacities()
        && decision.ofType(NodeCapacity.class).isEmpty()) {
      return objection(
          "`MORE_FREE_CAPACITY` has nothing to compare, because the strategy ignores the configured capacities",
          "use `PlacementStrategy.withinCapacity` instead of `ignoringCapacity`");
    }
    return Optional.empty();
  }

  private Optional<Objection> checkCapacity(RequiredCapacity required) {
    Resource resource = resources.get(required.resource());
    if (resource != null && !resource.isPrimitive()) {
      return objection(
          "only a primitive can require capacity", "add the condition `isPrimitive()`");
    }
    boolean isLimited =
        decision.ofType(NodeCapacity.class).stream()
            .anyMatch(each -> each.name().equals(required.name()));
    if (isLimited || countsConfiguredCapacities()) {
      return Optional.empty();
    }
    return Optional.of(
        new Objection(
            "unlimited capacity",
            "no node has a capacity `%s` that counts".formatted(required.name()),
            "conclude a `NodeCapacity` of that name, or set `placement-strategy`"));
  }

  private boolean countsConfiguredCapacities() {
    return decision.ofType(PlacementStrategy.class).stream()
        .anyMatch(PlacementStrategy::capacityCounts);
  }

  private static Optional<Objection> objection(String reason, String hint) {
    return Optional.of(Objection.of(reason, hint));
  }
}
