package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.OrderPair;
import dev.drover.scheduler.placement.search.Primitive;
import dev.drover.scheduler.placement.search.Relation;
import dev.drover.scheduler.placement.search.Relation.Kind;
import dev.drover.scheduler.placement.search.Relation.Roles;
import dev.drover.scheduler.placement.search.Relation.Side;
import dev.drover.scheduler.placement.search.SearchProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** States colocations and mandatory orders as relations between primitives. */
final class RelationBuilder {
  private final PlacementInput input;
  private final Map<ScoredResource, Primitive> primitives;
  private final SearchProblem problem;

  /** The locations in which all nodes count as one. */
  private final int[] anywhere;

  /** The locations in which the node of a bundle's container counts as its host. */
  private final int[] byHost;

  private final Map<Object, Integer> locationNumbers = new HashMap<>();

  RelationBuilder(
      PlacementInput input, Map<ScoredResource, Primitive> primitives, SearchProblem problem) {
    this.input = input;
    this.primitives = primitives;
    this.problem = problem;
    this.anywhere = new int[input.nodes().size()];
    this.byHost =
        input.nodes().stream()
            .mapToInt(node -> (node.isReserved ? node.host() : node).index)
            .toArray();
  }

  void add(Prerequisites prerequisites) {
    input.links().forEach(this::addColocation);
    input.roots().stream()
        .filter(root -> root.promotableClone() != null)
        .forEach(clone -> clone.members.forEach(this::promoteTogether));
    prerequisites.dependencies().forEach(each -> addDependency(each, prerequisites.orders()));
    for (String id : prerequisites.withheld()) {
      for (ScoredResource primitive : primitivesOf(id)) {
        if (!primitive.state.isActive()
            || primitive.currentNode == null
            || !primitive.currentNode.canRunResources()) {
          relate(Kind.AFTER, primitive, Roles.ANY, side(List.of(), Roles.ANY, anywhere));
        }
      }
    }
  }

  private void addColocation(ColocationLink link) {
    Colocation colocation = link.colocation();
    Kind kind = kindOf(link);
    if (kind == null) {
      return;
    }
    List<ScoredResource> counting =
        link.primaries().stream().filter(ColocationLink::counts).toList();
    Side primaries =
        side(
            counting,
            rolesOf(link.primaryRole()),
            locations(
                link, link.primaries().isEmpty() ? link.dependent() : link.primaries().get(0)));
    Roles roles = link.affectsPlacement() ? Roles.ANY : Roles.PROMOTED;
    for (ScoredResource dependent : link.dependentPrimitives()) {
      problem
          .relate(kind, side(List.of(dependent), roles, locations(link, dependent)), primaries)
          .scoring(colocation.score().value())
          .movingPrimary(
              colocation.influence() && (kind != Kind.APART || colocation.primaryMakesWay()));
    }
  }

  /** Returns null if the colocation only adds to the score for promotion. */
  private static @Nullable Kind kindOf(ColocationLink link) {
    boolean isPositive = link.colocation().score().isPositive();
    if (!link.isMandatory()) {
      return link.affectsPlacement() ? Kind.PREFERS : null;
    }
    if (link.dependentRole() == Role.UNPROMOTED) {
      return isPositive ? Kind.APART : null;
    }
    return isPositive ? Kind.WITH : Kind.APART;
  }

  private static Roles rolesOf(@Nullable Role role) {
    if (role == Role.PROMOTED) {
      return Roles.PROMOTED;
    }
    return role == Role.UNPROMOTED ? Roles.UNPROMOTED : Roles.ANY;
  }

  private int[] locations(ColocationLink link, ScoredResource resource) {
    if (link.colocation().nodeAttribute().equals(Colocation.NODE)) {
      return byHost;
    }
    return input.nodes().stream()
        .map(node -> link.locationOf(node, resource))
        .mapToInt(name -> locationNumbers.computeIfAbsent(name, first -> locationNumbers.size()))
        .toArray();
  }

  /** The members of a cloned group are promoted all or none. */
  private void promoteTogether(ScoredResource instance) {
    List<ScoredResource> members = instance.primitives();
    for (int i = 0; i < members.size() && members.size() > 1; i++) {
      ScoredResource next = members.get((i + 1) % members.size());
      relate(
          Kind.WITH, members.get(i), Roles.PROMOTED, side(List.of(next), Roles.PROMOTED, anywhere));
    }
  }

  private void addDependency(DependsOn dependency, List<OrderPair> orders) {
    ScoredResource provider = input.resources().get(dependency.provider());
    int[] locations = dependency.onSameNode() ? byHost : anywhere;
    if (provider == null) {
      List<ScoredResource> members = findMembersOfSet(dependency.provider(), orders);
      if (!members.isEmpty()) {
        addDependency(dependency, side(members, Roles.ANY, locations), 1);
      }
      return;
    }
    boolean isPromoted = dependency.providerRole() == Role.PROMOTED && provider.isPromotable();
    Roles roles = isPromoted ? Roles.PROMOTED : Roles.ANY;
    List<ScoredResource> providers =
        isPromoted ? provider.primitives() : provider.primitives(ScoredResource::required);
    if (!provider.hasInstances()) {
      providers.forEach(
          each -> addDependency(dependency, side(List.of(each), roles, locations), 1));
      return;
    }
    CloneOptions options = provider.resource.cloneOptions();
    boolean hasMinimum =
        options != null && provider.members.stream().allMatch(each -> each.resource.isPrimitive());
    int count = options != null && hasMinimum ? Math.max(1, options.cloneMin()) : 1;
    addDependency(dependency, side(providers, roles, locations), count);
  }

  private void addDependency(DependsOn dependency, Side providers, int count) {
    Roles roles = dependency.dependentRole() == Role.PROMOTED ? Roles.PROMOTED : Roles.ANY;
    for (ScoredResource dependent : primitivesOf(dependency.dependent())) {
      if (dependent.concludedHold == null) {
        Relation relation = relate(Kind.AFTER, dependent, roles, providers).needing(count);
        if (!dependency.toKeepRole()) {
          relation.onlyToTakeRole();
        }
      }
    }
  }

  /** Returns the members of a set of which any one is enough. */
  private List<ScoredResource> findMembersOfSet(String set, List<OrderPair> orders) {
    List<ScoredResource> members = new ArrayList<>();
    for (OrderPair pair : orders) {
      ScoredResource member = input.resources().get(pair.first());
      if (set.equals(pair.nextAnyOf()) && member != null) {
        members.addAll(member.primitives(ScoredResource::required));
      }
    }
    return members;
  }

  private List<ScoredResource> primitivesOf(String id) {
    ScoredResource resource = input.resources().get(id);
    return resource == null ? List.of() : resource.primitives();
  }

  private Relation relate(Kind kind, ScoredResource dependent, Roles roles, Side primaries) {
    return problem.relate(kind, side(List.of(dependent), roles, primaries.locations()), primaries);
  }

  private Side side(List<ScoredResource> resources, Roles roles, int[] locations) {
    return new Side(
        resources.stream().map(each -> Objects.requireNonNull(primitives.get(each))).toList(),
        roles,
        locations);
  }
}
