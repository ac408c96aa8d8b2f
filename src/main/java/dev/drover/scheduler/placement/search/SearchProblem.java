package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Relation.Kind;
import dev.drover.scheduler.placement.search.Relation.Roles;
import dev.drover.scheduler.placement.search.Relation.Side;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the primitives of a decision and their constraints. */
public final class SearchProblem {
  /** How many members of a set may have a role, in the cluster and on one node. */
  public record Limits(int total, int perNode) {
    /** The limits of a primitive outside a clone. */
    public static final Limits ONE = new Limits(1, 1);
  }

  private final long[][] capacities;
  private final List<Primitive> primitives = new ArrayList<>();

  /** Creates an empty problem, given the amounts by node and capacity. */
  public SearchProblem(long[][] capacities) {
    this.capacities = capacities;
  }

  /**
   * Adds a primitive. Among equals, those that were added first get scarce places.
   *
   * @param proposed the place that the scores have led to
   * @param isFixed whether the search must leave it there
   */
  public Primitive add(Primitive.Description description, Place proposed, boolean isFixed) {
    Primitive primitive = new Primitive(description, proposed, isFixed);
    primitive.moveTo(proposed);
    primitives.add(primitive);
    return primitive;
  }

  /** States that as many of some primitives should have a role as the limits allow. */
  public void want(List<Primitive> members, Roles roles, Limits limits) {
    InstanceSet set = new InstanceSet(members, roles, limits);
    members.forEach(member -> member.sets.add(set));
  }

  /** Adds a relation of one dependent. */
  public Relation relate(Kind kind, Side dependent, Side primaries) {
    Relation relation = new Relation(kind, dependent, primaries);
    relation.dependent.needs.add(relation);
    relation.primaries.forEach(primary -> primary.neededBy.add(relation));
    return relation;
  }

  /** Returns whether an order blocks a primitive in the proposed placement. */
  public boolean blocksProposal() {
    return primitives.stream()
        .flatMap(primitive -> primitive.needs.stream())
        .anyMatch(relation -> relation.kind == Kind.AFTER && !relation.canHold());
  }

  /** Completes the problem, and returns the parts that can be solved independently. */
  public List<ConnectedPart> split() {
    fixWhatFixedOnesNeed();
    removeUnsupportedPlaces();
    Map<Primitive, Primitive> firstOfPart = new HashMap<>();
    List<Primitive> needingRoom = primitives.stream().filter(Primitive::needsRoom).toList();
    markPart(needingRoom, firstOfPart);
    Map<Primitive, List<Primitive>> parts = new LinkedHashMap<>();
    for (Primitive primitive : primitives) {
      markPart(List.of(primitive), firstOfPart);
      parts.computeIfAbsent(firstOfPart.get(primitive), first -> new ArrayList<>()).add(primitive);
    }
    return parts.values().stream().map(part -> new ConnectedPart(part, capacities)).toList();
  }

  /** A relation of a fixed primitive stays as it is in the proposal, satisfied or not. */
  private void fixWhatFixedOnesNeed() {
    Deque<Primitive> fixed = new ArrayDeque<>();
    primitives.stream().filter(Primitive::isFixed).forEach(fixed::add);
    while (!fixed.isEmpty()) {
      Primitive primitive = fixed.remove();
      primitive.places.clear();
      if (primitive.proposed.isActive()) {
        primitive.places.add(primitive.proposed);
      }
      for (Relation relation : List.copyOf(primitive.needs)) {
        if (!relation.canHold()) {
          primitive.needs.remove(relation);
          relation.primaries.forEach(primary -> primary.neededBy.remove(relation));
        } else if (relation.needsPrimary()) {
          for (Primitive primary : relation.findPrimariesAt(primitive.proposed)) {
            if (!primary.isFixed) {
              primary.isFixed = true;
              fixed.add(primary);
            }
          }
        }
      }
    }
  }

  /** Removes the places in which no primary could ever join a dependent. */
  private void removeUnsupportedPlaces() {
    Deque<Relation> toCheck = new ArrayDeque<>();
    primitives.forEach(primitive -> toCheck.addAll(primitive.needs));
    while (!toCheck.isEmpty()) {
      Relation relation = toCheck.remove();
      Primitive dependent = relation.dependent;
      if (relation.kind == Kind.WITH
          && dependent.places.removeIf(place -> !relation.hasSupportFor(place))) {
        toCheck.addAll(dependent.neededBy);
      }
    }
  }

  private static void markPart(List<Primitive> seeds, Map<Primitive, Primitive> firstOfPart) {
    Deque<Primitive> toVisit = new ArrayDeque<>(seeds);
    Set<InstanceSet> visitedSets = new HashSet<>();
    while (!toVisit.isEmpty()) {
      Primitive primitive = toVisit.remove();
      if (firstOfPart.putIfAbsent(primitive, seeds.get(0)) == null) {
        primitive.sets.stream()
            .filter(visitedSets::add)
            .forEach(set -> toVisit.addAll(set.members));
        primitive.needs.forEach(relation -> toVisit.addAll(relation.primaries));
        primitive.neededBy.forEach(relation -> toVisit.add(relation.dependent));
      }
    }
  }
}
