package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.CapacityScope;
import dev.drover.model.fact.Colocation;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the nodes for a resource together with everything that must follow it.
 *
 * <p>The resource's own scores decide where it may run. Wishes then narrow or reorder these nodes,
 * the most important first: dependents that must follow, room for all of them, avoided nodes,
 * optional colocations, and the pull of other dependents. A wish that would leave no node is
 * dropped, so it never stops the resource.
 */
final class Unit {
  /** Through how many optional colocations in a row the scores of a dependent count. */
  private static final int LOOK_AHEAD = 2;

  /** What a node gains if it makes way for a dependent. INFINITY would hide all other scores. */
  private static final int MAX_REWARD = Score.LIMIT / 10;

  final ScoredResource root;

  /** The sum of the root's own scores and all wishes that were granted. */
  final NodeScores total;

  private final PlacementInput input;
  private final NodeScores own;
  private final List<Follower> followers = new ArrayList<>();
  private final Set<ScoredResource> seen = new HashSet<>();

  /**
   * A resource that must follow the root.
   *
   * @param first the colocation with the root through which it follows; null for the root
   * @param widest a colocation on the way that only requires the same node attribute
   */
  private record Follower(
      ScoredResource resource, @Nullable ColocationLink first, @Nullable ColocationLink widest) {
    Follower next(ColocationLink link) {
      boolean isByNode = link.colocation().nodeAttribute().equals(Colocation.NODE);
      return new Follower(
          link.dependent(),
          first == null ? link : first,
          widest != null || isByNode ? widest : link);
    }
  }

  private Unit(PlacementInput input, ScoredResource root, NodeScores own) {
    this.input = input;
    this.root = root;
    this.own = own;
    this.total = own.copy();
    seen.add(root);
  }

  /** Ranks the nodes for a primitive, given all that has been placed so far. */
  static Unit of(PlacementInput input, ScoredResource primitive) {
    return of(input, primitive, own -> {});
  }

  /** Ranks the nodes after an adjustment of the primitive's own scores. */
  static Unit of(PlacementInput input, ScoredResource primitive, Consumer<NodeScores> adjustment) {
    NodeScores own = ownScores(input, primitive);
    banFullNodes(input.nodes(), own, primitive.requiredCapacity);
    adjustment.accept(own);
    return withWishes(input, primitive, own, true);
  }

  /** Ranks the nodes as if all had room, so that a large resource does not seem less wanted. */
  static Unit regardlessOfRoom(PlacementInput input, ScoredResource primitive) {
    return withWishes(input, primitive, ownScores(input, primitive), false);
  }

  private static Unit withWishes(
      PlacementInput input, ScoredResource primitive, NodeScores own, boolean needsRoom) {
    Unit unit = new Unit(input, primitive, own);
    if (!unit.onlyFollows()) {
      unit.addFollowers(dependentsOf(primitive));
      if (needsRoom) {
        unit.requireRoom();
      }
      unit.avoidNodes();
      unit.addOptionalColocations();
      unit.addPulls(dependentsOf(primitive), LOOK_AHEAD);
    }
    return unit;
  }

  /** Adds to the scores of a clone those that some of its dependents have. */
  static Unit withDependents(
      PlacementInput input, ScoredResource clone, NodeScores scores, List<ColocationLink> links) {
    Unit unit = new Unit(input, clone, scores);
    unit.addFollowers(links);
    unit.addPulls(links, LOOK_AHEAD);
    return unit;
  }

  /** Returns why a primitive of the root or of a follower avoids a node; null if none does. */
  @Nullable AvoidsNode findAvoidance(TargetNode node) {
    return followers.stream()
        .filter(follower -> follower.widest() == null)
        .flatMap(follower -> follower.resource().primitives().stream())
        .map(primitive -> primitive.avoidedNodes.get(node))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Returns whether the root's scores allow a node, whatever state the node is in. */
  boolean hasAcceptableScore(TargetNode node) {
    return input.accepts(own.on(node)) || input.accepts(total.on(node));
  }

  boolean canRunOn(TargetNode node) {
    return root.stopCause == null
        && hasAcceptableScore(node)
        && node.canRunResources()
        && node.findShortage(root.requiredCapacity).isEmpty();
  }

  /** Returns a number that is higher for better nodes. Of unwanted nodes, own scores decide. */
  int rank(TargetNode node) {
    return total.on(node) > NodeScores.BAN ? total.on(node) : own.on(node) + 2 * NodeScores.BAN;
  }

  /** Returns whether a primary has left no choice. Long chains then take linear time. */
  private boolean onlyFollows() {
    for (ColocationLink link : root.primaries) {
      if (link.colocation().score().isInfinity() && link.isDecided()) {
        List<TargetNode> left = nodesNotBanned(own);
        return left.isEmpty() || (left.size() == 1 && input.accepts(own.on(left.get(0))));
      }
    }
    return false;
  }

  private List<TargetNode> nodesNotBanned(NodeScores scores) {
    List<TargetNode> nodes = new ArrayList<>(input.nodes());
    nodes.removeIf(node -> scores.on(node) == NodeScores.BAN);
    return nodes;
  }

  /** Returns the preferences of a resource, without the nodes that placed primaries forbid. */
  private static NodeScores ownScores(PlacementInput input, ScoredResource resource) {
    NodeScores scores = resource.preferences.copy();
    for (ColocationLink link : primariesOf(resource)) {
      if (link.isMandatory() && link.affectsPlacement() && link.isDecided() && !resource.isHeld()) {
        link.addTo(scores, input.nodes());
      }
    }
    return scores;
  }

  private static List<ColocationLink> primariesOf(ScoredResource resource) {
    return resource.collective == null
        ? resource.primaries
        : Stream.concat(resource.primaries.stream(), resource.collective.primaries.stream())
            .toList();
  }

  private static List<ColocationLink> dependentsOf(ScoredResource resource) {
    return resource.collective == null
        ? resource.dependents
        : Stream.concat(resource.dependents.stream(), resource.collective.dependents.stream())
            .toList();
  }

  private static void banFullNodes(
      List<TargetNode> nodes, NodeScores scores, Map<String, Integer> required) {
    for (TargetNode node : nodes) {
      Map<String, Integer> missing = node.findShortage(required);
      if (!missing.isEmpty()) {
        scores.add(node, NodeScores.BAN, new CapacityShortage(missing));
      }
    }
  }

  private static boolean isAvailable(TargetNode node) {
    return node.canRunResources() || node.isUsableWhenConnected;
  }

  /** Adds scores to the total unless no node would be left, and returns whether it did. */
  private boolean grant(NodeScores wish) {
    for (TargetNode node : input.nodes()) {
      if (input.accepts(NodeScores.sum(total.on(node), wish.on(node))) && isAvailable(node)) {
        total.addAll(wish);
        return true;
      }
    }
    return false;
  }

  /**
   * Adds the dependents that must follow. One that has no node is shed, with its own dependents.
   */
  private void addFollowers(List<ColocationLink> links) {
    followers.add(new Follower(root, null, null));
    for (int i = 0; i < followers.size(); i++) {
      Follower primary = followers.get(i);
      for (ColocationLink link : i == 0 ? links : primary.resource().dependents) {
        if (link.colocation().score().isInfinity()
            && hasInfluence(link, primary.resource())
            && seen.add(link.dependent())) {
          Follower follower = primary.next(link);
          if (grant(inherit(follower, outlook(link), score -> pull(link, score)))) {
            followers.add(follower);
          }
        }
      }
    }
  }

  /** A dependent without influence counts only if that moves neither its primary nor the root. */
  private boolean hasInfluence(ColocationLink link, ScoredResource primary) {
    return link.colocation().influence() || (isFreeToMove(primary) && isFreeToMove(root));
  }

  private static boolean isFreeToMove(ScoredResource resource) {
    return !Objects.requireNonNullElse(resource.collective, resource).isActive()
        || (resource.currentNode != null && !resource.currentNode.canRunResources());
  }

  /** Returns whether the root already has the role in which a colocation needs it. */
  private boolean rootHasRole(ColocationLink link) {
    return root.isActive()
        && (link.primaryRole() != Role.PROMOTED
            || !root.hasInstances()
            || root.primitives().stream().anyMatch(each -> each.state.role() == Role.PROMOTED));
  }

  /** Returns the scores of a dependent. One that cannot move any more has only its own node. */
  private NodeScores outlook(ColocationLink link) {
    ScoredResource dependent = link.dependent();
    // A running primary does not move to join a third resource for a dependent that is stopped.
    NodeScores scores =
        isInRootGroup(dependent) || dependent.isActive() || !rootHasRole(link)
            ? ownScores(input, dependent)
            : dependent.preferences.copy();
    boolean isFixed =
        dependent.isDecided || (dependent.isHeld() && link.colocation().score().isInfinity());
    if (isFixed && dependent.resource.isPrimitive()) {
      TargetNode fixed = dependent.isHeld() ? dependent.currentNode : dependent.node;
      Object cause = Objects.requireNonNullElse(dependent.hold, link.colocation());
      for (TargetNode node : input.nodes()) {
        if (node != fixed) {
          scores.add(node, NodeScores.BAN, cause);
        }
      }
    }
    return scores;
  }

  private boolean isInRootGroup(ScoredResource resource) {
    return resource == root
        || (resource.parent == root.parent
            && root.parent != null
            && root.parent.resource.isGroup());
  }

  /** Scales a dependent's score by the pull of its colocation. A score never shrinks to 0. */
  private static int pull(ColocationLink link, int score) {
    long product = (long) score * Math.abs(link.colocation().pull().value());
    long scaled = Math.max(Math.abs(Long.signum(product)), Math.abs(product) / Score.LIMIT);
    return (int) scaled * Integer.signum(score);
  }

  /** Turns the scores of a follower into terms of the root. In a location, its best node counts. */
  private NodeScores inherit(Follower follower, NodeScores scores, IntUnaryOperator weight) {
    ColocationLink first = follower.first();
    if (first == null) {
      return scores;
    }
    ColocationLink widest = follower.widest();
    Map<Object, TargetNode> bestNodes = new HashMap<>();
    if (widest != null) {
      for (TargetNode node : input.nodes()) {
        bestNodes.merge(
            widest.locationOf(node, follower.resource()),
            node,
            (one, other) -> scores.on(other) > scores.on(one) ? other : one);
      }
    }
    NodeScores terms = total.blank();
    for (TargetNode node : input.nodes()) {
      TargetNode source =
          widest == null ? node : bestNodes.getOrDefault(widest.locationOf(node, root), node);
      terms.add(
          node, weight.applyAsInt(scores.on(source)), first.colocation(), scores.termsOn(source));
    }
    return terms;
  }

  /** Adds up what some resources require of each capacity. */
  static Map<String, Integer> requiredCapacity(Stream<ScoredResource> resources) {
    Map<String, Integer> required = new HashMap<>();
    resources.forEach(
        each ->
            each.requiredCapacity.forEach(
                (name, amount) -> required.merge(name, amount, Unit::addAmounts)));
    return required;
  }

  /** Returns those of the first followers that still need room on the root's node. */
  private Stream<ScoredResource> needingRoom(int count) {
    return followers.stream()
        .limit(count)
        .filter(follower -> follower.widest() == null && !follower.resource().isDecided)
        .map(Follower::resource);
  }

  private static int addAmounts(int one, int other) {
    return (int) Math.min(Integer.MAX_VALUE, (long) one + other);
  }

  /**
   * Prefers nodes with room for all followers, or else for as many of the first ones as can be. A
   * running resource moves only if all fit.
   */
  private void requireRoom() {
    List<TargetNode> nodes = new ArrayList<>(input.nodes());
    boolean isGranted = input.strategy().capacityScope() != CapacityScope.COLOCATED_RESOURCES;
    for (int count = followers.size(); count > 1 && !isGranted; count--) {
      Map<String, Integer> required = requiredCapacity(needingRoom(count));
      NodeScores wish = total.blank();
      banFullNodes(nodes, wish, required);
      isGranted = required.isEmpty() || grant(wish);
      nodes.remove(root.currentNode);
    }
  }

  private void avoidNodes() {
    NodeScores wish = total.blank();
    for (Follower follower : followers) {
      follower
          .resource()
          .avoidedNodes
          .forEach(
              (node, cause) -> {
                if (follower.widest() == null && wish.on(node) == 0 && !waitsOn(node)) {
                  wish.add(node, NodeScores.BAN, cause);
                }
              });
    }
    grant(wish);
  }

  /** Returns whether the root stays on an avoided node, because another resource leaves first. */
  private boolean waitsOn(TargetNode node) {
    return node.isEmptiedOneByOne && node.isBeingLeft && node == root.currentNode;
  }

  private void addOptionalColocations() {
    for (Follower follower : followers) {
      for (ColocationLink link : primariesOf(follower.resource())) {
        if (!link.isMandatory()
            && link.affectsPlacement()
            && link.isDecided()
            && isInRootGroup(follower.resource())) {
          NodeScores scores = follower.resource().preferences.blank();
          link.addTo(scores, input.nodes());
          grant(inherit(follower, scores, score -> score));
        }
      }
    }
  }

  /**
   * Adds the scores of dependents that only prefer the unit's node, or want to be apart from it.
   */
  private void addPulls(List<ColocationLink> links, int depth) {
    for (Follower primary : followers) {
      for (ColocationLink link : primary.first() == null ? links : primary.resource().dependents) {
        if (!link.colocation().score().isInfinity() && hasInfluence(link, primary.resource())) {
          grant(pullOf(primary.next(link), link, depth));
        }
      }
    }
  }

  private NodeScores pullOf(Follower follower, ColocationLink link, int depth) {
    ScoredResource dependent = link.dependent();
    Unit other = new Unit(input, dependent, outlook(link));
    other.seen.add(root);
    other.addFollowers(dependent.dependents);
    if (link.colocation().score().isPositive()) {
      if (depth > 1) {
        other.addPulls(dependent.dependents, depth - 1);
      }
      Map<String, Integer> both =
          requiredCapacity(
              Stream.concat(
                      needingRoom(followers.size()), other.needingRoom(other.followers.size()))
                  .distinct());
      NodeScores scores = other.total.blank();
      for (TargetNode node : input.nodes()) {
        if (other.total.on(node) < 0 || node.findShortage(both).isEmpty()) {
          scores.add(node, other.total.on(node), link.colocation(), other.total.termsOn(node));
        }
      }
      return inherit(follower, scores, score -> pull(link, score));
    }
    boolean makesWay =
        link.colocation().primaryMakesWay()
            && dependent.stopCause == null
            && nodesNotBanned(other.total).stream().filter(Unit::isAvailable).count() == 1;
    return inherit(
        follower,
        other.total,
        score ->
            score > 0
                ? -pull(link, score)
                : score == NodeScores.BAN && makesWay
                    ? Math.min(-pull(link, score), MAX_REWARD)
                    : 0);
  }
}
