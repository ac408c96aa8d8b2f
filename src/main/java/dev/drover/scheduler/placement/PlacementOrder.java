package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ResourceCriterion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sorts the steps of placement: by priority, but each after those whose results it reads.
 *
 * <p>A cycle is cut at an optional colocation if it has one.
 */
final class PlacementOrder {
  /** Places a primitive, distributes the instances of a clone or bundle, or promotes instances. */
  record Step(ScoredResource resource, boolean isPromotion) {}

  private final PlacementInput input;

  PlacementOrder(PlacementInput input) {
    this.input = input;
  }

  /** Returns the outermost resources in the order in which they get scarce nodes. */
  List<ScoredResource> sortRoots() {
    List<ResourceCriterion> criteria = input.strategy().resourceCriteria();
    if (criteria == null) {
      boolean hasLimits = input.nodes().stream().anyMatch(node -> !node.freeCapacity.isEmpty());
      criteria = hasLimits ? List.of(ResourceCriterion.values()) : List.of();
    }
    List<ScoredResource> roots = new ArrayList<>(input.roots());
    Map<ScoredResource, int[]> merits = new HashMap<>();
    for (ScoredResource root : roots) {
      merits.put(root, merits(root, criteria));
    }
    roots.sort((one, other) -> Arrays.compare(merits.get(other), merits.get(one)));
    return roots;
  }

  /** Returns numbers to sort by, the most important first. */
  private int[] merits(ScoredResource root, List<ResourceCriterion> criteria) {
    if (criteria.isEmpty() || root.primitives().isEmpty()) {
      return new int[] {root.priority};
    }
    ScoredResource first = root.hasInstances() ? root : root.primitives().get(0);
    TargetNode current =
        first.primitives().stream()
            .map(each -> each.currentNode)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    // Running resources keep their order, because another one could move them.
    NodeRanking ranking =
        current != null && current.canRunResources()
            ? NodeRanking.of(input, first)
            : NodeRanking.regardlessOfRoom(input, first);
    int[] scores =
        input.nodes().stream()
            .mapToInt(node -> node.canRunResources() ? ranking.total.on(node) : NodeScores.BAN)
            .toArray();
    IntStream merits = IntStream.of(root.priority);
    for (ResourceCriterion criterion : criteria) {
      IntStream next =
          switch (criterion) {
            case SCORE_FOR_CURRENT_NODE ->
                IntStream.of(current == null ? Integer.MIN_VALUE : scoreOn(current, ranking));
            case SCORE_FOR_BEST_NODES ->
                IntStream.concat(
                    IntStream.of(Arrays.stream(scores).max().orElse(0)), Arrays.stream(scores));
          };
      merits = IntStream.concat(merits, next);
    }
    return merits.toArray();
  }

  /** A resource has no claim to a node that is gone, or that its primary has to leave. */
  private static int scoreOn(TargetNode node, NodeRanking ranking) {
    boolean losesPrimary =
        ranking.resource.primaries.stream()
            .filter(link -> link.colocation().score().isInfinity())
            .filter(link -> link.colocation().nodeAttribute().equals(Colocation.NODE))
            .anyMatch(link ->
                link.primaries().stream()
                    .allMatch(each -> each.preferences.on(node) == NodeScores.BAN));
    return losesPrimary || !node.isAvailable() ? NodeScores.BAN : ranking.total.on(node);
  }

  /** Returns all steps. Connections come first, because they decide which nodes exist. */
  Collection<Step> steps(List<ScoredResource> roots) {
    List<Step> wanted = new ArrayList<>();
    Set<ScoredResource> connections = new HashSet<>();
    input.nodes().stream()
        .filter(node -> !node.isReserved)
        .forEach(node -> connections.add(node.connection));
    for (ScoredResource root : roots) {
      root.primitives().stream()
          .filter(connections::contains)
          .forEach(connection -> wanted.add(placementOf(connection)));
    }
    for (ScoredResource root : roots) {
      root.primitives().forEach(primitive -> wanted.add(placementOf(primitive)));
      root.primitives().forEach(primitive -> addPromotion(primitive, wanted));
    }
    return sort(sort(wanted, false), true);
  }

  private static Step placementOf(ScoredResource primitive) {
    return new Step(Objects.requireNonNullElse(primitive.collective, primitive), false);
  }

  private static void addPromotion(ScoredResource primitive, List<Step> steps) {
    ScoredResource clone = primitive.promotableClone();
    if (clone != null) {
      steps.add(new Step(clone, true));
    }
  }

  /** Moves the prerequisites of each step before it. The stack is explicit: chains can be long. */
  private Collection<Step> sort(Collection<Step> steps, boolean onlyMandatory) {
    Set<Step> sorted = new LinkedHashSet<>();
    Set<Step> entered = new HashSet<>();
    Deque<Step> path = new ArrayDeque<>();
    Deque<Iterator<Step>> remaining = new ArrayDeque<>(List.of(steps.iterator()));
    while (!path.isEmpty() || remaining.element().hasNext()) {
      if (!remaining.element().hasNext()) {
        remaining.pop();
        sorted.add(path.pop());
        continue;
      }
      Step next = remaining.element().next();
      if (entered.add(next)) {
        path.push(next);
        remaining.push(prerequisites(next, onlyMandatory).iterator());
      }
    }
    return sorted;
  }

  /** Whether a primary of a clone must in turn follow its role. The role is then chosen first. */
  private static boolean followsRoleOf(ColocationLink link, ScoredResource clone) {
    return clone.dependents.stream()
        .filter(back -> back.primaryRole() != null && back.isMandatory())
        .flatMap(back -> back.dependent().primitives().stream())
        .anyMatch(dependent ->
            link.primaries().stream()
                .anyMatch(each ->
                    each == dependent || (each.parent != null && each.parent == dependent.parent)));
  }

  /**
   * Returns the clones that a dependent needs promoted beside a given one, and whose constraints
   * prefer a node more strongly. They choose the node for both.
   */
  private static List<ScoredResource> findStrongerPartners(ScoredResource clone) {
    int own = strongestPreference(clone);
    return clone.dependents.stream()
        .filter(PlacementOrder::needsPromotion)
        .flatMap(link -> link.dependent().primaries.stream())
        .filter(PlacementOrder::needsPromotion)
        .flatMap(link -> link.primaries().stream().limit(1))
        .flatMap(instance -> Stream.ofNullable(instance.promotableClone()))
        .filter(partner -> strongestPreference(partner) > own)
        .toList();
  }

  private static boolean needsPromotion(ColocationLink link) {
    return link.primaryRole() == Role.PROMOTED && link.colocation().score().isInfinity();
  }

  private static int strongestPreference(ScoredResource clone) {
    return clone.promotionPreferences == null ? 0 : clone.promotionPreferences.highest();
  }

  private List<Step> prerequisites(Step step, boolean onlyMandatory) {
    ScoredResource resource = step.resource();
    List<Step> steps = new ArrayList<>();
    List<ColocationLink> links = new ArrayList<>(resource.primaries);
    if (step.isPromotion()) {
      resource.primitives().forEach(primitive -> steps.add(placementOf(primitive)));
      links.addAll(resource.parent == null ? List.of() : resource.parent.primaries);
      links.removeIf(link -> followsRoleOf(link, resource));
      if (!onlyMandatory) {
        findStrongerPartners(resource).forEach(partner -> steps.add(new Step(partner, true)));
      }
    } else if (resource.hasInstances()) {
      resource.primitives(ScoredResource::leading).forEach(each -> links.addAll(each.primaries));
    } else if (resource.parent != null && resource.parent.leadingMembers.contains(resource)) {
      // The first member chooses for its group, so it needs the primaries of all members.
      resource.parent.members.stream()
          .filter(member -> !onlyMandatory && member != resource)
          .flatMap(member -> member.primaries.stream())
          .filter(
              link -> link.primaries().stream().noneMatch(each -> each.parent == resource.parent))
          .forEach(links::add);
    }
    if (resource.reservedNode != null && resource.reservedNode.connection != null) {
      steps.add(placementOf(resource.reservedNode.connection));
    }
    for (ColocationLink link : links) {
      if (link.affectsPlacement() != step.isPromotion() && (link.isMandatory() || !onlyMandatory)) {
        for (ScoredResource primary : link.primaries()) {
          // If the colocation names a group, all its members go first.
          ScoredResource group = primary.parent;
          boolean isWhole =
              group != null
                  && group.resource.isGroup()
                  && !primary.id().equals(link.colocation().primary());
          (group != null && isWhole ? group : primary)
              .primitives()
              .forEach(each -> steps.add(placementOf(each)));
          if (link.primaryRole() != null) {
            addPromotion(primary, steps);
          }
        }
      }
    }
    return steps;
  }
}
