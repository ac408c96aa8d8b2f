package dev.drover.scheduler;

import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.task.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Tells which primitives the groups and constraints connect, directly or through others. */
public final class ResourceTies {
  /** The primitives for which each resource, template and tag stands. */
  private final Map<String, List<String>> primitivesByName = new HashMap<>();

  private final Map<String, Set<String>> neighbours = new HashMap<>();
  private final Map<String, Set<String>> successors = new HashMap<>();

  public ResourceTies(Configuration configuration) {
    configuration
        .allResources()
        .forEach(each -> primitivesByName.put(each.id(), primitivesOf(each)));
    primitivesByName.putAll(configuration.resourcesByTemplate());
    configuration.tags().forEach((tag, names) -> primitivesByName.put(tag, expand(names)));
    for (ResourceConfig service : configuration.resources()) {
      keepTogether(primitivesOf(service));
      startInOrder(primitivesOf(service));
    }
    configuration.colocations().forEach(each -> keepTogether(expand(attractedBy(each))));
    configuration.orders().forEach(each -> startInOrder(startOrderOf(each)));
  }

  /** Returns a primitive, and those that are meant to run on the same node. */
  public Set<String> runningWith(String primitive) {
    return reachableFrom(primitive, neighbours);
  }

  /** Returns a primitive, and those that start after it. */
  public Set<String> startingAfter(String primitive) {
    return reachableFrom(primitive, successors);
  }

  private static List<String> primitivesOf(ResourceConfig resource) {
    return resource
        .selfAndDescendants()
        .filter(each -> !each.kind().isCollective())
        .map(ResourceConfig::id)
        .toList();
  }

  private List<String> expand(List<String> names) {
    return names.stream()
        .flatMap(name -> primitivesByName.getOrDefault(name, List.of()).stream())
        .toList();
  }

  private static List<String> attractedBy(ColocationConstraint colocation) {
    if (colocation.sets().isEmpty() && colocation.score().isPositive()) {
      return Stream.of(colocation.dependent(), colocation.primary())
          .filter(Objects::nonNull)
          .toList();
    }
    return colocation.sets().stream()
        .filter(set -> Objects.requireNonNullElse(set.score(), colocation.score()).isPositive())
        .flatMap(set -> set.resources().stream())
        .toList();
  }

  private static List<String> startOrderOf(OrderConstraint order) {
    List<String> names = new ArrayList<>();
    Stream.of(order.first(), order.then()).filter(Objects::nonNull).forEach(names::add);
    order.sets().forEach(set -> names.addAll(set.resources()));
    String firstAction =
        order.sets().isEmpty() ? order.firstAction() : order.sets().get(0).action();
    if (Task.STOP.matches(firstAction)) {
      Collections.reverse(names);
    }
    return names;
  }

  private void keepTogether(List<String> primitives) {
    for (String each : primitives) {
      connect(neighbours, each, List.of(primitives.get(0)));
      connect(neighbours, primitives.get(0), List.of(each));
    }
  }

  private void startInOrder(List<String> names) {
    for (int i = 1; i < names.size(); i++) {
      List<String> later = expand(List.of(names.get(i)));
      expand(List.of(names.get(i - 1))).forEach(earlier -> connect(successors, earlier, later));
    }
  }

  private static void connect(Map<String, Set<String>> edges, String from, List<String> to) {
    edges.computeIfAbsent(from, first -> new HashSet<>()).addAll(to);
  }

  private static Set<String> reachableFrom(String start, Map<String, Set<String>> edges) {
    Set<String> found = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      String next = open.remove();
      if (found.add(next)) {
        open.addAll(edges.getOrDefault(next, Set.of()));
      }
    }
    return found;
  }
}
