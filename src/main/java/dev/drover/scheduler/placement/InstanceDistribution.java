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
import java.util.Optional;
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

  /**
   * One instance that a node could run.
   *
   * @param position that of the instance in the {@link #order}
   */
  private record Slot(TargetNode node, NodeRanking ranking, int position, boolean isPresent) {
    int rank() {
      return ranking.rank(node);
    }
  }

  InstanceDistribution(PlacementInput input, NodeChooser chooser, CloneOptions options) {
    this.input = input;
    this.chooser = chooser;
    this.options = options;
    this.instanceCounts = new int[input.nodes().size()];
  }

  void place(List<ScoredResource> instances) {
    List<NodeRanking> open = new ArrayList<>();
    for (ScoredResource instance : instances) {
      NodeRanking ranking = NodeRanking.of(input, instance);
      if (instance.isHeld()) {
        assign(ranking, instance.currentNode);
      } else if (instance.prescription != null) {
        banFullNodes(ranking.total);
        assign(ranking, chooser.choose(ranking, node -> true));
      } else {
        open.add(ranking);
      }
    }
    open.sort(Comparator.comparing(ranking -> ranking.resource, order(options)));
    for (Slot place : findBestPlaces(open)) {
      if (place.isPresent() && place.ranking().canRunOn(place.node())) {
        banFullNodes(place.ranking().total);
        assign(place.ranking(), place.node());
      }
    }
    open.removeIf(ranking -> ranking.resource.isDecided);
    Map<NodeRanking, Integer> bestRanks = new HashMap<>();
    for (NodeRanking ranking : open) {
      TargetNode best = chooser.choose(ranking, this::hasRoom);
      bestRanks.put(ranking, best == null ? Integer.MIN_VALUE : ranking.rank(best));
    }
    open.sort(
        Comparator.comparing(
            ranking -> bestRanks.getOrDefault(ranking, 0), Comparator.reverseOrder()));
    for (NodeRanking ranking : open) {
      while (!ranking.resource.isDecided) {
        NodeRanking amongRest = NodeRanking.of(input, ranking.resource, this::banFullNodes);
        TargetNode chosen = chooseLeastOccupied(amongRest);
        assign(findResident(open, amongRest, chosen).orElse(amongRest), chosen);
      }
    }
  }

  /**
   * Returns another anonymous instance that is active on a node, and can stay there. If a newcomer
   * took its place, each decision would restart the instance under another number.
   */
  private Optional<NodeRanking> findResident(
      List<NodeRanking> open, NodeRanking newcomer, @Nullable TargetNode node) {
    if (node == null || options.globallyUnique() || presentNode(newcomer.resource) == node) {
      return Optional.empty();
    }
    return open.stream()
        .map(ranking -> ranking.resource)
        .filter(instance -> !instance.isDecided && presentNode(instance) == node)
        .map(instance -> NodeRanking.of(input, instance, this::banFullNodes))
        .filter(ranking -> ranking.canRunOn(node))
        .findFirst();
  }

  /** Of the nodes with the best score, those with the fewest instances come first. */
  private @Nullable TargetNode chooseLeastOccupied(NodeRanking ranking) {
    TargetNode best = chooser.choose(ranking, this::hasRoom);
    while (best != null) {
      int rank = ranking.rank(best);
      int count = instanceCounts[best.index];
      TargetNode emptier =
          chooser.choose(
              ranking, node -> ranking.rank(node) == rank && instanceCounts[node.index] < count);
      if (emptier == null) {
        break;
      }
      best = emptier;
    }
    return best;
  }

  /** Counts instances that already have their nodes. */
  void count(List<ScoredResource> instances) {
    for (ScoredResource instance : instances) {
      if (instance.node != null) {
        instanceCounts[instance.node.index]++;
      }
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
      case ON_USABLE_NODE -> usability(node);
      case NOT_FAILED -> instance.state.failed() || instance.state.activeNodes().size() > 1 ? 0 : 1;
      case ACTIVE_ON_FEWER_NODES -> -Math.max(1, instance.state.activeNodes().size());
      case ON_ALLOWED_NODE, NOT_BANNED_FROM_CURRENT_NODE ->
          node != null && instance.preferences.on(node) < 0 ? 0 : 1;
      case COLOCATION_SCORE -> 0;
    };
  }

  private static int usability(@Nullable TargetNode node) {
    if (node == null || node.isGone) {
      return 0;
    }
    return node.canRunResources() ? 2 : 1;
  }

  /** Returns where an instance is active. For a cloned group, any member counts. */
  static @Nullable TargetNode presentNode(ScoredResource instance) {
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

  private List<Slot> findBestPlaces(List<NodeRanking> rankings) {
    Map<TargetNode, Deque<Slot>> present = new HashMap<>();
    Map<TargetNode, Slot> vacant = new HashMap<>();
    int wanted = 0;
    for (int position = 0; position < rankings.size(); position++) {
      NodeRanking ranking = rankings.get(position);
      TargetNode home = presentNode(ranking.resource);
      List<TargetNode> possible = input.nodes().stream().filter(ranking::canRunOn).toList();
      wanted += possible.isEmpty() ? 0 : 1;
      for (TargetNode node : possible) {
        Slot place = new Slot(node, ranking, position, node == home);
        if (place.isPresent()) {
          present.computeIfAbsent(node, first -> new ArrayDeque<>()).add(place);
        } else {
          vacant.merge(node, place, (one, other) -> other.rank() > one.rank() ? other : one);
        }
      }
    }
    int[] counts = instanceCounts.clone();
    List<Slot> chosen = new ArrayList<>();
    while (chosen.size() < wanted) {
      Slot best = null;
      for (TargetNode node : input.nodes()) {
        if (counts[node.index] < options.nodeMax()) {
          Deque<Slot> active = present.get(node);
          best = better(best, active == null ? null : active.peek(), counts);
          // An anonymous instance never displaces another one.
          if (active == null || active.isEmpty() || options.globallyUnique()) {
            best = better(best, vacant.get(node), counts);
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
  private static @Nullable Slot better(@Nullable Slot one, @Nullable Slot other, int[] counts) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Comparator<Slot> preference =
        Comparator.comparingInt(Slot::rank)
            .thenComparingInt(place -> -counts[place.node().index])
            .thenComparing(Slot::isPresent)
            .thenComparingInt(place -> place.isPresent() ? -place.position() : 0);
    return preference.compare(other, one) > 0 ? other : one;
  }

  void banFullNodes(NodeScores scores) {
    InstanceLimit limit = new InstanceLimit(options.resource());
    for (TargetNode node : input.nodes()) {
      if (!hasRoom(node) && input.accepts(scores.on(node))) {
        scores.add(node, NodeScores.BAN, limit);
      }
    }
  }

  private void assign(NodeRanking ranking, @Nullable TargetNode chosen) {
    chooser.assign(ranking, chosen);
    if (chosen != null) {
      instanceCounts[chosen.index]++;
    }
  }
}
