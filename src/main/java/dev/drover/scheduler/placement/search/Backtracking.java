package dev.drover.scheduler.placement.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives one primitive a new place, and tries the places of some others until all constraints hold.
 *
 * <p>It first looks for any solution, and takes the largest primitives first. It then looks for one
 * that displaces fewer healthy primitives, and takes those first that are in the way.
 */
final class Backtracking {
  /** The tries that may go into displacing fewer primitives, once there is a solution. */
  private static final int TRIES_FOR_FEWER_MOVES = 2_000;

  /** Each open primitive takes a frame of the stack. */
  private static final int MAX_OPEN_PRIMITIVES = 1_500;

  /** Lists how a search can end. */
  enum Result {
    FOUND,
    IMPOSSIBLE,
    OUT_OF_TRIES
  }

  /** A place for one primitive. */
  record Choice(Primitive primitive, Place place) {}

  /**
   * Says which primitives may get another place.
   *
   * @param mayDisplace whether a healthy one may be moved, stopped or demoted
   * @param isAcceptable tests a solution, given the earlier places of the open primitives
   */
  record Freedom(
      Collection<Primitive> open,
      Predicate<Primitive> mayDisplace,
      Predicate<Map<Primitive, Place>> isAcceptable) {}

  private final Layout layout;
  private final List<Choice> choices;
  private final Freedom freedom;
  private final Map<Primitive, Place> before;
  private final List<Primitive> order;

  /** The room that would be left if all open primitives stayed at home. */
  private final Room expectedRoom;

  /** The primitives that have been given another place than before, the latest first. */
  private final Deque<Primitive> changed = new ArrayDeque<>();

  private final long[] requiredRoom;
  private final long[] smallestDemand;
  private TryBudget budget;
  private int moves;
  private int maxMoves = Integer.MAX_VALUE;
  private boolean hasReachedMaxMoves;
  private @Nullable Map<Primitive, Place> solution;
  private int movesOfSolution;

  /**
   * Prepares a search.
   *
   * @param choices the places of which one must be taken, the best first
   */
  Backtracking(Layout layout, List<Choice> choices, Freedom freedom, TryBudget budget) {
    this.layout = layout;
    this.freedom = freedom;
    this.budget = budget;
    this.choices = new ArrayList<>(choices);
    this.choices.sort(Comparator.comparingLong(this::findShortage));
    this.order = sort(choices, freedom.open());
    this.before = Layout.save(order);
    this.expectedRoom = layout.room.copy();
    int capacityCount = layout.primitives.get(0).demand().length;
    this.requiredRoom = new long[capacityCount];
    this.smallestDemand = new long[capacityCount];
    Arrays.fill(smallestDemand, Long.MAX_VALUE);
  }

  /** Searches, and leaves the layout unchanged unless it finds a solution. */
  Result run() {
    if (order.size() > MAX_OPEN_PRIMITIVES) {
      return Result.OUT_OF_TRIES;
    }
    order.forEach(this::prepare);
    TryBudget whole = budget;
    boolean isFound = tryChoices();
    boolean isImpossible = !isFound && !budget.isSpent();
    if (!isImpossible && (!isFound || movesOfSolution > 0)) {
      budget = whole.reserve(TRIES_FOR_FEWER_MOVES);
      searchFewerMoves(isFound ? movesOfSolution : order.size() + 1);
    }
    order.forEach(primitive -> primitive.setOpen(false));
    layout.restore(solution == null ? before : solution);
    if (solution != null) {
      return Result.FOUND;
    }
    return isImpossible ? Result.IMPOSSIBLE : Result.OUT_OF_TRIES;
  }

  private void searchFewerMoves(int limit) {
    hasReachedMaxMoves = true;
    for (maxMoves = 0; maxMoves < limit && hasReachedMaxMoves && !budget.isSpent(); maxMoves++) {
      hasReachedMaxMoves = false;
      if (tryChoices()) {
        return;
      }
    }
  }

  private long findShortage(Choice choice) {
    Primitive primitive = choice.primitive();
    return primitive.place.node() == choice.place().node()
        ? 0
        : layout.room.findShortage(choice.place(), primitive.demand());
  }

  /** Puts related primitives next to each other, so that a conflict between them shows early. */
  private static List<Primitive> sort(List<Choice> choices, Collection<Primitive> open) {
    List<Primitive> seeds = new ArrayList<>(open);
    seeds.sort(
        Comparator.comparing((Primitive each) -> !each.mustRun())
            .thenComparing(Primitive::demand, (one, other) -> Arrays.compare(other, one)));
    seeds.addAll(0, choices.stream().map(Choice::primitive).distinct().toList());
    Set<Primitive> remaining = new HashSet<>(seeds);
    Set<Primitive> sorted = new LinkedHashSet<>();
    for (Primitive seed : seeds) {
      Deque<Primitive> toVisit = new ArrayDeque<>(List.of(seed));
      while (!toVisit.isEmpty()) {
        Primitive next = toVisit.remove();
        if (remaining.remove(next)) {
          sorted.add(next);
          // An instance with one place, as of a cluster file system, ties nothing together.
          if (next.places.size() > 1 || next == seed) {
            toVisit.addAll(next.neighbours());
          }
        }
      }
    }
    return List.copyOf(sorted);
  }

  /** Lists the options of a primitive, those that change least first, and opens it. */
  private void prepare(Primitive primitive) {
    Set<Place> options = new LinkedHashSet<>();
    if (primitive.isHealthy() && primitive.isDisplaced() && primitive.place.isActive()) {
      options.add(primitive.home);
    }
    options.add(primitive.place);
    primitive.places.stream()
        .filter(place -> place.continues(primitive.place))
        .forEach(options::add);
    options.addAll(primitive.places);
    options.add(Place.NONE);
    if (primitive.isAtHome() && !freedom.mayDisplace().test(primitive)) {
      options.removeIf(place -> !place.continues(primitive.home));
    }
    if (primitive.mustRun()) {
      options.remove(Place.NONE);
      for (int capacity = 0; capacity < smallestDemand.length; capacity++) {
        long amount = primitive.demand()[capacity];
        if (amount > 0) {
          smallestDemand[capacity] = Math.min(smallestDemand[capacity], amount);
        }
      }
    }
    primitive.options = List.copyOf(options);
    open(primitive);
  }

  private void open(Primitive primitive) {
    expectedRoom.release(primitive.place, primitive.demand());
    expectedRoom.take(primitive.home, primitive.demand());
    layout.put(primitive, Place.NONE);
    primitive.setOpen(true);
    addRequiredRoom(primitive, 1);
  }

  private void close(Primitive primitive, Place place) {
    expectedRoom.release(primitive.home, primitive.demand());
    expectedRoom.take(place, primitive.demand());
    layout.put(primitive, place);
    primitive.setOpen(false);
    addRequiredRoom(primitive, -1);
  }

  private void addRequiredRoom(Primitive primitive, int sign) {
    if (requiredRoom.length > 0 && primitive.mustRun()) {
      for (int capacity = 0; capacity < requiredRoom.length; capacity++) {
        requiredRoom[capacity] += sign * primitive.demand()[capacity];
      }
    }
  }

  private boolean tryChoices() {
    for (Choice choice : choices) {
      if (tryPlace(choice.primitive(), choice.place(), 0)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Tries one place, and all places of the primitives that are still open.
   *
   * @param position the position in the order before which no primitive is open
   */
  private boolean tryPlace(Primitive primitive, Place place, int position) {
    if (budget.isSpent() || !layout.room.fits(place, primitive.demand())) {
      return false;
    }
    budget.spend(1);
    close(primitive, place);
    boolean isChanged = !place.equals(before.get(primitive));
    int move = primitive.isDisplaced() ? 1 : 0;
    moves += move;
    if (isChanged) {
      changed.push(primitive);
    }
    boolean isFound =
        isWithinMaxMoves() && primitive.isConsistent() && hasRoomForRest() && placeRest(position);
    if (isChanged) {
      changed.pop();
    }
    moves -= move;
    open(primitive);
    return isFound;
  }

  private boolean placeRest(int from) {
    int position = from;
    while (position < order.size() && !order.get(position).isOpen) {
      position++;
    }
    if (position == order.size()) {
      return acceptSolution();
    }
    Primitive inTheWay = maxMoves == Integer.MAX_VALUE ? null : findInTheWay();
    Primitive next = inTheWay == null ? order.get(position) : inTheWay;
    List<Place> crowded = new ArrayList<>(0);
    for (Place option : next.options) {
      if (option.node() != next.home.node() && !expectedRoom.fits(option, next.demand())) {
        crowded.add(option);
      } else if (tryPlace(next, option, position)) {
        return true;
      }
    }
    for (Place option : crowded) {
      if (tryPlace(next, option, position)) {
        return true;
      }
    }
    return false;
  }

  /** Returns an open primitive that may be unable to stay as it was; null if there is none. */
  private @Nullable Primitive findInTheWay() {
    for (Primitive primitive : changed) {
      for (Primitive neighbour : primitive.neighbours()) {
        if (neighbour.isOpen) {
          return neighbour;
        }
      }
    }
    for (Primitive primitive : order) {
      if (primitive.isOpen
          && (!primitive.isHealthy()
              || expectedRoom.isExceeded(primitive.home, primitive.demand()))) {
        return primitive;
      }
    }
    return null;
  }

  /** At least one primitive has to leave each node that would be too full. */
  private boolean isWithinMaxMoves() {
    boolean isWithin =
        maxMoves == Integer.MAX_VALUE
            || moves + expectedRoom.countExceededNodes() - layout.room.countExceededNodes()
                <= maxMoves;
    hasReachedMaxMoves |= !isWithin;
    return isWithin;
  }

  /** Compares sums. A remainder that is too small for any primitive is lost. */
  private boolean hasRoomForRest() {
    for (int capacity = 0; capacity < requiredRoom.length; capacity++) {
      if (requiredRoom[capacity] > 0
          && requiredRoom[capacity] > layout.room.sumFrom(capacity, smallestDemand[capacity])) {
        return false;
      }
    }
    return true;
  }

  private boolean acceptSolution() {
    if (!freedom.isAcceptable().test(before)) {
      // The test takes about as long as a try for each primitive.
      budget.spend(order.size());
      return false;
    }
    solution = Layout.save(order);
    movesOfSolution = moves;
    return true;
  }
}
