package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.ConnectedPart.Conflict;
import dev.drover.scheduler.placement.search.Relation.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the primitive for whose sake another one does not get a place with a higher score. */
final class ConflictFinder {
  private ConflictFinder() {}

  /**
   * Lets the dependents follow a primitive that has been moved, and returns the first conflict.
   *
   * @param before the places before that move, which the caller restores
   */
  static Optional<Conflict> find(Layout layout, Primitive moved, Map<Primitive, Place> before) {
    List<Primitive> together = new ArrayList<>(List.of(moved));
    Deque<Relation> toCheck = new ArrayDeque<>(moved.neededBy);
    while (!toCheck.isEmpty()) {
      Relation relation = toCheck.remove();
      Primitive dependent = relation.dependent;
      if (relation.canHold() || together.contains(dependent)) {
        continue;
      }
      Optional<Place> next =
          dependent.places.stream()
              .filter(place -> place.isPromoted() == dependent.place.isPromoted())
              .filter(place -> dependent.needs.stream().allMatch(need -> need.allows(place)))
              .findFirst();
      if (next.isEmpty() || relation.kind != Kind.WITH) {
        return Optional.of(new Conflict(dependent, false));
      }
      layout.put(dependent, next.get());
      together.add(dependent);
      toCheck.addAll(dependent.neededBy);
    }
    return together.stream()
        .filter(each -> layout.room.isExceeded(each.place, each.demand()))
        .findFirst()
        .map(crowding -> findOccupant(layout, crowding, together, before));
  }

  /** A primitive that comes to the node is the likeliest reason why the other one had to leave. */
  private static Conflict findOccupant(
      Layout layout, Primitive crowding, List<Primitive> together, Map<Primitive, Place> before) {
    return layout.primitives.stream()
        .filter(each -> each.needsRoom() && !together.contains(each))
        .filter(each -> before.getOrDefault(each, Place.NONE).node() == crowding.place.node())
        .min(Comparator.comparing(Primitive::isAtHome).thenComparing(Primitive::isHealthy))
        .map(occupant -> new Conflict(occupant, true))
        .orElse(new Conflict(together.get(together.size() - 1), false));
  }
}
