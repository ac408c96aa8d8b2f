package dev.drover.scheduler.placement.search;

import java.util.List;

/** A colocation or a mandatory order between one primitive and those that it depends on. */
public final class Relation {
  /** Lists what a relation demands. */
  public enum Kind {
    /** A primary has its role in the location of the dependent. */
    WITH,
    /** No primary has its role in the location of the dependent. */
    APART,
    /** As {@link #WITH}, but the rules enforce it after placement, by blocking the dependent. */
    AFTER,
    /** Nothing is demanded. The score counts if the two share a location. */
    PREFERS
  }

  /** Lists the roles to which one side of a relation can be limited. */
  public enum Roles {
    ANY,
    PROMOTED,
    UNPROMOTED;

    boolean include(Place place) {
      return place.isActive() && (this == ANY || place.isPromoted() == (this == PROMOTED));
    }
  }

  /**
   * One side of a relation.
   *
   * @param locations for each node, a number that is equal for the nodes of one location
   */
  public record Side(List<Primitive> primitives, Roles roles, int[] locations) {}

  final Kind kind;
  final Primitive dependent;
  final List<Primitive> primaries;
  private final Side dependentSide;
  private final Side primarySide;

  /** Whether a healthy primary may move for the dependent. */
  boolean mayMovePrimary = true;

  /** Whether the relation is disregarded at the moment. */
  boolean isSuspended;

  private int minimumCount = 1;
  private int score;
  private Place exemptPlace = Place.NONE;

  Relation(Kind kind, Side dependentSide, Side primarySide) {
    this.kind = kind;
    this.dependent = dependentSide.primitives().get(0);
    this.primaries = primarySide.primitives();
    this.dependentSide = dependentSide;
    this.primarySide = primarySide;
  }

  /** Sets whether a healthy primary may move for the dependent. */
  public Relation movingPrimary(boolean mayMove) {
    mayMovePrimary = mayMove;
    return this;
  }

  /** Sets how many of the primaries are needed. */
  public Relation needing(int count) {
    minimumCount = count;
    return this;
  }

  /** Sets the score of a preference. */
  public Relation scoring(int value) {
    score = value;
    return this;
  }

  /** Lets the dependent keep the place that it has, even without its primaries. */
  public Relation onlyToTakeRole() {
    exemptPlace = dependent.description.isRunning() ? dependent.description.present() : Place.NONE;
    return this;
  }

  boolean isMandatory() {
    return kind != Kind.PREFERS;
  }

  /** Returns whether the dependent cannot have its role without a primary. */
  boolean needsPrimary() {
    return kind == Kind.WITH || kind == Kind.AFTER;
  }

  boolean hasRole(Primitive primary) {
    return primarySide.roles().include(primary.place);
  }

  /** Returns whether the relation holds, or may hold once the open primitives are placed. */
  boolean canHold() {
    if (!dependent.isOpen) {
      return allows(dependent.place);
    }
    if (!dependent.mustRun()) {
      return true;
    }
    for (Place option : dependent.options) {
      if (option.isActive() && allows(option)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the dependent may have a place, given those of the primaries. */
  boolean allows(Place place) {
    if (isSuspended || !isMandatory() || !appliesTo(place)) {
      return true;
    }
    int count = 0;
    for (Primitive primary : primaries) {
      boolean counts =
          primary.isOpen
              ? kind != Kind.APART && meetsAny(place, primary.options)
              : meets(place, primary.place);
      if (counts) {
        count++;
      }
    }
    return kind == Kind.APART ? count == 0 : count >= minimumCount;
  }

  /** Returns whether any allowed place of a primary would satisfy a dependent in some place. */
  boolean hasSupportFor(Place place) {
    return !appliesTo(place)
        || primaries.stream().anyMatch(primary -> meetsAny(place, primary.places));
  }

  /** Returns the primaries that have their role in the location of a place. */
  List<Primitive> findPrimariesAt(Place place) {
    return appliesTo(place)
        ? primaries.stream().filter(primary -> meets(place, primary.place)).toList()
        : List.of();
  }

  /** Returns what a preference adds to the score of the dependent in a place. */
  int scoreAt(Place place) {
    return isMandatory() || findPrimariesAt(place).isEmpty() ? 0 : score;
  }

  private boolean appliesTo(Place place) {
    if (!dependentSide.roles().include(place)) {
      return false;
    }
    return place.node() != exemptPlace.node() || !dependentSide.roles().include(exemptPlace);
  }

  private boolean meetsAny(Place place, List<Place> ofPrimary) {
    for (Place other : ofPrimary) {
      if (meets(place, other)) {
        return true;
      }
    }
    return false;
  }

  private boolean meets(Place place, Place ofPrimary) {
    return primarySide.roles().include(ofPrimary)
        && primarySide.locations()[ofPrimary.node()] == dependentSide.locations()[place.node()];
  }
}
