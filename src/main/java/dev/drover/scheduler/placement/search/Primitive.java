package dev.drover.scheduler.placement.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** A primitive during the search, with the place that it has so far. */
public final class Primitive {
  /**
   * What the rules have concluded about a primitive.
   *
   * @param service the id of the outermost resource that contains it
   * @param demand how much it requires of each capacity
   * @param scores the score of each allowed place, in the order of the nodes
   * @param present where it is active, or about to be
   * @param isRunning whether it is active there already
   * @param destination where the interrupted transition was to start it
   * @param isAnchored whether a score of {@code INFINITY}, or a wait, holds it in its present place
   * @param mayClaimRoom whether healthy resources may move to free capacity for it
   */
  public record Description(
      String id,
      String service,
      int priority,
      long[] demand,
      Map<Place, Long> scores,
      Place present,
      boolean isRunning,
      Place destination,
      boolean isAnchored,
      boolean mayClaimRoom) {}

  final Description description;

  /** The allowed places: the proposed one, and then the others by their scores. */
  final List<Place> places;

  /** The relations in which this primitive is the dependent. */
  final List<Relation> needs = new ArrayList<>(0);

  /** The relations in which this primitive is a primary. */
  final List<Relation> neededBy = new ArrayList<>(0);

  final List<InstanceSet> sets = new ArrayList<>(1);

  /** Whether the search must leave the primitive in its proposed place. */
  boolean isFixed;

  /** Whether its own score or that of a dependent holds the primitive at home. */
  boolean isAnchored;

  /** Where the primitive is active and may stay; no place unless it is healthy. */
  Place home = Place.NONE;

  /** The place that the scores have led to. */
  Place proposed;

  /** Only {@link #moveTo} changes it. */
  Place place = Place.NONE;

  /**
   * Whether {@link Backtracking} has yet to choose one of the {@link #options}; see {@link
   * #setOpen}.
   */
  boolean isOpen;

  List<Place> options = List.of();

  Primitive(Description description, Place proposed, boolean isFixed) {
    this.description = description;
    this.proposed = proposed;
    this.isFixed = isFixed;
    this.places = new ArrayList<>(description.scores().keySet());
    places.sort(
        Comparator.comparing((Place each) -> each.node() != proposed.node())
            .thenComparing(Place::isPromoted)
            .thenComparingLong(each -> -scoreAt(each)));
  }

  public String id() {
    return description.id();
  }

  public Place place() {
    return place;
  }

  void moveTo(Place newPlace) {
    countInSets(-1);
    place = newPlace;
    countInSets(1);
  }

  void setOpen(boolean open) {
    countInSets(-1);
    isOpen = open;
    countInSets(1);
  }

  private void countInSets(int sign) {
    for (InstanceSet set : sets) {
      set.addToCounts(this, sign);
    }
  }

  public boolean isFixed() {
    return isFixed;
  }

  int priority() {
    return description.priority();
  }

  long[] demand() {
    return description.demand();
  }

  boolean needsRoom() {
    for (long amount : demand()) {
      if (amount > 0) {
        return true;
      }
    }
    return false;
  }

  long scoreAt(Place other) {
    return description.scores().getOrDefault(other, 0L);
  }

  boolean isHealthy() {
    return home.isActive();
  }

  /** Returns whether the primitive is healthy, and would be moved, stopped or demoted. */
  boolean isDisplaced() {
    return !place.continues(home);
  }

  /** Returns whether the interrupted transition was to move it, which then needs no new right. */
  boolean isAboutToMove() {
    return description.destination().isActive() && description.destination().node() != home.node();
  }

  boolean followsPlan() {
    return isAboutToMove() && place.node() == description.destination().node();
  }

  boolean isAtHome() {
    return isHealthy() && !isDisplaced();
  }

  /** Returns whether the goals that are kept so far need this very primitive to run. */
  boolean mustRun() {
    for (InstanceSet set : sets) {
      if (set.required >= set.members.size()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the open primitives could still be placed so that its constraints hold. */
  boolean isConsistent() {
    for (InstanceSet set : sets) {
      if (!set.canHold(place)) {
        return false;
      }
    }
    for (Relation relation : needs) {
      if (!relation.canHold()) {
        return false;
      }
    }
    for (Relation relation : neededBy) {
      if (!relation.canHold()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the primitives with which it has a mandatory relation, or shares a limit. */
  List<Primitive> neighbours() {
    List<Primitive> neighbours = new ArrayList<>();
    needs.stream().filter(Relation::isMandatory).forEach(each -> neighbours.addAll(each.primaries));
    sets.forEach(set -> neighbours.addAll(set.members));
    neededBy.stream().filter(Relation::isMandatory).forEach(each -> neighbours.add(each.dependent));
    return neighbours;
  }

  @Override
  public String toString() {
    return id();
  }
}
