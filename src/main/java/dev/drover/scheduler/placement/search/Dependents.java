package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Relation.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the dependents of a primary, which must never keep it down. */
final class Dependents {
  private final Map<String, List<Primitive>> byService;
  private final Map<InstanceSet, Set<Primitive>> found = new HashMap<>();

  Dependents(List<Primitive> primitives) {
    this.byService =
        primitives.stream().collect(Collectors.groupingBy(each -> each.description.service()));
  }

  /** Returns whether one set depends on another. In a cycle, none counts as the primary. */
  boolean dependsOn(InstanceSet dependent, InstanceSet primary) {
    return dependent.members.stream().anyMatch(dependentsOf(primary)::contains)
        && !leadsTo(dependent, primary);
  }

  private boolean leadsTo(InstanceSet start, InstanceSet end) {
    Set<InstanceSet> visited = new HashSet<>();
    Deque<InstanceSet> toVisit = new ArrayDeque<>(List.of(start));
    while (!toVisit.isEmpty() && !visited.contains(end)) {
      for (Primitive dependent : dependentsOf(toVisit.remove())) {
        dependent.sets.stream().filter(visited::add).forEach(toVisit::add);
      }
    }
    return visited.contains(end);
  }

  private Set<Primitive> dependentsOf(InstanceSet primary) {
    return found.computeIfAbsent(primary, this::find);
  }

  /** What must stay apart from a group depends on all its members. */
  private Set<Primitive> find(InstanceSet primary) {
    String service = primary.first().description.service();
    Deque<Relation> toFollow = new ArrayDeque<>();
    for (Primitive member : byService.getOrDefault(service, List.of())) {
      boolean isOwn = member.sets.contains(primary);
      for (Relation relation : member.neededBy) {
        if (relation.kind == Kind.APART || (isOwn && relation.needsPrimary())) {
          toFollow.add(relation);
        }
      }
    }
    Set<Primitive> dependents = new HashSet<>();
    while (!toFollow.isEmpty()) {
      Primitive dependent = toFollow.remove().dependent;
      if (dependents.add(dependent)) {
        dependent.neededBy.stream().filter(Relation::needsPrimary).forEach(toFollow::add);
      }
    }
    return dependents;
  }
}
