package dev.drover.scheduler.placement;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CapacityScope;
import dev.drover.model.fact.CloneOptions;
import dev.drover.scheduler.placement.search.Place;
import dev.drover.scheduler.placement.search.Primitive;
import dev.drover.scheduler.placement.search.Relation.Roles;
import dev.drover.scheduler.placement.search.SearchProblem;
import dev.drover.scheduler.placement.search.SearchProblem.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** States the resources of a decision, and the result of a {@link GreedyPass}, for the search. */
final class ProblemBuilder {
  private final PlacementInput input;
  private final List<String> capacityNames;
  private final AllowedPlaces allowedPlaces;
  private final Map<ScoredResource, Primitive> primitives = new HashMap<>();

  /** The connections and containers, whose places decide which nodes exist. */
  private final Set<ScoredResource> hosts = new HashSet<>();

  ProblemBuilder(PlacementInput input) {
    this.input = input;
    this.allowedPlaces = new AllowedPlaces(input);
    Set<String> names = new TreeSet<>();
    for (ScoredResource root : input.roots()) {
      root.primitives().forEach(primitive -> names.addAll(primitive.requiredCapacity.keySet()));
    }
    this.capacityNames = List.copyOf(names);
    for (TargetNode node : input.nodes()) {
      hosts.add(node.connection);
      hosts.add(node.container);
    }
  }

  /**
   * Builds the problem.
   *
   * @param roots the outermost resources, in the order in which they get scarce nodes
   */
  SearchProblem build(List<ScoredResource> roots, Prerequisites prerequisites) {
    SearchProblem problem =
        new SearchProblem(
            input.nodes().stream()
                .map(node -> amounts(node.canRunResources() ? node.capacity : Map.of()))
                .toArray(long[][]::new));
    roots.forEach(root -> add(root, problem));
    new RelationBuilder(input, primitives, problem).add(prerequisites);
    return problem;
  }

  private long[] amounts(Map<String, Integer> byName) {
    long[] amounts = new long[capacityNames.size()];
    for (int i = 0; i < amounts.length; i++) {
      amounts[i] = byName.getOrDefault(capacityNames.get(i), 0);
    }
    return amounts;
  }

  private void add(ScoredResource root, SearchProblem problem) {
    CloneOptions options = root.resource.isClone() ? root.resource.cloneOptions() : null;
    Map<String, List<ScoredResource>> instancesByName = new LinkedHashMap<>();
    for (ScoredResource primitive : root.primitives()) {
      String name = options == null ? primitive.id() : primitive.resource.baseName();
      instancesByName.computeIfAbsent(name, first -> new ArrayList<>()).add(primitive);
    }
    for (List<ScoredResource> instances : instancesByName.values()) {
      boolean isDistributed = options != null && instances.get(0).collective != null;
      if (options != null && isDistributed) {
        allowedPlaces.tieToNodes(instances, options);
      }
      instances.forEach(instance -> addPrimitive(instance, root, problem));
      int perNode = options != null && isDistributed ? options.nodeMax() : instances.size();
      problem.want(find(instances), Roles.ANY, new Limits(instances.size(), perNode));
    }
    if (options != null && options.promotable() && !root.primitives().isEmpty()) {
      List<ScoredResource> firstMembers =
          root.members.stream().map(instance -> instance.primitives().get(0)).toList();
      Limits limits = new Limits(options.promotedMax(), options.promotedNodeMax());
      problem.want(find(firstMembers), Roles.PROMOTED, limits);
    }
  }

  private List<Primitive> find(List<ScoredResource> resources) {
    return resources.stream().map(each -> Objects.requireNonNull(primitives.get(each))).toList();
  }

  private void addPrimitive(ScoredResource primitive, ScoredResource root, SearchProblem problem) {
    boolean isFixed =
        primitive.concludedHold != null
            || primitive.isFrozen
            || primitive.preferredNodes.contains(primitive.node)
            || hosts.contains(primitive)
            || ignoresRoomOfDependents(primitive)
            || root.resource.kind() == ResourceKind.BUNDLE;
    Primitive.Description description =
        new Primitive.Description(
            primitive.id(),
            root.id(),
            root.priority == 0 ? primitive.priority : root.priority,
            amounts(primitive.requiredCapacity),
            isFixed ? Map.of() : allowedPlaces.of(primitive),
            primitive.presentPlace(),
            !primitive.isOnItsWay(),
            primitive.destination == null
                ? Place.NONE
                : new Place(primitive.destination.index, false),
            isAnchored(primitive),
            mayClaimRoom(primitive));
    primitives.put(primitive, problem.add(description, primitive.chosenPlace(), isFixed));
  }

  /** Rules may say that a primary takes its best node even if its dependents do not fit there. */
  private boolean ignoresRoomOfDependents(ScoredResource primitive) {
    return input.strategy().capacityScope() == CapacityScope.RESOURCE
        && primitive.node != null
        && !primitive.requiredCapacity.isEmpty()
        && primitive.dependents.stream().anyMatch(link -> link.colocation().score().isInfinity());
  }

  private static boolean isAnchored(ScoredResource primitive) {
    TargetNode node = primitive.currentNode;
    if (node == null) {
      return false;
    }
    boolean isPromoted = primitive.state.role() == Role.PROMOTED;
    for (ScoredResource each = primitive; isPromoted && each != null; each = each.parent) {
      if (each.promotionPreferences != null && each.promotionPreferences.on(node) == Score.LIMIT) {
        return true;
      }
    }
    return primitive.hasToWait || primitive.preferences.on(node) == Score.LIMIT;
  }

  /** A colocation without influence holds for the later members of the dependent's group too. */
  private static boolean mayClaimRoom(ScoredResource primitive) {
    return !primitive.takesOnlyFreeCapacity
        && withEarlierMembers(primitive).stream()
            .flatMap(member -> member.allPrimaries().stream())
            .noneMatch(link -> link.isMandatory() && !link.colocation().influence());
  }

  private static List<ScoredResource> withEarlierMembers(ScoredResource primitive) {
    ScoredResource group = primitive.parent;
    boolean followsMember =
        primitive.primaries.stream()
            .filter(link -> link.colocation().score().isInfinity())
            .flatMap(link -> link.primaries().stream())
            .anyMatch(primitive::sharesGroupWith);
    return group != null && followsMember
        ? group.members.subList(0, group.members.indexOf(primitive) + 1)
        : List.of(primitive);
  }
}
