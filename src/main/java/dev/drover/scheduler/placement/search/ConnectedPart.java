package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Relation.Kind;
import dev.drover.scheduler.placement.search.Relation.Roles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Primitives that are connected by relations or by capacity.
 *
 * <p>{@link #decideWhatRuns} comes first. The scores then propose places for what runs, and {@link
 * #choosePlaces} takes them or keeps those of the search.
 */
public final class ConnectedPart {
  /**
   * Another primitive that would lose its place.
   *
   * @param needsRoom whether it needs the capacity; otherwise a relation would break
   */
  public record Conflict(Primitive other, boolean needsRoom) {}

  private final Layout layout;
  private final List<Goal> goals = new ArrayList<>();
  private Set<Goal> undecided = Set.of();

  ConnectedPart(List<Primitive> primitives, long[][] capacities) {
    this.layout = new Layout(primitives, capacities);
    findHealthy();
    putAsPlanned();
    for (InstanceSet set : layout.sets) {
      int maximum = set.findMaximum();
      int healthy = set.count(each -> each.isFixed ? each.proposed : each.home);
      int planned = set.count(Primitive::place);
      int proposed = set.count(each -> each.proposed);
      for (int count = 1; count <= maximum; count++) {
        goals.add(new Goal(set, count, count <= healthy, count <= planned, count <= proposed));
      }
    }
    goals.sort(Goal.BY_RANK);
    layout.putAll(each -> each.proposed);
  }

  public List<Primitive> primitives() {
    return layout.primitives;
  }

  /** A primitive is healthy if it may stay as it is, together with all that it must be with. */
  private void findHealthy() {
    layout.putAll(ConnectedPart::findAllowedPresentPlace);
    layout.dropViolators(relation -> relation.kind != Kind.AFTER);
    Deque<Primitive> anchored = new ArrayDeque<>();
    for (Primitive primitive : layout.primitives) {
      primitive.home = primitive.isFixed ? Place.NONE : primitive.place;
      if (primitive.description.isAnchored()) {
        anchored.add(primitive);
      }
    }
    while (!anchored.isEmpty()) {
      Primitive primitive = anchored.remove();
      if (primitive.isHealthy() && !primitive.isAnchored) {
        primitive.isAnchored = true;
        primitive.needs.stream()
            .filter(relation -> relation.kind == Kind.WITH && relation.mayMovePrimary)
            .forEach(relation -> anchored.addAll(relation.findPrimariesAt(primitive.home)));
      }
    }
  }

  /**
   * Puts the primitives where the interrupted transition would have left them. A healthy one that
   * does not fit beside the destinations of others was to be stopped.
   */
  private void putAsPlanned() {
    layout.putAll(each -> each.isFixed ? each.proposed : each.description.destination());
    for (Primitive primitive : layout.primitives) {
      Place home = primitive.home;
      boolean hasDestination = primitive.place.isActive();
      if (primitive.isHealthy() && hasDestination) {
        layout.put(primitive, new Place(primitive.place.node(), home.isPromoted()));
      } else if (primitive.isHealthy() && layout.room.fits(home, primitive.demand())) {
        layout.put(primitive, home);
      }
    }
  }

  private static Place findAllowedPresentPlace(Primitive primitive) {
    if (primitive.isFixed) {
      return primitive.proposed;
    }
    Place present = primitive.description.present();
    if (primitive.places.contains(present)) {
      return present;
    }
    return primitive.places.contains(present.unpromoted()) ? present.unpromoted() : Place.NONE;
  }

  /** Returns whether the proposal may miss a goal, or displace a healthy primitive needlessly. */
  public boolean isDoubtful() {
    return goals.stream().anyMatch(goal -> !goal.isProposed())
        || hasPushedAside()
        || (layout.countDisplaced() > 0 && hasIdlePrimitive())
        || !layout.isValid();
  }

  private boolean hasIdlePrimitive() {
    return layout.primitives.stream().anyMatch(each -> !each.place.isActive());
  }

  /** Returns whether a healthy primitive has lost its node to one that is not its primary. */
  private boolean hasPushedAside() {
    return layout.primitives.stream()
        .filter(each -> each.isHealthy() && each.place.node() != each.home.node())
        .anyMatch(each -> !layout.room.fits(each.home, each.demand()) || yieldsToNewcomer(each));
  }

  private static boolean yieldsToNewcomer(Primitive primitive) {
    return primitive.needs.stream()
        .filter(relation -> relation.kind == Kind.APART && relation.mayMovePrimary)
        .flatMap(relation -> relation.findPrimariesAt(primitive.home).stream())
        .anyMatch(primary -> !primary.isHealthy());
  }

  /**
   * Searches for as many goals as can be reached.
   *
   * @return whether the proposal reaches the same ones, and displaces nothing
   */
  public boolean decideWhatRuns(TryBudget budget) {
    boolean isProposalCalm = layout.countDisplaced() == 0 && layout.isValid();
    layout.putAll(each -> each.isFixed ? each.proposed : each.home);
    layout.dropViolators(relation -> true);
    layout.sets.forEach(set -> set.required = set.count(Primitive::place));
    GoalSearch search = new GoalSearch(layout, goals, budget);
    search.reachAll();
    undecided = search.undecided();
    // What was started only on the way to a goal is kept too.
    layout.sets.forEach(set -> set.required = set.count(Primitive::place));
    if (isProposalCalm && goals.stream().allMatch(goal -> goal.isKept() == goal.isProposed())) {
      layout.putAll(each -> each.proposed);
      return true;
    }
    return false;
  }

  /** Returns the primitives that may be down only because the search ran out of tries. */
  public Set<Primitive> findUndecided() {
    return undecided.stream()
        .filter(goal -> !goal.isKept())
        .flatMap(goal -> goal.set().members.stream().filter(each -> lacksRole(each, goal)))
        .collect(Collectors.toSet());
  }

  private static boolean lacksRole(Primitive primitive, Goal goal) {
    return !goal.set().roles.include(primitive.place);
  }

  /** Returns whether other places reach the goals that the present ones do. */
  public boolean isAsGood(Function<Primitive, Place> placeOf) {
    if (layout.primitives.stream().allMatch(each -> each.place.equals(placeOf.apply(each)))) {
      return true;
    }
    layout.sets.forEach(set -> set.required = set.count(Primitive::place));
    return accepts(placeOf);
  }

  /** Returns whether other places reach all goals that are kept, and push nothing aside. */
  private boolean accepts(Function<Primitive, Place> placeOf) {
    Map<Primitive, Place> before = layout.save();
    layout.putAll(placeOf);
    boolean isAccepted = layout.isValid() && !hasPushedAside();
    layout.restore(before);
    return isAccepted;
  }

  /**
   * Takes the places that the scores propose for what runs, as far as the goals allow. What an
   * order blocks then gets a free place too, so that it can wait there.
   *
   * @param rankOf the position of an instance in the order of promotion; the best one has 0
   * @return whether the result is the proposal
   */
  public boolean choosePlaces(
      Function<Primitive, Place> proposal, ToIntFunction<Primitive> rankOf, TryBudget budget) {
    GoalSearch search = new GoalSearch(layout, goals, budget);
    List<Primitive> atHome = layout.primitives.stream().filter(Primitive::isAtHome).toList();
    if (accepts(proposal)) {
      layout.putAll(proposal);
    } else {
      for (Primitive primitive : layout.primitives) {
        Place place = proposal.apply(primitive);
        if (!primitive.isFixed && primitive.place.isActive() && primitive.places.contains(place)) {
          search.improve(primitive, place);
        }
      }
      search.promoteBestInstances(rankOf);
      search.preferHigherScores();
      takeIfBetter(proposal);
    }
    layout.sets.forEach(set -> set.required = set.count(Primitive::place));
    search.fillFreePlaces();
    // What the scores move is no longer in the way of a goal that had no right to move it.
    if (atHome.stream().anyMatch(Primitive::isDisplaced) && search.reachByRearranging()) {
      search.promoteBestInstances(rankOf);
    }
    suspendOrders();
    search.fillFreePlaces();
    return layout.primitives.stream().allMatch(each -> each.place.equals(proposal.apply(each)));
  }

  private void takeIfBetter(Function<Primitive, Place> proposal) {
    Map<Primitive, Place> before = layout.save();
    long sum = layout.sumScores();
    int displaced = layout.countDisplaced();
    layout.putAll(proposal);
    int gain = Long.compare(layout.sumScores(), sum);
    boolean isBetter =
        layout.countDisplaced() <= displaced ? gain >= 0 : gain > 0 && movesOnlyUnanchored(before);
    if (!layout.isValid() || !isBetter) {
      layout.restore(before);
    }
  }

  private boolean movesOnlyUnanchored(Map<Primitive, Place> before) {
    return before.entrySet().stream()
        .filter(entry -> entry.getKey().isAnchored && entry.getKey().isDisplaced())
        .noneMatch(entry -> entry.getValue().continues(entry.getKey().home));
  }

  private void suspendOrders() {
    layout.primitives.stream()
        .flatMap(each -> each.needs.stream())
        .filter(relation -> relation.kind == Kind.AFTER)
        .forEach(relation -> relation.isSuspended = true);
  }

  /** Returns a primitive that would lose its place if another one took some other place. */
  public Optional<Conflict> findConflict(Primitive primitive, Place other) {
    Map<Primitive, Place> before = layout.save();
    if (other.isPromoted()) {
      primitive.sets.stream()
          .filter(set -> set.roles == Roles.PROMOTED)
          .flatMap(set -> set.members.stream())
          .forEach(member -> layout.put(member, member.place.unpromoted()));
    }
    layout.put(primitive, other);
    Optional<Conflict> conflict = ConflictFinder.find(layout, primitive, before);
    layout.restore(before);
    return conflict;
  }
}
