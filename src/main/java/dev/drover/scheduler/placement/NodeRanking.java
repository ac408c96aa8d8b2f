package dev.drover.scheduler.placement;

import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.CapacityScope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the nodes for a resource, together with its companions: the dependents that must run with
 * it.
 *
 * <p>The resource's own scores decide where it may run. Preferences then narrow or reorder these
 * nodes, the most important first: the scores of the companions, room for all of them, avoided
 * nodes, optional colocations, and the scores of other dependents. A preference that would leave no
 * node is left out, so it never stops the resource. {@code docs/concepts.md} follows a group
 * through these steps.
 */
final class NodeRanking {
  /** Through how many optional colocations in a row the scores of a dependent count. */
  private static final int LOOK_AHEAD = 2;

  final ScoredResource resource;

  /** The sum of the resource's own scores and all preferences that count. */
  final NodeScores total;

  private final PlacementInput input;
  private final NodeScores own;
  private final Influence influence;

  /** The resource itself, followed by its companions. Each comes after its primary. */
  private final List<Companion> companions = new ArrayList<>();

  private final Set<ScoredResource> visited = new HashSet<>();

  private NodeRanking(PlacementInput input, ScoredResource resource, NodeScores own) {
    this.input = input;
    this.resource = resource;
    this.own = own;
    this.total = own.copy();
    this.influence = new Influence(input, resource, own);
    visited.add(resource);
  }

  /** Ranks the nodes for a primitive, given all that has been placed so far. */
  static NodeRanking of(PlacementInput input, ScoredResource primitive) {
    return of(input, primitive, own -> {});
  }

  /** Ranks the nodes after an adjustment of the primitive's own scores. */
  static NodeRanking of(
      PlacementInput input, ScoredResource primitive, Consumer<NodeScores> adjustment) {
    NodeScores own = primitive.scoresBesidePrimaries(input.nodes());
    own.banFullNodes(input.nodes(), primitive.requiredCapacity);
    adjustment.accept(own);
    return withPreferences(input, primitive, own, true);
  }

  /** Ranks the nodes as if all had room, so that a large resource does not seem less wanted. */
  static NodeRanking regardlessOfRoom(PlacementInput input, ScoredResource primitive) {
    return withPreferences(input, primitive, primitive.scoresBesidePrimaries(input.nodes()), false);
  }

  /** Adds to the scores of a clone those that some of its dependents have. */
  static NodeRanking withDependents(
      PlacementInput input, ScoredResource clone, NodeScores scores, List<ColocationLink> links) {
    NodeRanking ranking = new NodeRanking(input, clone, scores);
    ranking.addCompanions(links);
    ranking.addOtherDependents(links, LOOK_AHEAD);
    return ranking;
  }

  private static NodeRanking withPreferences(
      PlacementInput input, ScoredResource primitive, NodeScores own, boolean needsRoom) {
    NodeRanking ranking = new NodeRanking(input, primitive, own);
    if (!ranking.hasNoChoice()) {
      ranking.addCompanions(primitive.allDependents());
      if (needsRoom) {
        ranking.preferRoomForCompanions();
      }
      ranking.avoidNodes();
      ranking.addOptionalPrimaries();
      ranking.addOtherDependents(primitive.allDependents(), LOOK_AHEAD);
    }
    return ranking;
  }

  /** Returns why the resource or a companion avoids a node; null if none does. */
  @Nullable AvoidsNode findAvoidance(TargetNode node) {
    return companions.stream()
        .filter(Companion::sharesNode)
        .flatMap(companion -> companion.resource().primitives().stream())
        .map(primitive -> primitive.avoidedNodes.get(node))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Returns whether the scores allow a node, whatever state the node is in. */
  boolean hasAcceptableScore(TargetNode node) {
    return input.allows(resource, own.on(node)) || input.allows(resource, total.on(node));
  }

  boolean canRunOn(TargetNode node) {
    return resource.stopCause == null
        && hasAcceptableScore(node)
        && node.canRunResources()
        && node.findShortage(resource.requiredCapacity).isEmpty();
  }

  /** Returns a number that is higher for better nodes. Of unwanted nodes, own scores decide. */
  int rank(TargetNode node) {
    return total.on(node) > NodeScores.BAN ? total.on(node) : own.on(node) + 2 * NodeScores.BAN;
  }

  /** Returns whether a primary has left at most one node. Long chains then take linear time. */
  private boolean hasNoChoice() {
    for (ColocationLink link : resource.primaries) {
      if (link.colocation().score().isInfinity() && link.isDecided()) {
        List<TargetNode> left = own.findUnbanned(input.nodes());
        return left.isEmpty() || (left.size() == 1 && input.allows(resource, own.on(left.get(0))));
      }
    }
    return false;
  }

  /** Adds a preference to the total unless no node would be left, and returns whether it did. */
  private boolean addIfNodeRemains(NodeScores preference) {
    for (TargetNode node : input.nodes()) {
      int sum = NodeScores.sum(total.on(node), preference.on(node));
      if (input.allows(resource, sum) && node.isAvailable()) {
        total.addAll(preference);
        return true;
      }
    }
    return false;
  }

  /** Adds the companions. One that could run on no node is left out, with its own dependents. */
  private void addCompanions(List<ColocationLink> links) {
    companions.add(Companion.itself(resource));
    for (int i = 0; i < companions.size(); i++) {
      Companion primary = companions.get(i);
      for (ColocationLink link : primary.dependents(links)) {
        if (link.colocation().score().isInfinity()
            && influence.counts(link, primary.resource())
            && visited.add(link.dependent())) {
          addCompanion(primary.followedBy(link), link);
        }
      }
    }
  }

  /** A companion follows whatever its finite scores are, so they may count while its bans do. */
  private void addCompanion(Companion companion, ColocationLink link) {
    NodeScores scores = influence.scoresOfDependent(link);
    int limit = influence.limitFor(link, scores);
    if (limit == NodeScores.BAN) {
      return;
    }
    if (addIfNodeRemains(
            companion.passOn(
                scores, score -> link.scoreForPrimary(Math.min(score, limit)), this, input))
        || addIfNodeRemains(companion.passOn(scores, link::banForPrimary, this, input))) {
      companions.add(companion);
    }
  }

  /** Returns those of the first companions that still need room on the resource's node. */
  private Stream<ScoredResource> needingRoom(int count) {
    return companions.stream()
        .limit(count)
        .filter(Companion::sharesNode)
        .map(Companion::resource)
        .filter(each -> !each.isDecided && !each.isPrescribedToStop());
  }

  /**
   * Prefers nodes with room for all companions, or else for as many of the first ones as can be. A
   * running resource moves only if all fit.
   */
  private void preferRoomForCompanions() {
    if (input.strategy().capacityScope() != CapacityScope.COLOCATED_RESOURCES) {
      return;
    }
    List<TargetNode> nodes = new ArrayList<>(input.nodes());
    for (int count = companions.size(); count > 1; count--) {
      Map<String, Integer> required = CapacityAmounts.sum(needingRoom(count));
      NodeScores preference = total.blank();
      preference.banFullNodes(nodes, required);
      if (required.isEmpty() || addIfNodeRemains(preference)) {
        return;
      }
      nodes.remove(resource.currentNode);
    }
  }

  private void avoidNodes() {
    NodeScores preference = total.blank();
    for (Companion companion : companions) {
      companion
          .resource()
          .avoidedNodes
          .forEach((node, cause) -> {
            if (companion.sharesNode() && preference.on(node) == 0 && !waitsOn(node)) {
              preference.add(node, NodeScores.BAN, cause);
            }
          });
    }
    addIfNodeRemains(preference);
  }

  /** Returns whether the resource stays on an avoided node, because another one leaves first. */
  private boolean waitsOn(TargetNode node) {
    return node.isEmptiedOneByOne && node.isBeingLeft && node == resource.currentNode;
  }

  /** Adds the optional colocations in which the resource, or a member of its group, depends. */
  private void addOptionalPrimaries() {
    for (Companion companion : companions) {
      ScoredResource member = companion.resource();
      for (ColocationLink link : member.allPrimaries()) {
        if (!link.isMandatory()
            && link.affectsPlacement()
            && link.isDecided()
            && resource.sharesGroupWith(member)) {
          NodeScores scores = member.preferences.blank();
          link.addTo(scores, input.nodes());
          addIfNodeRemains(companion.passOn(scores, score -> score, this, input));
        }
      }
    }
  }

  /** Adds the scores of dependents that only prefer the resource's node, or want to be apart. */
  private void addOtherDependents(List<ColocationLink> links, int depth) {
    for (Companion primary : companions) {
      for (ColocationLink link : primary.dependents(links)) {
        if (!link.colocation().score().isInfinity() && influence.counts(link, primary.resource())) {
          NodeRanking dependent = rankForDependent(link);
          if (link.colocation().score().isPositive()) {
            addAttraction(primary.followedBy(link), link, dependent, depth);
          } else {
            addRepulsion(primary.followedBy(link), link, dependent);
          }
        }
      }
    }
  }

  private NodeRanking rankForDependent(ColocationLink link) {
    ScoredResource dependent = link.dependent();
    NodeRanking ranking = new NodeRanking(input, dependent, influence.scoresOfDependent(link));
    ranking.visited.add(resource);
    ranking.addCompanions(dependent.dependents);
    return ranking;
  }

  /** A dependent draws the resource only to nodes with room for both, and never by its bans. */
  private void addAttraction(Companion path, ColocationLink link, NodeRanking other, int depth) {
    if (influence.bansPresentNode(other.total)) {
      return;
    }
    if (depth > 1) {
      other.addOtherDependents(link.dependent().dependents, depth - 1);
    }
    Map<String, Integer> both =
        CapacityAmounts.sum(
            Stream.concat(
                    needingRoom(companions.size()), other.needingRoom(other.companions.size()))
                .distinct());
    NodeScores scores = other.total.blank();
    for (TargetNode node : input.nodes()) {
      if (other.total.on(node) < 0 || node.findShortage(both).isEmpty()) {
        scores.add(node, other.total.on(node), link.colocation(), other.total.termsOn(node));
      }
    }
    int limit = influence.limitFor(link, scores);
    addIfNodeRemains(
        path.passOn(scores, score -> link.scoreForPrimary(Math.min(score, limit)), this, input));
  }

  /** The resource avoids the nodes that the dependent prefers, and may leave it its only node. */
  private void addRepulsion(Companion path, ColocationLink link, NodeRanking other) {
    List<TargetNode> possible = other.total.findUnbanned(input.nodes());
    possible.removeIf(node -> !node.isAvailable());
    boolean hasOneNode = possible.size() == 1;
    if (hasOneNode && !link.isMandatory() && influence.isPresentNode(possible.get(0))) {
      return;
    }
    boolean makesWay =
        hasOneNode && link.colocation().primaryMakesWay() && !link.dependent().isLeftOut();
    addIfNodeRemains(
        path.passOn(other.total, score -> link.antiColocationScore(score, makesWay), this, input));
  }
}
