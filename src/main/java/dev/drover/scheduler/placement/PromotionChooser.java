package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.HasReason;
import dev.drover.model.fact.PromotionCriterion;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import dev.drover.scheduler.placement.search.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses which of the placed instances of a clone are promoted.
 *
 * <p>An instance may be promoted if the sum of its agent's score and the constraints for the
 * promoted role is not negative. The scores of the clone and of its dependents then only rank the
 * instances, and readier ones come first: see {@link ReadinessOrder}.
 */
final class PromotionChooser {
  private final PlacementInput input;
  private final ScoredResource clone;
  private final CloneOptions options;

  /** The clone, and the bundle around it if there is one. */
  private final List<ScoredResource> owners;

  /**
   * An instance that has a node.
   *
   * @param own the score that decides whether it may be promoted
   * @param agentScore the part of that score that its agent has set, or else the default
   */
  record RankedInstance(
      ScoredResource instance, TargetNode node, int own, int agentScore, NodeScores total) {
    int score() {
      return total.on(node);
    }

    ScoredResource first() {
      return instance.primitives().get(0);
    }
  }

  PromotionChooser(PlacementInput input, ScoredResource clone) {
    this.input = input;
    this.clone = clone;
    this.options = Objects.requireNonNull(clone.resource.cloneOptions());
    this.owners = clone.parent == null ? List.of(clone) : List.of(clone, clone.parent);
  }

  /** Sets the roles, and returns the instances that were considered, the best first. */
  List<RankedInstance> promote() {
    List<RankedInstance> ranked = new ArrayList<>();
    for (ScoredResource instance : clone.members) {
      TargetNode node = instance.primitives().get(0).node;
      if (node != null) {
        ranked.add(rank(instance, node, false));
      }
    }
    List<RankedInstance> candidates =
        ranked.stream().filter(PromotionChooser::mayBePromoted).toList();
    NodeRanking ranking = addSharedScores(candidates);
    ranked.sort(order());
    moveAvoidedBack(ranked, ranking);
    Map<RankedInstance, HasReason> overtaken = ReadinessOrder.apply(ranked);
    for (int rank = 0; rank < ranked.size(); rank++) {
      for (ScoredResource primitive : ranked.get(rank).instance().primitives()) {
        primitive.promotionRank = rank;
      }
    }
    List<TargetNode> promotedNodes = new ArrayList<>();
    ranked.stream()
        .filter(PromotionChooser::staysPromoted)
        .forEach(each -> promotedNodes.add(each.node()));
    for (RankedInstance each : ranked) {
      if (!staysPromoted(each)
          && isWanted(each)
          && promotedNodes.size() < options.promotedMax()
          && Collections.frequency(promotedNodes, each.node()) < options.promotedNodeMax()) {
        promotedNodes.add(each.node());
        each.instance().primitives().forEach(primitive -> primitive.role = Role.PROMOTED);
      } else if (staysPromoted(each)) {
        // The other members of a cloned group keep the role of the member that is held.
        each.instance().primitives().stream()
            .filter(member -> !member.isRoleHeld() && member.isPromotionAllowed)
            .filter(member -> member.node != null && member.node == member.currentNode)
            .filter(member -> member.state.role() == Role.PROMOTED)
            .forEach(member -> member.role = Role.PROMOTED);
      }
    }
    overtaken.keySet().removeIf(each -> each.first().role == Role.PROMOTED);
    overtaken.forEach((each, cause) -> each.total().add(each.node(), NodeScores.BAN, cause));
    if (ranked.stream().anyMatch(PromotionChooser::keepsRole)) {
      overtaken.keySet().forEach(PromotionChooser::defer);
    }
    ranked.subList(0, positionOfLastPromoted(ranked)).forEach(PromotionChooser::addNeedsOfOthers);
    clone.isDecided = true;
    return ranked;
  }

  private static boolean isWanted(RankedInstance ranked) {
    Prescription prescription = ranked.first().prescription;
    return prescription == null ? mayBePromoted(ranked) : prescription.place().isPromoted();
  }

  private static boolean keepsRole(RankedInstance ranked) {
    ScoredResource first = ranked.first();
    return first.state.role() == Role.PROMOTED && first.chosenPlace().equals(first.presentPlace());
  }

  private static void defer(RankedInstance ranked) {
    ranked.instance().primitives().forEach(primitive -> primitive.isPromotionDeferred = true);
  }

  /** Returns 0 if none is promoted. */
  private static int positionOfLastPromoted(List<RankedInstance> ranked) {
    return IntStream.range(0, ranked.size())
        .filter(position -> ranked.get(position).first().role == Role.PROMOTED)
        .max()
        .orElse(0);
  }

  /** Bans an instance that would have been promoted, had the search not chosen a worse one. */
  private static void addNeedsOfOthers(RankedInstance one) {
    Prescription prescription = one.first().prescription;
    if (prescription != null && !prescription.place().isPromoted() && mayBePromoted(one)) {
      prescription
          .obstacles()
          .apply(new Place(one.node().index, true))
          .ifPresent(cause -> one.total().add(one.node(), NodeScores.BAN, cause));
    }
  }

  /**
   * Returns the score that decides whether a primitive may be promoted on a node, provided that its
   * mandatory colocations hold there.
   */
  int scoreIfPrimariesFollow(ScoredResource primitive, TargetNode node) {
    ScoredResource instance = primitive;
    while (instance.parent != null && instance.parent != clone) {
      instance = instance.parent;
    }
    return rank(instance, node, true).own();
  }

  private static boolean staysPromoted(RankedInstance ranked) {
    return ranked.instance().primitives().stream()
        .anyMatch(primitive -> primitive.isRoleHeld() && primitive.role == Role.PROMOTED);
  }

  static boolean mayBePromoted(RankedInstance ranked) {
    boolean hasUnplacedContainer =
        ranked.node().container != null && ranked.node().container.node == null;
    return ranked.own() >= 0
        && ranked.node().canRunResources()
        && !hasUnplacedContainer
        && ranked.instance().primitives().stream()
            .allMatch(each -> each.node != null && each.isPromotionAllowed && !each.isRoleHeld());
  }

  private RankedInstance rank(ScoredResource instance, TargetNode node, boolean doPrimariesFollow) {
    NodeScores scores = instance.preferences.blank();
    Optional<Score> agentScore =
        instance.primitives().stream()
            .flatMap(each -> input.agentScores().read(each, node).stream())
            .reduce(Score::plus);
    int ofAgent = agentScore.map(Score::value).orElse(options.defaultPromotionScore());
    scores.add(node, ofAgent, new AgentScore(agentScore.isPresent()));
    for (ScoredResource owner :
        Stream.of(instance.members, List.of(instance), owners).flatMap(List::stream).toList()) {
      if (owner.promotionPreferences != null) {
        scores.addFrom(owner.promotionPreferences, node, node);
      }
      for (ColocationLink link : owner.primaries) {
        if (!link.affectsPlacement() && link.isDecided()) {
          boolean isShared =
              doPrimariesFollow && link.isMandatory() && link.dependentRole() == Role.PROMOTED
                  ? link.colocation().score().isPositive()
                  : link.hasPrimaryAt(node);
          scores.add(node, colocationScore(link, isShared), link.colocation());
        }
      }
    }
    return new RankedInstance(instance, node, scores.on(node), ofAgent, scores);
  }

  /** A colocation of the unpromoted role has the opposite effect on promotion. */
  private static int colocationScore(ColocationLink link, boolean isShared) {
    boolean isPromoted = link.dependentRole() == Role.PROMOTED;
    int score = link.colocation().score().value();
    if (isShared) {
      return isPromoted ? score : -score;
    }
    return isPromoted ? link.score(false) : 0;
  }

  /** Adds what the clone and the dependents of its promoted role think of each node. */
  private NodeRanking addSharedScores(List<RankedInstance> candidates) {
    Set<TargetNode> locations = new HashSet<>();
    candidates.forEach(each -> locations.add(locationOf(each)));
    NodeScores scores = clone.parent == null ? clone.preferences.copy() : clone.preferences.blank();
    input.nodes().stream().filter(node -> !locations.contains(node)).forEach(scores::omit);
    List<ColocationLink> links =
        owners.stream()
            .flatMap(each -> each.dependents.stream())
            .filter(link -> link.primaryRole() == Role.PROMOTED)
            .toList();
    // They count twice. Otherwise an upgrade could move the role.
    NodeRanking once = NodeRanking.withDependents(input, clone, scores, links);
    NodeRanking twice = NodeRanking.withDependents(input, clone, once.total, links);
    // Doubling must not make a finite score equal to an infinite one.
    long infinite = countInfinite(candidates, once);
    NodeRanking ranking =
        infinite > 0 && countInfinite(candidates, twice) > infinite ? once : twice;
    for (RankedInstance each : candidates) {
      each.total().addFrom(ranking.total, locationOf(each), each.node());
    }
    return ranking;
  }

  private static long countInfinite(List<RankedInstance> candidates, NodeRanking ranking) {
    return candidates.stream()
        .filter(
            each -> NodeScores.sum(each.own(), ranking.total.on(locationOf(each))) == Score.LIMIT)
        .count();
  }

  /**
   * Ranks the instances on avoided nodes behind the others, except for those on whose nodes a
   * dependent could not follow.
   */
  private static void moveAvoidedBack(List<RankedInstance> ranked, NodeRanking ranking) {
    Map<RankedInstance, AvoidsNode> avoided = new LinkedHashMap<>();
    int lastOther = -1;
    for (int i = 0; i < ranked.size(); i++) {
      RankedInstance each = ranked.get(i);
      if (mayBePromoted(each) && each.score() > NodeScores.BAN) {
        AvoidsNode cause = ranking.findAvoidance(locationOf(each));
        if (cause == null) {
          lastOther = i;
        } else {
          avoided.put(each, cause);
        }
      }
    }
    List<RankedInstance> front = ranked.subList(0, lastOther + 1);
    front.sort(Comparator.comparing(avoided::containsKey));
    avoided.keySet().retainAll(front);
    avoided.forEach((each, cause) -> each.total().add(each.node(), NodeScores.BAN, cause));
  }

  private static TargetNode locationOf(RankedInstance ranked) {
    return ranked.node().isReserved ? ranked.node().host() : ranked.node();
  }

  /** An instance that was about to be promoted comes right after one that is. */
  private static int claimToRole(ScoredResource instance) {
    Role role = instance.state.role();
    if (instance.isToBePromoted && role != Role.PROMOTED) {
      return 2 * Role.PROMOTED.ordinal() - 1;
    }
    return 2 * role.ordinal();
  }

  private Comparator<RankedInstance> order() {
    Comparator<RankedInstance> order = (one, other) -> 0;
    for (PromotionCriterion criterion : options.promotionCriteria()) {
      order =
          order.thenComparingInt(each ->
              switch (criterion) {
                case PROMOTION_SCORE -> -each.score();
                case CURRENT_ROLE -> -claimToRole(each.first());
              });
    }
    return order
        .thenComparing(this::displacesDependent)
        .thenComparing(RankedInstance::first, InstanceDistribution.order(options));
  }

  /** Returns whether a running dependent would have to leave if an instance were promoted. */
  private boolean displacesDependent(RankedInstance ranked) {
    return owners.stream()
        .flatMap(owner -> owner.dependents.stream())
        .filter(link -> link.isMandatory() && link.affectsPlacement() && forbidsPromotion(link))
        .flatMap(link -> link.dependentPrimitives().stream())
        .anyMatch(dependent -> dependent.currentNode == locationOf(ranked));
  }

  private static boolean forbidsPromotion(ColocationLink link) {
    boolean isTogether = link.colocation().score().isPositive();
    return link.primaryRole() == (isTogether ? Role.UNPROMOTED : Role.PROMOTED);
  }
}
