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
  private final Map<InstanceSet, Set<Primitive>> all = new HashMap<>();
  private final Map<InstanceSet, Set<Primitive>> apart = new HashMap<>();

  Dependents(List<Primitive> primitives) {
    this.byService =
        primitives.stream().collect(Collectors.groupingBy(each -> each.description.service()));
  }

  /**
   * Returns whether one goal must give way to another because it depends on it. A clone that has
   * one instance is not down, so only what must stay apart gives way to further ones. In a cycle,
   * none counts as the primary.
   */
  boolean dependsOn(Goal dependent, Goal primary) {
    Set<Primitive> found =
        primary.count() == 1
            ? allOf(primary.set())
            : apart.computeIfAbsent(primary.set(), set -> find(set, false));
    return dependent.set().members.stream().anyMatch(found::contains)
        && !leadsTo(dependent.set(), primary.set());
  }

  private boolean leadsTo(InstanceSet start, InstanceSet end) {
    Set<InstanceSet> visited = new HashSet<>();
    Deque<InstanceSet> toVisit = new ArrayDeque<>(List.of(start));
    while (!toVisit.isEmpty() && !visited.contains(end)) {
      for (Primitive dependent : allOf(toVisit.remove())) {
        dependent.sets.stream().filter(visited::add).forEach(toVisit::add);
      }
    }
    return visited.contains(end);
  }

  private Set<Primitive> allOf(InstanceSet primary) {
    return all.computeIfAbsent(primary, set -> find(set, true));
  }

  /** What must stay apart from a group depends on all its members. */
  private Set<Primitive> find(InstanceSet primary, boolean includesNeeds) {
    String service = primary.first().description.service();
    Deque<Relation> toFollow = new ArrayDeque<>();
    for (Primitive member : byService.getOrDefault(service, List.of())) {
      boolean areNeedsIncluded = includesNeeds && member.sets.contains(primary);
      for (Relation relation : member.neededBy) {
        if (relation.kind == Kind.APART || (areNeedsIncluded && relation.needsPrimary())) {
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
