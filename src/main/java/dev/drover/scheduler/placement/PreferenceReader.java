package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.AwaitsSuccessor;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.ConfinedToNode;
import dev.drover.model.fact.Confinement;
import dev.drover.model.fact.DefaultNodeScore;
import dev.drover.model.fact.LimitedReadiness;
import dev.drover.model.fact.NodeScoreForAllResources;
import dev.drover.model.fact.PrefersNode;
import dev.drover.model.fact.PromotionScoreOnNode;
import dev.drover.model.fact.RestartsOnlyOn;
import dev.drover.model.fact.ScoreOnAllNodes;
import dev.drover.model.fact.ScoreOnNode;
import dev.drover.model.fact.SeparatedFromNode;
import dev.drover.model.fact.StickinessOnNode;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.ColocationDomains;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Adds up the scores that rules give to resources, and passes them on to members. */
final class PreferenceReader {
  private final RuleSession session;
  private final PlacementInput input;
  private final Map<String, ScoredResource> resources;
  private final Map<String, List<ScoredResource>> named;

  /** The nodes for which a resource, or one around it, has a score of 0 or more. */
  private final Map<ScoredResource, BitSet> namedNodes = new HashMap<>();

  PreferenceReader(
      RuleSession session,
      PlacementInput input,
      Map<String, ScoredResource> resources,
      Map<String, List<ScoredResource>> named) {
    this.session = session;
    this.input = input;
    this.resources = resources;
    this.named = named;
  }

  /**
   * Fills in the preferences of all resources.
   *
   * @param domains names locations by where containers run now
   */
  void read(ColocationDomains domains) {
    readNodeScores();
    List<ScoreOnNode> locations = session.facts(ScoreOnNode.class);
    // Sums are capped, so the order of terms matters.
    locations.sort(
        Comparator.comparing(ScoreOnNode::resource)
            .thenComparing(ScoreOnNode::node)
            .thenComparing(ScoreOnNode::reason)
            .thenComparing(ScoreOnNode::score));
    for (ScoreOnNode fact : locations) {
      apply(fact.resource(), fact.node(), (each, node) -> prefer(each, node, fact.score(), fact));
    }
    // An explanation names the first ban, which must not depend on the order in which rules fire.
    List<Ban> bans = session.facts(Ban.class);
    bans.sort(Comparator.comparing(Ban::reason));
    for (Ban fact : bans) {
      apply(
          fact.resource(), fact.node(), (each, node) -> addToAll(each, node, NodeScores.BAN, fact));
    }
    for (ScoreOnAllNodes fact : session.facts(ScoreOnAllNodes.class)) {
      for (TargetNode target : input.nodes()) {
        apply(
            fact.resource(),
            target.id,
            (each, node) -> addToAll(each, node, fact.score().value(), fact));
      }
    }
    for (PromotionScoreOnNode fact : session.facts(PromotionScoreOnNode.class)) {
      apply(
          fact.resource(),
          fact.node(),
          (each, node) -> promotion(each).add(node, fact.score().value(), fact));
    }
    List<AvoidsNode> avoided = session.facts(AvoidsNode.class);
    avoided.sort(Comparator.comparing(AvoidsNode::reason));
    for (AvoidsNode fact : avoided) {
      apply(fact.resource(), fact.node(), (each, node) -> avoid(each, node, fact));
    }
    readReadiness();
    readSeparations(domains);
    readConfinements(ConfinedToNode.class);
    readConfinements(RestartsOnlyOn.class);
    omitUnnamedNodes();
    for (StickinessOnNode fact : session.facts(StickinessOnNode.class)) {
      apply(fact.resource(), fact.node(), (each, node) -> stick(each, node, fact));
    }
    readPreferredNodes();
    readAgentScores();
  }

  private void readPreferredNodes() {
    List<PrefersNode> preferred = session.facts(PrefersNode.class);
    preferred.sort(Comparator.comparing(PrefersNode::reason));
    for (PrefersNode fact : preferred) {
      apply(fact.resource(), fact.node(), (each, node) -> preferIfAllowed(each, node, fact));
    }
  }

  /** The scores of a clone itself rank the promotions, and do not place its instances. */
  private void preferIfAllowed(ScoredResource resource, TargetNode node, PrefersNode cause) {
    if (input.accepts(resource.preferences.on(node))) {
      resource.preferences.add(node, cause.score().value(), cause);
      resource.preferredNodes.add(node);
    }
    if (resource.resource.isGroup()) {
      resource.leading().forEach(member -> preferIfAllowed(member, node, cause));
    }
  }

  /** If a name is unknown, the decision fails, and the scheduler reports the rule. */
  private void apply(String resource, String node, BiConsumer<ScoredResource, TargetNode> action) {
    TargetNode target = Objects.requireNonNull(input.nodesById().get(node), node);
    Objects.requireNonNull(named.get(resource), resource)
        .forEach(each -> action.accept(each, target));
  }

  /** If rules conclude several scores for a node, a ban counts, or else the highest. */
  private void readNodeScores() {
    Comparator<NodeScoreForAllResources> precedence =
        Comparator.comparingInt(
            fact -> fact.score() <= NodeScores.BAN ? Integer.MAX_VALUE : fact.score());
    Map<String, NodeScoreForAllResources> scores =
        session.index(
            NodeScoreForAllResources.class,
            NodeScoreForAllResources::node,
            fact -> fact,
            BinaryOperator.maxBy(precedence));
    for (TargetNode node : input.nodes()) {
      NodeScoreForAllResources fact = scores.get(node.id);
      if (fact != null) {
        int score = Score.of(fact.score()).value();
        resources.values().forEach(resource -> resource.preferences.add(node, score, fact));
      }
    }
  }

  /** A score counts for the leading members only. The others inherit just a ban. */
  private void prefer(ScoredResource resource, TargetNode node, Score score, Object cause) {
    add(resource, node, score.value(), cause);
    for (ScoredResource member : resource.members) {
      boolean inherits =
          resource.leadingMembers.isEmpty()
              || resource.leadingMembers.contains(member)
              || score.isMinusInfinity();
      prefer(member, node, inherits ? score : Score.ZERO, cause);
    }
  }

  private void addToAll(ScoredResource resource, TargetNode node, int score, Object cause) {
    add(resource, node, score, cause);
    resource.members.forEach(member -> addToAll(member, node, score, cause));
  }

  private void add(ScoredResource resource, TargetNode node, int score, Object cause) {
    resource.preferences.add(node, score, cause);
    if (score >= 0) {
      namedNodes.computeIfAbsent(resource, first -> new BitSet()).set(node.index);
    }
  }

  private static void avoid(ScoredResource resource, TargetNode node, AvoidsNode cause) {
    resource.primitives().forEach(each -> each.avoidedNodes.putIfAbsent(node, cause));
  }

  /** Stickiness allows no node that is not allowed anyway. */
  private static void stick(ScoredResource resource, TargetNode node, StickinessOnNode cause) {
    resource.primitives().forEach(each -> each.preferences.add(node, cause.score().value(), cause));
  }

  private static NodeScores promotion(ScoredResource resource) {
    if (resource.promotionPreferences == null) {
      resource.promotionPreferences = resource.preferences.blank();
    }
    return resource.promotionPreferences;
  }

  /** Of several facts about an instance, the last one in a fixed order counts. */
  private void readReadiness() {
    List<LimitedReadiness> limits = session.facts(LimitedReadiness.class);
    limits.sort(
        Comparator.comparing(LimitedReadiness::readiness).thenComparing(LimitedReadiness::reason));
    for (LimitedReadiness fact : limits) {
      apply(
          fact.resource(),
          fact.node(),
          (resource, node) ->
              resource.primitives().forEach(each -> each.limitedReadiness.put(node, fact)));
    }
    List<AwaitsSuccessor> holders = session.facts(AwaitsSuccessor.class);
    holders.sort(Comparator.comparing(AwaitsSuccessor::reason));
    for (AwaitsSuccessor fact : holders) {
      Objects.requireNonNull(named.get(fact.resource()), fact.resource())
          .forEach(resource -> resource.primitives().forEach(each -> each.awaitsSuccessor = fact));
    }
  }

  /** Bans resources from every node of the location that they are separated from. */
  private void readSeparations(ColocationDomains domains) {
    for (SeparatedFromNode fact : session.facts(SeparatedFromNode.class)) {
      ScoredResource resource = resources.get(fact.resource());
      if (resource == null) {
        continue;
      }
      String occupied = domains.domainOf(fact.nodeAttribute(), fact.node(), resource.resource);
      for (TargetNode node : input.nodes()) {
        if (!domains.domainOf(fact.nodeAttribute(), node.id, resource.resource).equals(occupied)) {
          continue;
        }
        if (fact.role() == Role.PROMOTED) {
          promotion(resource).add(node, NodeScores.BAN, fact);
        } else {
          addToAll(resource, node, NodeScores.BAN, fact);
        }
      }
    }
  }

  private void readConfinements(Class<? extends Confinement> kind) {
    Map<String, List<Confinement>> byResource =
        session.facts(kind).stream().collect(Collectors.groupingBy(Confinement::resource));
    byResource.forEach((id, facts) -> {
      for (TargetNode target : input.nodes()) {
        if (facts.stream().noneMatch(fact -> fact.node().equals(target.id))) {
          apply(id, target.id, (each, node) -> addToAll(each, node, NodeScores.BAN, facts.get(0)));
        }
      }
    });
  }

  /** Reserved nodes, and all nodes of an opt-in cluster, are only for resources that name them. */
  private void omitUnnamedNodes() {
    Set<String> optIn =
        session.facts(DefaultNodeScore.class).stream()
            .filter(fact -> fact.score().isMinusInfinity())
            .map(DefaultNodeScore::resource)
            .collect(Collectors.toSet());
    List<TargetNode> reserved = input.nodes().stream().filter(node -> node.isReserved).toList();
    BitSet none = new BitSet();
    for (ScoredResource resource : resources.values()) {
      List<TargetNode> onlyIfNamed = isOptIn(resource, optIn) ? input.nodes() : reserved;
      for (TargetNode node : onlyIfNamed) {
        if (node != resource.reservedNode
            && !namedNodes.getOrDefault(resource, none).get(node.index)) {
          resource.preferences.omit(node);
        }
      }
    }
  }

  /** The connections of a bundle go wherever their containers do. */
  private static boolean isOptIn(ScoredResource resource, Set<String> optIn) {
    ScoredResource parent = resource.parent;
    return optIn.contains(resource.id())
        || (parent != null
            && (parent.resource.isGroup() || parent.resource.isClone())
            && isOptIn(parent, optIn));
  }

  /** An instance prefers the nodes on which it can be promoted. */
  private void readAgentScores() {
    for (ScoredResource each : resources.values()) {
      if (each.resource.isPrimitive()
          && each.promotableClone() != null
          && each.reservedNode == null) {
        for (TargetNode node : input.nodes()) {
          input
              .agentScores()
              .read(each, node)
              .filter(score -> score.isPositive() && input.accepts(each.preferences.on(node)))
              .ifPresent(score -> each.preferences.add(node, score.value(), new AgentScore(true)));
        }
      }
    }
  }
}
