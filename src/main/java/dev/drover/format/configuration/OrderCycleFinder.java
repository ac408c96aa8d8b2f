package dev.drover.format.configuration;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.DefaultOrderActions;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.task.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds order constraints because of which resources wait for each other, so that none of them can
 * start. A group, clone, bundle, tag or template stands for all its resources.
 */
final class OrderCycleFinder {
  /**
   * Describes resources that wait for each other.
   *
   * @param resources the names in the order of the constraints; the first follows the last
   * @param constraints at least one
   */
  record OrderCycle(List<String> resources, List<OrderConstraint> constraints) {}

  private enum Phase {
    START,
    PROMOTE,
    /** No task of a resource, but a point between two resource sets of a constraint. */
    NEXT_SET
  }

  private static final List<Phase> RESOURCE_TASKS = List.of(Phase.START, Phase.PROMOTE);

  /**
   * The beginning or end of starting or promoting a resource.
   *
   * @param name the name of the resource, or for {@code NEXT_SET} the constraint and a number
   */
  private record Point(String name, Phase task, boolean isEnd) {}

  /**
   * Leads to a point that comes later.
   *
   * @param constraint the reason; null if the structure of resources requires the order
   */
  private record Edge(Point from, Point to, @Nullable OrderConstraint constraint) {}

  private final Map<Point, List<Edge>> edges = new LinkedHashMap<>();

  private OrderCycleFinder() {}

  /** Returns cycles that have no constraint in common. */
  static List<OrderCycle> find(Configuration configuration) {
    if (configuration.orders().isEmpty()) {
      return List.of();
    }
    OrderCycleFinder finder = new OrderCycleFinder();
    configuration.allResources().forEach(finder::addResource);
    configuration.resourcesByTemplate().forEach(finder::addCollective);
    configuration.tags().forEach(finder::addCollective);
    DefaultOrderActions.resolve(configuration).forEach(finder::addConstraint);
    return finder.search();
  }

  private void addEdge(Point from, Point to, @Nullable OrderConstraint constraint) {
    edges.computeIfAbsent(from, point -> new ArrayList<>()).add(new Edge(from, to, constraint));
  }

  private void addResource(ResourceConfig resource) {
    List<String> members = resource.members().stream().map(ResourceConfig::id).toList();
    addCollective(resource.id(), members);
    if (resource.kind() == ResourceKind.GROUP && isOrdered(resource)) {
      for (int i = 1; i < members.size(); i++) {
        for (Phase task : RESOURCE_TASKS) {
          addEdge(
              new Point(members.get(i - 1), task, true),
              new Point(members.get(i), task, false),
              null);
        }
      }
    }
  }

  private static boolean isOrdered(ResourceConfig group) {
    return group.meta().stream()
        .noneMatch(set -> ValueParser.isFalse(set.values().getOrDefault("ordered", "true")));
  }

  /** Adds a resource, tag or template, which starts when the first part does, and ends last. */
  private void addCollective(String name, Collection<String> parts) {
    for (Phase task : RESOURCE_TASKS) {
      addEdge(new Point(name, task, false), new Point(name, task, true), null);
      for (String part : parts) {
        addEdge(new Point(name, task, false), new Point(part, task, false), null);
        addEdge(new Point(part, task, true), new Point(name, task, true), null);
      }
    }
    addEdge(new Point(name, Phase.START, true), new Point(name, Phase.PROMOTE, false), null);
  }

  private void addConstraint(OrderConstraint order) {
    if (!isMandatory(order.kind())) {
      return;
    }
    if (order.sets().isEmpty()) {
      Phase first = taskOf(order.firstAction());
      Phase then = order.thenAction() == null ? first : taskOf(order.thenAction());
      if (order.first() != null && order.then() != null && first != null && then != null) {
        addEdge(new Point(order.first(), first, true), new Point(order.then(), then, false), order);
      }
      return;
    }
    for (int i = 0; i < order.sets().size(); i++) {
      ResourceSet set = order.sets().get(i);
      if (isMandatory(set.kind()) && taskOf(set.action()) != null) {
        addSet(order, i, set, Objects.requireNonNull(taskOf(set.action())));
      }
    }
  }

  /**
   * Adds a resource set, with points between the sets. A set of which one resource is enough lets
   * the next one start, whatever happens to the others.
   */
  private void addSet(OrderConstraint order, int index, ResourceSet set, Phase task) {
    Point before = new Point(order.id() + index, Phase.NEXT_SET, false);
    Point after = new Point(order.id() + (index + 1), Phase.NEXT_SET, false);
    for (int i = 0; i < set.resources().size(); i++) {
      Point begin = new Point(set.resources().get(i), task, false);
      addEdge(before, begin, order);
      if (set.requireAll() || set.resources().size() == 1) {
        addEdge(new Point(set.resources().get(i), task, true), after, order);
      }
      if (set.sequential() && i > 0) {
        addEdge(new Point(set.resources().get(i - 1), task, true), begin, order);
      }
    }
  }

  private static boolean isMandatory(@Nullable String kind) {
    return kind == null || kind.equalsIgnoreCase("Mandatory");
  }

  /** Returns null for an action that does not start anything. */
  private static @Nullable Phase taskOf(@Nullable String action) {
    if (action == null || Task.START.matches(action)) {
      return Phase.START;
    }
    return Task.PROMOTE.matches(action) ? Phase.PROMOTE : null;
  }

  /** Searches in depth, without recursion, because a chain of constraints may be long. */
  private List<OrderCycle> search() {
    List<OrderCycle> cycles = new ArrayList<>();
    Set<OrderConstraint> reported = new HashSet<>();
    Set<Point> done = new HashSet<>();
    for (Point start : edges.keySet()) {
      if (!done.add(start)) {
        continue;
      }
      Map<Point, Integer> depths = new HashMap<>(Map.of(start, 0));
      List<Edge> path = new ArrayList<>();
      Deque<Iterator<Edge>> remaining = new ArrayDeque<>(List.of(edgesFrom(start)));
      while (!remaining.isEmpty()) {
        if (!remaining.peek().hasNext()) {
          remaining.pop();
          if (!path.isEmpty()) {
            depths.remove(path.remove(path.size() - 1).to());
          }
          continue;
        }
        Edge edge = remaining.peek().next();
        Integer depth = depths.get(edge.to());
        if (depth != null) {
          List<Edge> cycle = new ArrayList<>(path.subList(depth, path.size()));
          cycle.add(edge);
          OrderCycle found = toCycle(cycle);
          // Tags that contain each other make a cycle without any constraint.
          if (!found.constraints().isEmpty()
              && found.constraints().stream().noneMatch(reported::contains)) {
            reported.addAll(found.constraints());
            cycles.add(found);
          }
        } else if (done.add(edge.to())) {
          path.add(edge);
          depths.put(edge.to(), path.size());
          remaining.push(edgesFrom(edge.to()));
        }
      }
    }
    return cycles;
  }

  private Iterator<Edge> edgesFrom(Point point) {
    return edges.getOrDefault(point, List.of()).iterator();
  }

  private OrderCycle toCycle(List<Edge> cycle) {
    Set<String> resources = new LinkedHashSet<>();
    Set<OrderConstraint> constraints = new LinkedHashSet<>();
    for (Edge edge : cycle) {
      if (edge.from().task() != Phase.NEXT_SET) {
        resources.add(edge.from().name());
      }
      if (edge.constraint() != null) {
        constraints.add(edge.constraint());
      }
    }
    return new OrderCycle(List.copyOf(resources), List.copyOf(constraints));
  }
}
