package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Backtracking.Choice;
import dev.drover.scheduler.placement.search.Backtracking.Freedom;
import dev.drover.scheduler.placement.search.Backtracking.Result;
import dev.drover.scheduler.placement.search.Relation.Roles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Reaches the goals of a connected part one after the other, beginning with what is healthy.
 *
 * <p>For each goal it tries the mildest means first: a free place, other places for what is not
 * healthy, moves of healthy primitives, and last the loss of goals that must give way.
 */
final class GoalSearch {
  /** The tries for one search, so that a hard goal leaves some for the others. */
  private static final int TRIES_PER_SEARCH = 15_000;

  /** The tries for a free place. They need no budget, because they involve few primitives. */
  private static final int TRIES_FOR_FREE_PLACE = 2_000;

  /** A loss or a move can let an earlier goal be reached, so the goals are taken again. */
  private static final int MAX_ROUNDS = 10;

  private final Layout layout;
  private final List<Goal> goals;
  private final TryBudget budget;
  private final Dependents dependents;

  private final Set<Goal> undecided = new LinkedHashSet<>();

  /** The sets whose next goal this round has not reached. */
  private final Set<InstanceSet> missed = new HashSet<>();

  private boolean needsAnotherRound;
  private boolean hasLostGoals;

  GoalSearch(Layout layout, List<Goal> goals, TryBudget budget) {
    this.layout = layout;
    this.goals = goals;
    this.budget = budget;
    this.dependents = new Dependents(layout.primitives);
  }

  /** Returns the goals that are neither reached nor known to be impossible. */
  Set<Goal> undecided() {
    return undecided;
  }

  void reachAll() {
    needsAnotherRound = true;
    for (int round = 0; round < MAX_ROUNDS && needsAnotherRound; round++) {
      needsAnotherRound = false;
      missed.clear();
      for (Goal goal : goals) {
        if (goal.isNext() && !reach(goal)) {
          missed.add(goal.set());
        }
      }
    }
    undecided.removeIf(Goal::isKept);
    if (hasLostGoals) {
      undoNeedlessMoves();
    }
  }

  private boolean reach(Goal goal) {
    undecided.remove(goal);
    if (needsMissedPrimary(goal)) {
      return false;
    }
    if (reachWithoutMoves(goal)) {
      return true;
    }
    boolean isReached = reachAtCost(goal);
    needsAnotherRound |= isReached && !missed.isEmpty();
    return isReached;
  }

  /** A search for such a goal would repeat that for its primary, as for each member of a group. */
  private boolean needsMissedPrimary(Goal goal) {
    Primitive primitive = goal.set().first();
    if (goal.set().members.size() > 1 || primitive.sets.size() > 1) {
      return false;
    }
    return primitive.needs.stream()
        .filter(relation -> relation.kind == Relation.Kind.WITH && relation.primaries.size() == 1)
        .map(relation -> relation.primaries.get(0))
        .anyMatch(primary ->
            !primary.place.isActive()
                && missed.containsAll(primary.sets)
                && (primary.description.mayClaimRoom() || !primitive.description.mayClaimRoom()));
  }

  /** Reaches the goals for which a place is free, and returns whether there were any. */
  boolean fillFreePlaces() {
    boolean isChanged = false;
    for (Goal goal : goals) {
      isChanged |= goal.isNext() && takeFreePlace(goal);
    }
    return isChanged;
  }

  /**
   * Reaches the goals that fit if what starts or moves anyway takes other places, and returns
   * whether there were any.
   */
  boolean reachByRearranging() {
    missed.clear();
    boolean isChanged = false;
    for (Goal goal : goals) {
      if (goal.isNext()) {
        boolean isReached = !needsMissedPrimary(goal) && reachWithoutMoves(goal);
        isChanged |= isReached;
        if (!isReached) {
          missed.add(goal.set());
        }
      }
    }
    return isChanged;
  }

  /** Gives a primitive a place with a higher score, if no goal is lost and the sum rises. */
  void improve(Primitive primitive, Place place) {
    if (budget.isSpent()
        || Layout.scoreOf(primitive, place) <= Layout.scoreOf(primitive, primitive.place)) {
      return;
    }
    long sumBefore = layout.sumScores();
    Map<Primitive, Place> before = layout.save();
    Freedom freedom = withMoves(new MoveRights(layout, List.of(primitive)), Set.of());
    TryBudget tries = budget.share(TRIES_FOR_FREE_PLACE);
    new Backtracking(layout, List.of(new Choice(primitive, place)), freedom, tries).run();
    if (layout.sumScores() <= sumBefore) {
      layout.restore(before);
    }
  }

  /**
   * Gives each role that is newly taken to the best instance that the goals allow. The search for a
   * goal ends at its first solution, which could promote the worst replica.
   *
   * @param rankOf the position of an instance in the order of promotion; the best one has 0
   */
  void promoteBestInstances(ToIntFunction<Primitive> rankOf) {
    for (InstanceSet set : layout.sets) {
      if (set.roles == Roles.PROMOTED) {
        set.members.stream()
            .sorted(Comparator.comparingInt(rankOf))
            .forEach(candidate -> promoteIfBetter(candidate, set, rankOf));
      }
    }
  }

  /** This needs no budget, because a poor choice may lose data, and a clone has few instances. */
  private void promoteIfBetter(
      Primitive candidate, InstanceSet set, ToIntFunction<Primitive> rankOf) {
    Place promoted = new Place(candidate.place.node(), true);
    boolean isBetter =
        set.members.stream()
            .filter(each -> each.place.isPromoted() && !each.place.equals(each.home))
            .anyMatch(each -> rankOf.applyAsInt(candidate) < rankOf.applyAsInt(each));
    if (isBetter && !candidate.place.isPromoted() && candidate.places.contains(promoted)) {
      long sumBefore = sumRanksOfPromoted(rankOf);
      Freedom freedom =
          new Freedom(
              findOpen(each -> false),
              each -> false,
              before -> sumRanksOfPromoted(rankOf) < sumBefore);
      List<Choice> choices = List.of(new Choice(candidate, promoted));
      new Backtracking(layout, choices, freedom, new TryBudget(TRIES_FOR_FREE_PLACE)).run();
    }
  }

  private long sumRanksOfPromoted(ToIntFunction<Primitive> rankOf) {
    return layout.primitives.stream()
        .filter(each -> each.place.isPromoted())
        .mapToLong(rankOf::applyAsInt)
        .sum();
  }

  /** Gives what starts or moves anyway the best node that the goals allow. No role changes. */
  void preferHigherScores() {
    for (Primitive primitive : layout.primitives) {
      if (primitive.place.isActive() && !primitive.isAtHome() && !isPromotable(primitive)) {
        primitive.places.forEach(place -> moveIfBetter(primitive, place));
      }
    }
  }

  private void moveIfBetter(Primitive primitive, Place place) {
    if (!budget.isSpent()
        && !primitive.isFixed
        && Layout.scoreOf(primitive, place) > Layout.scoreOf(primitive, primitive.place)) {
      long sumBefore = layout.sumScores();
      List<Primitive> open = findOpen(each -> false);
      open.removeIf(GoalSearch::isPromotable);
      Freedom freedom = new Freedom(open, each -> false, before -> layout.sumScores() > sumBefore);
      List<Choice> choices = List.of(new Choice(primitive, place));
      new Backtracking(layout, choices, freedom, budget.share(TRIES_FOR_FREE_PLACE)).run();
    }
  }

  private static boolean isPromotable(Primitive primitive) {
    return primitive.places.stream().anyMatch(Place::isPromoted);
  }

  private boolean reachWithoutMoves(Goal goal) {
    if (takeFreePlace(goal)) {
      return true;
    }
    List<Primitive> open = findOpen(primitive -> false);
    return open.stream().anyMatch(each -> !each.isAtHome() && !goal.set().members.contains(each))
        && search(goal, new Freedom(open, primitive -> false, before -> true));
  }

  private boolean takeFreePlace(Goal goal) {
    InstanceSet set = goal.set();
    set.required++;
    if (set.count(Primitive::place) >= goal.count()) {
      return true;
    }
    List<Choice> choices = listChoices(set);
    choices.removeIf(choice -> !choice.place().continues(choice.primitive().home));
    Freedom freedom = new Freedom(findMissing(choices), primitive -> false, before -> true);
    TryBudget tries = new TryBudget(TRIES_FOR_FREE_PLACE);
    if (new Backtracking(layout, choices, freedom, tries).run() == Result.FOUND) {
      return true;
    }
    set.required--;
    return false;
  }

  /** Returns the primitives of some choices, and all that they need and that lacks its role. */
  private static Set<Primitive> findMissing(List<Choice> choices) {
    Set<Primitive> missing = new LinkedHashSet<>();
    Deque<Primitive> toVisit = new ArrayDeque<>(choices.stream().map(Choice::primitive).toList());
    while (!toVisit.isEmpty()) {
      Primitive primitive = toVisit.remove();
      if (!primitive.isFixed && missing.add(primitive)) {
        for (Relation relation : primitive.needs) {
          if (relation.needsPrimary()) {
            relation.primaries.stream()
                .filter(each -> !relation.hasRole(each))
                .forEach(toVisit::add);
          }
        }
      }
    }
    return missing;
  }

  private boolean reachAtCost(Goal goal) {
    MoveRights rights = new MoveRights(layout, goal.set().members);
    return reachWithMoves(goal, rights, Set.of()) || adoptProposal(goal) || displace(goal, rights);
  }

  private boolean reachWithMoves(Goal goal, MoveRights rights, Set<Primitive> yielding) {
    return hasRoomInSum(goal) && search(goal, withMoves(rights, yielding));
  }

  /** The scores may have found what the search could not find with its tries. */
  private boolean adoptProposal(Goal goal) {
    if (!undecided.contains(goal) || !goal.isProposed()) {
      return false;
    }
    Map<Primitive, Place> before = layout.save();
    layout.putAll(primitive -> primitive.proposed);
    if (layout.isValid()) {
      goal.set().required++;
      return true;
    }
    layout.restore(before);
    return false;
  }

  /**
   * Reaches a goal at the cost of those that must give way to it. It spares a primary that would
   * return at the cost of a dependent which need not give way to this goal.
   */
  private boolean displace(Goal goal, MoveRights rights) {
    List<Goal> kept = goals.stream().filter(Goal::isKept).toList();
    List<Goal> yielding = new ArrayList<>(findYielding(goal));
    List<Goal> entitled = kept.stream().filter(other -> !yielding.contains(other)).toList();
    while (!yielding.isEmpty()) {
      Layout.Checkpoint before = layout.checkpoint();
      if (!takePlaceOf(yielding, goal, rights)) {
        return false;
      }
      Optional<Goal> spared = findPrimaryThatPassesLossOn(yielding, entitled);
      if (spared.isEmpty()) {
        needsAnotherRound = true;
        hasLostGoals = true;
        return true;
      }
      layout.restore(before);
      Goal primary = spared.get();
      yielding.removeIf(other -> other.set() == primary.set() && other.count() <= primary.count());
    }
    return false;
  }

  private List<Goal> findYielding(Goal goal) {
    return goals.stream().filter(other -> other.isKept() && givesWay(other, goal)).toList();
  }

  /** Returns a lost goal that would be reached again at the cost of some others. */
  private Optional<Goal> findPrimaryThatPassesLossOn(List<Goal> yielding, List<Goal> entitled) {
    Layout.Checkpoint before = layout.checkpoint();
    Optional<Goal> found = Optional.empty();
    for (Goal lost : yielding) {
      if (found.isEmpty()
          && lost.isNext()
          && entitled.stream().anyMatch(other -> dependents.dependsOn(other, lost))
          && takePlaceOf(findYielding(lost), lost, new MoveRights(layout, lost.set().members))
          && !entitled.stream().allMatch(Goal::isKept)) {
        found = Optional.of(lost);
      }
    }
    layout.restore(before);
    return found;
  }

  /** Reaches a goal without some others, and then as many of these as it can. */
  private boolean takePlaceOf(List<Goal> yielding, Goal goal, MoveRights rights) {
    Map<InstanceSet, Integer> requiredBefore = new HashMap<>();
    Set<Primitive> primitives = new HashSet<>();
    for (Goal other : yielding) {
      InstanceSet set = other.set();
      requiredBefore.putIfAbsent(set, set.required);
      set.required = Math.min(set.required, other.count() - 1);
      if (other.isHealthy()) {
        primitives.addAll(set.members);
      }
    }
    if (!reachWithMoves(goal, rights, primitives)) {
      requiredBefore.forEach((set, required) -> set.required = required);
      return false;
    }
    for (Goal other : yielding) {
      if (other.isNext() && !takeFreePlace(other)) {
        reachWithMoves(other, rights, primitives);
      }
    }
    return true;
  }

  private boolean givesWay(Goal other, Goal goal) {
    if (other.set().first() == goal.set().first() || dependents.dependsOn(goal, other)) {
      return false;
    }
    return goal.outranks(other) || dependents.dependsOn(other, goal);
  }

  /** A primitive may have moved for a goal that was lost afterwards. */
  private void undoNeedlessMoves() {
    for (Primitive primitive : layout.primitives) {
      if (primitive.isDisplaced() && primitive.place.isActive() && !budget.isSpent()) {
        int displaced = layout.countDisplaced();
        Freedom freedom =
            new Freedom(
                findOpen(each -> false),
                each -> false,
                before -> layout.countDisplaced() < displaced);
        List<Choice> home = List.of(new Choice(primitive, primitive.home));
        new Backtracking(layout, home, freedom, budget.share(TRIES_FOR_FREE_PLACE)).run();
      }
    }
  }

  /**
   * Returns the freedom to move healthy primitives.
   *
   * @param yielding the primitives that need no right to be moved, because they could be stopped
   */
  private Freedom withMoves(MoveRights rights, Set<Primitive> yielding) {
    Set<Primitive> movable = rights.findMovable();
    Predicate<Primitive> mayDisplace =
        each -> movable.contains(each) || yielding.contains(each) || each.isAboutToMove();
    return new Freedom(
        findOpen(mayDisplace), mayDisplace, before -> areMovesAllowed(before, rights, yielding));
  }

  private static boolean areMovesAllowed(
      Map<Primitive, Place> before, MoveRights rights, Set<Primitive> yielding) {
    Set<Primitive> movable =
        rights.findMovable(each -> !each.place.equals(before.getOrDefault(each, each.place)));
    return before.entrySet().stream()
        .filter(entry -> entry.getKey().isDisplaced())
        .filter(entry -> entry.getValue().continues(entry.getKey().home))
        .map(Map.Entry::getKey)
        .allMatch(each -> movable.contains(each) || yielding.contains(each) || each.followsPlan());
  }

  /** Returns the primitives whose place may change, and is of interest to another one. */
  private List<Primitive> findOpen(Predicate<Primitive> mayDisplace) {
    List<Primitive> open = new ArrayList<>();
    for (Primitive primitive : layout.primitives) {
      if (!primitive.isFixed && !primitive.places.isEmpty() && canChange(primitive, mayDisplace)) {
        open.add(primitive);
      }
    }
    return open;
  }

  private static boolean canChange(Primitive primitive, Predicate<Primitive> mayDisplace) {
    if (primitive.isAtHome()) {
      return mayDisplace.test(primitive)
          || primitive.sets.stream().anyMatch(set -> set.roles == Roles.PROMOTED);
    }
    return primitive.place.isActive()
        || primitive.sets.stream().anyMatch(set -> set.required > 0)
        || primitive.neededBy.stream().anyMatch(Relation::needsPrimary);
  }

  private boolean search(Goal goal, Freedom freedom) {
    if (!hasRoomInSum(goal)) {
      return false;
    }
    Result result = Result.OUT_OF_TRIES;
    goal.set().required++;
    if (!budget.isSpent()) {
      List<Choice> choices = listChoices(goal.set());
      choices.removeIf(choice ->
          choice.primitive().isAtHome()
              && !choice.place().continues(choice.primitive().home)
              && !freedom.mayDisplace().test(choice.primitive()));
      result = new Backtracking(layout, choices, freedom, budget.share(TRIES_PER_SEARCH)).run();
    }
    if (result == Result.FOUND) {
      return true;
    }
    goal.set().required--;
    if (result == Result.OUT_OF_TRIES) {
      undecided.add(goal);
    }
    return false;
  }

  /** Returns the ways in which one more member could have the role, the proposed ones first. */
  private static List<Choice> listChoices(InstanceSet set) {
    List<Choice> choices = new ArrayList<>();
    // A further instance may fit only if it has the role, but it is no reason for a switchover.
    boolean isRoleVacant = set.members.stream().noneMatch(member -> member.home.isPromoted());
    for (Primitive member : set.members) {
      if (!member.isFixed && !set.roles.include(member.place)) {
        member.places.stream()
            .filter(set.roles::include)
            .filter(place -> set.roles == Roles.PROMOTED || isRoleVacant || !place.isPromoted())
            .forEach(place -> choices.add(new Choice(member, place)));
      }
    }
    choices.sort(
        Comparator.comparing((Choice each) -> each.place().isPromoted())
            .thenComparing(each -> each.place().node() != each.primitive().home.node())
            .thenComparing(each -> !each.primitive().proposed.continues(each.place()))
            .thenComparingLong(each -> -each.primitive().scoreAt(each.place())));
    return choices;
  }

  /** Returns whether the nodes together have room for a goal and all that are kept. */
  private boolean hasRoomInSum(Goal goal) {
    long[] demand = goal.set().first().demand();
    if (goal.set().roles == Roles.PROMOTED || Arrays.stream(demand).allMatch(each -> each == 0)) {
      return true;
    }
    for (int capacity = 0; capacity < demand.length; capacity++) {
      long available = layout.room.sumFrom(capacity, 0);
      for (InstanceSet set : layout.sets) {
        if (set.roles == Roles.ANY) {
          int dispensable = set.count(Primitive::place) - set.required;
          available += Math.max(0, dispensable) * set.first().demand()[capacity];
        }
      }
      if (available < demand[capacity]) {
        return false;
      }
    }
    return true;
  }
}
