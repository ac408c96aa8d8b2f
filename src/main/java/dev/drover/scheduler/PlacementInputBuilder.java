package dev.drover.scheduler;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.DefaultNodeScore;
import dev.drover.model.fact.EmptiedOneByOne;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.GroupColocation;
import dev.drover.model.fact.MemberNodeUnavailable;
import dev.drover.model.fact.MustNotBePlaced;
import dev.drover.model.fact.NodeScoreForAllResources;
import dev.drover.model.fact.NonCollocatedGroup;
import dev.drover.model.fact.NonCritical;
import dev.drover.model.fact.PlacementStrategy;
import dev.drover.model.fact.Priority;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.PromotionScoreOnNode;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.fact.ScoreOnAllNodes;
import dev.drover.model.fact.ScoreOnNode;
import dev.drover.model.fact.SeparatedFromNode;
import dev.drover.model.fact.Stays;
import dev.drover.model.fact.Stickiness;
import dev.drover.model.fact.StickinessOnNode;
import dev.drover.model.fact.Usable;
import dev.drover.model.fact.UsableWhenConnected;
import dev.drover.model.fact.UsesCapacity;
import dev.drover.model.fact.UsesHostAttributes;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.ColocationDomains;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.placement.PlacementInput;
import dev.drover.scheduler.placement.PlacementInput.NodePreference;
import dev.drover.scheduler.placement.PlacementInput.NodePreference.PreferenceScope;
import dev.drover.scheduler.placement.PlacementInput.PlacementNode;
import dev.drover.scheduler.placement.PlacementInput.PlacementOptions;
import dev.drover.scheduler.placement.PlacementInput.PlacementRestriction;
import dev.drover.scheduler.placement.PlacementInput.PromotionScore;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds the input for placement from the rules' conclusions. */
final class PlacementInputBuilder {
  private final DecisionInput decisionInput;
  private final RuleSession session;
  private final List<ScheduledResource> scheduledResources;
  private final PlacementStrategy strategy;
  private final CapacityAmounts capacities;

  PlacementInputBuilder(DecisionInput decisionInput, RuleSession session, Instant now) {
    this.decisionInput = decisionInput;
    this.session = session;
    this.scheduledResources = decisionInput.resources().all();
    this.strategy =
        session.facts(PlacementStrategy.class).stream()
            .reduce(PlacementStrategy::combineWith)
            .orElse(new PlacementStrategy(false, false, false));
    this.capacities =
        new CapacityAmounts(
            session, strategy.capacityCounts(), decisionInput.nodes().entries(), now);
  }

  PlacementInput build(
      ValuesByResource<PrimitiveState> primitiveStates,
      List<Colocation> colocations,
      List<Colocation> implied,
      List<PromotionScore> promotions,
      boolean recordScores) {
    List<NodePreference> preferences = nodePreferences();
    List<NodePreference> promotionPreferences = promotionPreferences();
    addSeparations(primitiveStates, preferences, promotionPreferences);
    return new PlacementInput(
        nodes(),
        decisionInput.resources().roots(),
        primitiveStates,
        placementOptions(),
        preferences,
        promotions,
        promotionPreferences,
        colocations,
        implied,
        decisionInput.replicas(),
        strategy,
        recordScores);
  }

  /** Returns the score that counts if rules conclude two: a ban, or else the higher one. */
  private static int higherScore(int one, int other) {
    boolean isBan = Math.min(one, other) <= Score.MINUS_INFINITY.value();
    return isBan ? Math.min(one, other) : Math.max(one, other);
  }

  private List<PlacementNode> nodes() {
    Set<String> usable = session.values(Usable.class, Usable::node);
    Set<String> unavailable =
        session.values(MemberNodeUnavailable.class, MemberNodeUnavailable::node);
    Set<String> reachable = session.values(UsableWhenConnected.class, UsableWhenConnected::node);
    Map<String, RemoteConnection> connections =
        session.index(RemoteConnection.class, RemoteConnection::node, fact -> fact);
    Map<String, Integer> scores =
        session.index(
            NodeScoreForAllResources.class,
            NodeScoreForAllResources::node,
            NodeScoreForAllResources::score,
            PlacementInputBuilder::higherScore);
    Set<String> bundleConnections = new HashSet<>();
    decisionInput
        .replicas()
        .values()
        .forEach(
            replicas -> replicas.forEach(replica -> bundleConnections.add(replica.connection())));
    List<PlacementNode> placementNodes = new ArrayList<>();
    for (NodeTable.NodeEntry node : decisionInput.nodes().entries()) {
      RemoteConnection connection = connections.get(node.id());
      placementNodes.add(
          new PlacementNode(
              node.id(),
              node.name(),
              usable.contains(node.id()),
              reachable.contains(node.id()),
              unavailable.contains(node.id()),
              connection == null ? null : connection.resource(),
              decisionInput.containerOf(node),
              node.attributes(),
              capacities.ofNode(node),
              scores.getOrDefault(node.id(), 0),
              !bundleConnections.contains(node.id())));
    }
    return placementNodes;
  }

  /**
   * Returns one reason for each resource. If there are several, the alphabetically first is used,
   * so that the result is always the same.
   */
  private <T> Map<String, String> firstReasonByResource(
      Class<T> facts, Function<T, String> resource, Function<T, String> reason) {
    Map<String, String> reasons = new TreeMap<>();
    session
        .facts(facts)
        .forEach(
            fact ->
                reasons.merge(
                    resource.apply(fact),
                    reason.apply(fact),
                    (a, b) -> a.compareTo(b) <= 0 ? a : b));
    return reasons;
  }

  private ValuesByResource<PlacementOptions> placementOptions() {
    Map<String, Integer> priority =
        session.index(Priority.class, Priority::resource, Priority::value, Math::max);
    Map<String, Integer> stickiness =
        session.index(Stickiness.class, Stickiness::resource, Stickiness::value, Math::max);
    Map<String, Role> roleLimits =
        session.index(
            RoleLimit.class,
            RoleLimit::resource,
            RoleLimit::role,
            (a, b) -> a.compareTo(b) <= 0 ? a : b);
    Map<String, PlacementRestriction> placementRestrictions = new HashMap<>();
    firstReasonByResource(MustNotBePlaced.class, MustNotBePlaced::resource, MustNotBePlaced::reason)
        .forEach(
            (resource, reason) ->
                placementRestrictions.put(resource, new PlacementRestriction.NoNode(reason)));
    firstReasonByResource(Stays.class, Stays::resource, Stays::reason)
        .forEach(
            (resource, reason) ->
                placementRestrictions.put(
                    resource, new PlacementRestriction.KeepCurrentNode(reason)));
    Set<String> frozen = session.values(Frozen.class, Frozen::resource);
    Set<String> bannedByDefault = new HashSet<>();
    session
        .facts(DefaultNodeScore.class)
        .forEach(
            fact -> {
              if (fact.score().isMinusInfinity()) {
                bannedByDefault.add(fact.resource());
              }
            });
    Map<String, Integer> groupColocations =
        session.index(
            NonCollocatedGroup.class, NonCollocatedGroup::group, fact -> Score.ZERO.value());
    session
        .facts(GroupColocation.class)
        .forEach(fact -> groupColocations.merge(fact.group(), fact.score().value(), Math::min));
    Set<String> nonCritical = session.values(NonCritical.class, NonCritical::member);
    Set<String> bundleConnections = session.values(BundleReplica.class, BundleReplica::connection);
    Set<String> withHostAttributes =
        session.values(UsesHostAttributes.class, UsesHostAttributes::resource);
    Set<String> neverPromoted =
        session.values(PromotionNotAllowed.class, PromotionNotAllowed::resource);
    ValuesByResource<PlacementOptions> placementOptions = new ValuesByResource<>();
    for (ScheduledResource scheduledResource : scheduledResources) {
      placementOptions.put(
          scheduledResource,
          new PlacementOptions(
              priority.getOrDefault(scheduledResource.id(), 0),
              stickiness.getOrDefault(scheduledResource.id(), 0),
              roleLimits.get(scheduledResource.id()),
              placementRestrictions.get(scheduledResource.id()),
              frozen.contains(scheduledResource.id()),
              !bannedByDefault.contains(scheduledResource.id()),
              groupColocations.getOrDefault(scheduledResource.id(), Score.LIMIT),
              !nonCritical.contains(scheduledResource.id()),
              bundleConnections.contains(scheduledResource.id()),
              withHostAttributes.contains(scheduledResource.id()),
              neverPromoted.contains(scheduledResource.id()),
              requiredCapacity(scheduledResource)));
    }
    return placementOptions;
  }

  private Map<String, Integer> requiredCapacity(ScheduledResource scheduledResource) {
    var primitive = decisionInput.resources().primitiveOf(scheduledResource);
    return !scheduledResource.isPrimitive() || primitive == null
        ? Map.of()
        : capacities.requiredBy(scheduledResource.id(), primitive.utilization());
  }

  /** Returns a fact for each primitive that requires capacity that counts. */
  List<UsesCapacity> capacityUsers() {
    return scheduledResources.stream()
        .filter(scheduledResource -> !requiredCapacity(scheduledResource).isEmpty())
        .map(scheduledResource -> new UsesCapacity(scheduledResource.id()))
        .toList();
  }

  private List<NodePreference> nodePreferences() {
    List<NodePreference> preferences = new ArrayList<>();
    for (ScoreOnNode fact : sorted(session.facts(ScoreOnNode.class))) {
      preferences.add(
          new NodePreference(
              fact.resource(),
              fact.node(),
              fact.score(),
              PreferenceScope.LOCATION_CONSTRAINT,
              fact));
    }
    for (StickinessOnNode fact : session.facts(StickinessOnNode.class)) {
      preferences.add(
          new NodePreference(
              fact.resource(),
              fact.node(),
              fact.score(),
              PreferenceScope.ALLOWED_NODES_ONLY,
              fact));
    }
    for (Ban fact : session.facts(Ban.class)) {
      preferences.add(
          new NodePreference(
              fact.resource(),
              fact.node(),
              Score.MINUS_INFINITY,
              PreferenceScope.ALL_MEMBERS,
              fact));
    }
    addAvoidedNodes(preferences);
    for (ScoreOnAllNodes fact : session.facts(ScoreOnAllNodes.class)) {
      for (NodeTable.NodeEntry node : decisionInput.nodes().entries()) {
        preferences.add(
            new NodePreference(
                fact.resource(), node.id(), fact.score(), PreferenceScope.ALL_MEMBERS, fact));
      }
    }
    return preferences;
  }

  private void addAvoidedNodes(List<NodePreference> preferences) {
    Set<String> emptiedOneByOne = session.values(EmptiedOneByOne.class, EmptiedOneByOne::node);
    List<AvoidsNode> avoided = new ArrayList<>(session.facts(AvoidsNode.class));
    // The last reason is shown.
    avoided.sort(Comparator.comparing(AvoidsNode::reason).reversed());
    for (AvoidsNode fact : avoided) {
      preferences.add(
          new NodePreference(
              fact.resource(),
              fact.node(),
              Score.ZERO,
              emptiedOneByOne.contains(fact.node())
                  ? PreferenceScope.AVOIDED_ONE_BY_ONE
                  : PreferenceScope.AVOIDED,
              fact));
    }
  }

  /** Bans resources from every node in the colocation domain that they are separated from. */
  private void addSeparations(
      ValuesByResource<PrimitiveState> primitiveStates,
      List<NodePreference> preferences,
      List<NodePreference> promotionPreferences) {
    List<SeparatedFromNode> facts = session.facts(SeparatedFromNode.class);
    if (facts.isEmpty()) {
      return;
    }
    Set<String> withHostAttributes =
        session.values(UsesHostAttributes.class, UsesHostAttributes::resource);
    ColocationDomains colocationDomains =
        new ColocationDomains(
            decisionInput,
            withHostAttributes,
            scheduledResource ->
                primitiveStates.get(scheduledResource, PrimitiveState.STOPPED).currentNode());
    for (SeparatedFromNode fact : facts) {
      ScheduledResource scheduledResource = decisionInput.resources().find(fact.resource());
      if (scheduledResource == null) {
        continue;
      }
      String separatedDomain =
          colocationDomains.domainOf(fact.nodeAttribute(), fact.node(), scheduledResource);
      for (NodeTable.NodeEntry node : decisionInput.nodes().entries()) {
        if (colocationDomains
            .domainOf(fact.nodeAttribute(), node.id(), scheduledResource)
            .equals(separatedDomain)) {
          boolean onlyPromoted = fact.role() == Role.PROMOTED;
          (onlyPromoted ? promotionPreferences : preferences)
              .add(
                  new NodePreference(
                      scheduledResource.id(),
                      node.id(),
                      Score.MINUS_INFINITY,
                      onlyPromoted
                          ? PreferenceScope.LOCATION_CONSTRAINT
                          : PreferenceScope.ALL_MEMBERS,
                      fact));
        }
      }
    }
  }

  private static List<ScoreOnNode> sorted(List<ScoreOnNode> facts) {
    List<ScoreOnNode> sorted = new ArrayList<>(facts);
    sorted.sort(
        Comparator.comparing(ScoreOnNode::resource)
            .thenComparing(ScoreOnNode::node)
            .thenComparing(ScoreOnNode::reason)
            .thenComparing(ScoreOnNode::score));
    return sorted;
  }

  private List<NodePreference> promotionPreferences() {
    List<NodePreference> preferences = new ArrayList<>();
    for (PromotionScoreOnNode fact : session.facts(PromotionScoreOnNode.class)) {
      preferences.add(
          new NodePreference(
              fact.resource(),
              fact.node(),
              fact.score(),
              PreferenceScope.LOCATION_CONSTRAINT,
              fact));
    }
    return preferences;
  }
}
