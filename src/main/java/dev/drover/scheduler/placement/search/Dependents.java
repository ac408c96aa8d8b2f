package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Relation.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the dependents of a primary, which must never keep it down. */
final class Dependents {
  private final Map<String, List<Relation>> apartByService = new HashMap<>();
  private final Map<InstanceSet, Set<InstanceSet>> reachable = new HashMap<>();
  private final Map<InstanceSet, Set<Primitive>> all = new HashMap<>();
  private final Map<InstanceSet, Set<Primitive>> apart = new HashMap<>();

  Dependents(List<Primitive> primitives) {
    for (Primitive primitive : primitives) {
      List<Relation> ofService =
          apartByService.computeIfAbsent(
              primitive.description.service(), first -> new ArrayList<>());
      primitive.neededBy.stream().filter(each -> each.kind == Kind.APART).forEach(ofService::add);
    }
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
    return reachable.computeIfAbsent(start, this::findReachable).contains(end);
  }

  private Set<InstanceSet> findReachable(InstanceSet start) {
    Set<InstanceSet> visited = new HashSet<>();
    Deque<InstanceSet> toVisit = new ArrayDeque<>(List.of(start));
    while (!toVisit.isEmpty()) {
      for (Relation relation : findDirect(toVisit.remove(), true)) {
        relation.dependent.sets.stream().filter(visited::add).forEach(toVisit::add);
      }
    }
    return visited;
  }

  private Set<Primitive> allOf(InstanceSet primary) {
    return all.computeIfAbsent(primary, set -> find(set, true));
  }

  /** What must stay apart from a group depends on all its members. */
  private List<Relation> findDirect(InstanceSet primary, boolean includesNeeds) {
    String service = primary.first().description.service();
    List<Relation> direct = new ArrayList<>(apartByService.getOrDefault(service, List.of()));
    if (includesNeeds) {
      for (Primitive member : primary.members) {
        member.neededBy.stream().filter(Relation::needsPrimary).forEach(direct::add);
      }
    }
    return direct;
  }

  private Set<Primitive> find(InstanceSet primary, boolean includesNeeds) {
    Deque<Relation> toFollow = new ArrayDeque<>(findDirect(primary, includesNeeds));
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
