package dev.drover.scheduler.placement;

import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.InstanceCriterion;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Places the instances of a clone, or the containers of a bundle.
 *
 * <p>It first finds the best places, as many as there are instances. An instance that is active in
 * one of them keeps it. The other instances then choose among the nodes that have room left.
 */
final class InstanceDistribution {
  private final PlacementInput input;
  private final NodeChooser chooser;
  private final CloneOptions options;
  private final int[] instanceCounts;

  /** One instance that a node could run. */
  private record Place(TargetNode node, Unit unit, boolean isPresent) {
    int rank() {
      return unit.rank(node);
    }
  }

  InstanceDistribution(PlacementInput input, NodeChooser chooser, CloneOptions options) {
    this.input = input;
    this.chooser = chooser;
    this.options = options;
    this.instanceCounts = new int[input.nodes().size()];
  }

  void place(List<ScoredResource> instances) {
    List<Unit> open = new ArrayList<>();
    for (ScoredResource instance : instances) {
      Unit unit = Unit.of(input, instance);
      if (instance.isHeld()) {
        assign(unit, instance.currentNode);
      } else {
        open.add(unit);
      }
    }
    open.sort(Comparator.comparing(unit -> unit.root, order(options)));
    for (Place place : findBestPlaces(open)) {
      if (place.isPresent() && place.unit().canRunOn(place.node())) {
        banFullNodes(place.unit().total);
        assign(place.unit(), place.node());
      }
    }
    open.removeIf(unit -> unit.root.isDecided);
    Map<Unit, Integer> bestRanks = new HashMap<>();
    for (Unit unit : open) {
      TargetNode best = chooser.choose(unit, this::hasRoom);
      bestRanks.put(unit, best == null ? Integer.MIN_VALUE : unit.rank(best));
    }
    open.sort(
        Comparator.comparing(unit -> bestRanks.getOrDefault(unit, 0), Comparator.reverseOrder()));
    for (Unit unit : open) {
      Unit amongRest = Unit.of(input, unit.root, this::banFullNodes);
      assign(amongRest, chooser.choose(amongRest, this::hasRoom));
    }
  }

  /** Returns the order in which instances get a place or a role that not all can have. */
  static Comparator<ScoredResource> order(CloneOptions options) {
    Comparator<ScoredResource> order = (one, other) -> 0;
    for (InstanceCriterion criterion : options.placementCriteria()) {
      order = order.thenComparingInt(instance -> -merit(criterion, instance));
    }
    return order;
  }

  private static int merit(InstanceCriterion criterion, ScoredResource instance) {
    TargetNode node = presentNode(instance);
    return switch (criterion) {
      case HIGHER_PRIORITY -> instance.priority;
      case ACTIVE -> node == null ? 0 : 1;
      case ON_USABLE_NODE -> node == null || node.isGone ? 0 : node.canRunResources() ? 2 : 1;
      case NOT_FAILED -> instance.state.failed() || instance.state.activeNodes().size() > 1 ? 0 : 1;
      case ACTIVE_ON_FEWER_NODES -> -Math.max(1, instance.state.activeNodes().size());
      case ON_ALLOWED_NODE, NOT_BANNED_FROM_CURRENT_NODE ->
          node != null && instance.preferences.on(node) < 0 ? 0 : 1;
      case COLOCATION_SCORE -> 0;
    };
  }

  /** Returns where an instance is active. For a cloned group, any member counts. */
  private static @Nullable TargetNode presentNode(ScoredResource instance) {
    ScoredResource group = instance.parent;
    if (instance.currentNode != null || group == null || !group.resource.isGroup()) {
      return instance.currentNode;
    }
    return group.members.stream()
        .map(member -> member.currentNode)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private boolean hasRoom(TargetNode node) {
    return instanceCounts[node.index] < options.nodeMax();
  }

  private List<Place> findBestPlaces(List<Unit> units) {
    Map<TargetNode, Deque<Place>> present = new HashMap<>();
    Map<TargetNode, Place> vacant = new HashMap<>();
    int wanted = 0;
    for (Unit unit : units) {
      TargetNode home = presentNode(unit.root);
      List<TargetNode> possible = input.nodes().stream().filter(unit::canRunOn).toList();
      wanted += possible.isEmpty() ? 0 : 1;
      for (TargetNode node : possible) {
        Place place = new Place(node, unit, node == home);
        if (place.isPresent()) {
          present.computeIfAbsent(node, first -> new ArrayDeque<>()).add(place);
        } else {
          vacant.merge(node, place, (one, other) -> other.rank() > one.rank() ? other : one);
        }
      }
    }
    int[] counts = instanceCounts.clone();
    List<Place> chosen = new ArrayList<>();
    while (chosen.size() < wanted) {
      Place best = null;
      for (TargetNode node : input.nodes()) {
        if (counts[node.index] < options.nodeMax()) {
          Deque<Place> active = present.get(node);
          best = better(best, active == null ? null : active.peek(), counts, units);
          // An anonymous instance never displaces another one.
          if (active == null || active.isEmpty() || options.globallyUnique()) {
            best = better(best, vacant.get(node), counts, units);
          }
        }
      }
      if (best == null) {
        break;
      }
      chosen.add(best);
      counts[best.node().index]++;
      if (best.isPresent()) {
        Objects.requireNonNull(present.get(best.node())).remove();
      }
    }
    return chosen;
  }

  /** Prefers the higher score, then an even spread, then an instance that need not move. */
  private static @Nullable Place better(
      @Nullable Place one, @Nullable Place other, int[] counts, List<Unit> order) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Comparator<Place> preference =
        Comparator.comparingInt(Place::rank)
            .thenComparingInt(place -> -counts[place.node().index])
            .thenComparing(Place::isPresent)
            .thenComparingInt(place -> place.isPresent() ? -order.indexOf(place.unit()) : 0);
    return preference.compare(other, one) > 0 ? other : one;
  }

  private void banFullNodes(NodeScores scores) {
    InstanceLimit limit = new InstanceLimit(options.resource());
    for (TargetNode node : input.nodes()) {
      if (!hasRoom(node) && input.accepts(scores.on(node))) {
        scores.add(node, NodeScores.BAN, limit);
      }
    }
  }

  private void assign(Unit unit, @Nullable TargetNode chosen) {
    chooser.assign(unit, chosen);
    if (chosen != null) {
      instanceCounts[chosen.index]++;
    }
  }
}
