package dev.drover.scheduler.placement.search;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives places to the primitives of a connected part, and keeps count of the room that is left. */
final class Layout {
  /** The places, and the goals that are kept, at one moment. */
  record Checkpoint(Map<Primitive, Place> places, Map<InstanceSet, Integer> required) {}

  final List<Primitive> primitives;
  final List<InstanceSet> sets;
  final Room room;

  Layout(List<Primitive> primitives, long[][] capacities) {
    this.primitives = primitives;
    this.sets = primitives.stream().flatMap(each -> each.sets.stream()).distinct().toList();
    this.room = new Room(capacities);
    primitives.forEach(each -> room.take(each.place, each.demand()));
  }

  void put(Primitive primitive, Place place) {
    room.release(primitive.place, primitive.demand());
    primitive.moveTo(place);
    room.take(place, primitive.demand());
  }

  void putAll(Function<Primitive, Place> placeOf) {
    primitives.forEach(each -> put(each, placeOf.apply(each)));
  }

  Map<Primitive, Place> save() {
    return save(primitives);
  }

  static Map<Primitive, Place> save(Collection<Primitive> some) {
    Map<Primitive, Place> places = new LinkedHashMap<>();
    some.forEach(each -> places.put(each, each.place));
    return places;
  }

  void restore(Map<Primitive, Place> places) {
    places.forEach(this::put);
  }

  Checkpoint checkpoint() {
    Map<InstanceSet, Integer> required = new LinkedHashMap<>();
    sets.forEach(set -> required.put(set, set.required));
    return new Checkpoint(save(), required);
  }

  void restore(Checkpoint checkpoint) {
    restore(checkpoint.places());
    checkpoint.required().forEach((set, count) -> set.required = count);
  }

  /** Returns whether all constraints hold, and all goals that are kept. */
  boolean isValid() {
    return primitives.stream().allMatch(this::isValid);
  }

  private boolean isValid(Primitive primitive) {
    if (primitive.isFixed) {
      return primitive.place.equals(primitive.proposed);
    }
    return primitive.isConsistent() && !room.isExceeded(primitive.place, primitive.demand());
  }

  int countDisplaced() {
    return (int) primitives.stream().filter(Primitive::isDisplaced).count();
  }

  /** Returns the sum of the scores of all primitives. */
  long sumScores() {
    return primitives.stream().mapToLong(each -> scoreOf(each, each.place)).sum();
  }

  /** Returns the score that a primitive would have in a place, with its optional colocations. */
  static long scoreOf(Primitive primitive, Place place) {
    long score = primitive.scoreAt(place);
    for (Relation relation : primitive.needs) {
      score += relation.scoreAt(place);
    }
    return score;
  }

  /**
   * Demotes and stops primitives until the limits, the capacities and some relations hold.
   * Dependents go before their primaries, what does not run yet before what does, and low
   * priorities before high ones.
   */
  void dropViolators(Predicate<Relation> isEnforced) {
    dropDependents(primitives, isEnforced);
    List<Primitive> leastImportantFirst =
        primitives.stream()
            .filter(each -> !each.isFixed)
            .sorted(
                Comparator.comparing((Primitive each) -> each.description.isRunning())
                    .thenComparingInt(Primitive::priority)
                    .thenComparing(each -> each.place.equals(each.proposed)))
            .toList();
    for (Primitive primitive : leastImportantFirst) {
      while (exceedsLimit(primitive)) {
        lower(primitive);
        dropDependents(List.of(primitive), isEnforced);
      }
    }
  }

  private boolean exceedsLimit(Primitive primitive) {
    Place place = primitive.place;
    return place.isActive()
        && (room.isExceeded(place, primitive.demand())
            || primitive.sets.stream().anyMatch(set -> !set.canHold(place)));
  }

  private void dropDependents(List<Primitive> primaries, Predicate<Relation> isEnforced) {
    Deque<Relation> toCheck = new ArrayDeque<>();
    primaries.forEach(primary -> toCheck.addAll(primary.needs));
    primaries.forEach(primary -> toCheck.addAll(primary.neededBy));
    while (!toCheck.isEmpty()) {
      Relation relation = toCheck.remove();
      if (!isEnforced.test(relation) || relation.canHold()) {
        continue;
      }
      Primitive dependent = relation.dependent;
      List<Primitive> losers =
          dependent.isFixed ? relation.findPrimariesAt(dependent.place) : List.of(dependent);
      for (Primitive loser : losers) {
        if (!loser.isFixed) {
          lower(loser);
          toCheck.addAll(loser.needs);
          toCheck.addAll(loser.neededBy);
        }
      }
    }
  }

  private void lower(Primitive primitive) {
    put(primitive, primitive.place.isPromoted() ? primitive.place.unpromoted() : Place.NONE);
  }
}
