package dev.drover.scheduler.placement;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.Colocation;
import dev.drover.scheduler.placement.PlaceableResource.PlaceableReplica;
import dev.drover.scheduler.placement.PlacementInput.NodePreference;
import dev.drover.scheduler.placement.PlacementInput.PlacementNode;
import dev.drover.scheduler.placement.PlacementInput.PlacementOptions;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Sets up the nodes, resources, scores and colocations of a placement. */
final class PlacementSetup {
  /** The initial score of a bundled instance for its own container. */
  private static final int BUNDLED_INSTANCE_SCORE = 500;

  final NodeRanking nodeRanking;
  final List<PlaceableResource> roots = new ArrayList<>();
  private final PlacementInput input;
  private final ScoreHistory scoreHistory;
  private final Map<String, Integer> capacityIndexes = new LinkedHashMap<>();
  private final Map<String, CandidateNode> nodesById = new LinkedHashMap<>();
  private final Map<String, PlaceableResource> resourcesById = new LinkedHashMap<>();

  /** Resources by their name without instance number, which constraints use. */
  private final Map<String, PlaceableResource> resourcesByBaseName = new LinkedHashMap<>();

  PlacementSetup(PlacementInput input, ScoreHistory scoreHistory) {
    this.input = input;
    this.scoreHistory = scoreHistory;
    assignCapacityIndexes();
    for (PlacementNode node : input.nodes()) {
      nodesById.put(
          node.id(),
          new CandidateNode(
              nodesById.size(),
              node,
              toCapacityArray(node.capacity()),
              input.strategy().minimumScore().value()));
    }
    this.nodeRanking = new NodeRanking(List.copyOf(nodesById.values()), input.strategy());
    input.roots().forEach(root -> roots.add(createResource(root, null)));
    roots.forEach(PlacementSetup::collectActiveNodes);
    linkConnectedNodes();
    input.replicasByBundle().forEach(this::addReplicas);
    input.preferences().stream()
        .sorted(Comparator.comparing(NodePreference::scope).thenComparing(NodePreference::score))
        .forEach(this::addPreference);
    input
        .promotionScores()
        .forEach(
            s ->
                resourceById(s.primitive())
                    .promotionScores
                    .put(nodeById(s.node()), s.score().value()));
    input.promotedPreferences().stream()
        .sorted(Comparator.comparing(NodePreference::score))
        .forEach(
            p ->
                resourceById(p.resource())
                    .promotedRoleScores
                    .merge(nodeById(p.node()), p.score().value(), ScoreArrays::add));
    scoreHistory.promotions().addPreferences(input.promotedPreferences());
    input.colocations().forEach(colocation -> addColocation(colocation, true));
    input.impliedColocations().forEach(colocation -> addColocation(colocation, false));
    roots.forEach(PlacementSetup::colocateGroupMembers);
    if (resourcesById.values().stream().anyMatch(PlacementSetup::isStarting)) {
      // The start may be the second half of a move, and the node that it began on is not known.
      nodeRanking.nodes.forEach(node -> node.departureCount++);
    }
  }

  /** Returns whether a resource starts, or is to recover from a failure. */
  private static boolean isStarting(PlaceableResource resource) {
    return resource.state.startPending()
        || resource.state.failed() && resource.state.managed() && !resource.state.blocked();
  }

  private void assignCapacityIndexes() {
    if (input.strategy().capacityCounts()
        || input.nodes().stream().anyMatch(node -> !node.capacity().isEmpty())) {
      TreeSet<String> names = new TreeSet<>();
      input.nodes().forEach(node -> names.addAll(node.capacity().keySet()));
      input.roots().stream()
          .flatMap(ScheduledResource::withDescendants)
          .forEach(resource -> names.addAll(input.options(resource).requiredCapacity().keySet()));
      names.forEach(name -> capacityIndexes.put(name, capacityIndexes.size()));
      scoreHistory.useCapacityNames(names);
    }
  }

  private int[] toCapacityArray(Map<String, Integer> byName) {
    int[] amounts = new int[capacityIndexes.size()];
    capacityIndexes.forEach((name, index) -> amounts[index] = byName.getOrDefault(name, 0));
    return amounts;
  }

  private PlaceableResource createResource(
      ScheduledResource resource, @Nullable PlaceableResource parent) {
    PlacementOptions options = input.options(resource);
    int[] scores = new int[nodeRanking.nodeCount()];
    for (CandidateNode node : nodeRanking.nodes) {
      scores[node.index] =
          options.allowedByDefault() && node.properties.acceptsAllResources()
              ? node.properties.score()
              : ScoreArrays.NO_SCORE;
    }
    int[] instanceCounts =
        resource.isPrimitive() || resource.isGroup()
            ? new int[0]
            : new int[nodeRanking.nodeCount()];
    PlaceableResource created =
        new PlaceableResource(
            resource, parent, options, input.primitiveState(resource), scores, instanceCounts);
    created.requiredCapacity =
        options.requiredCapacity().isEmpty() || capacityIndexes.isEmpty()
            ? null
            : toCapacityArray(options.requiredCapacity());
    resourcesById.put(resource.id(), created);
    resourcesByBaseName.putIfAbsent(resource.baseName(), created);
    resource.members().forEach(member -> createResource(member, created));
    created.state.activeNodes().forEach(nodeId -> created.activeNodes.add(nodeById(nodeId)));
    return created;
  }

  private static void collectActiveNodes(PlaceableResource resource) {
    for (PlaceableResource member : resource.members) {
      collectActiveNodes(member);
      member.activeNodes.stream()
          .filter(node -> !resource.activeNodes.contains(node))
          .forEach(resource.activeNodes::add);
    }
  }

  private void linkConnectedNodes() {
    for (CandidateNode node : nodeRanking.nodes) {
      node.connection =
          node.properties.connection() == null ? null : resourceById(node.properties.connection());
      node.container =
          node.properties.container() == null ? null : resourceById(node.properties.container());
    }
  }

  private void addReplicas(String bundle, List<BundleReplica> replicas) {
    for (BundleReplica replica : replicas) {
      PlaceableReplica placeableReplica =
          new PlaceableReplica(
              resourceById(replica.container()),
              resourceByIdOrNull(replica.address()),
              resourceByIdOrNull(replica.connection()),
              resourceByIdOrNull(replica.service()),
              replica.connection().isEmpty() ? null : nodeById(replica.connection()));
      resourceById(bundle).replicas.add(placeableReplica);
      PlaceableResource instance = placeableReplica.instance();
      CandidateNode guestNode = placeableReplica.guestNode();
      if (instance != null && guestNode != null) {
        Arrays.fill(instance.scores, ScoreArrays.NO_SCORE);
        instance.scores[guestNode.index] = BUNDLED_INSTANCE_SCORE;
        if (instance.parent != null) {
          instance.parent.scores[guestNode.index] = ScoreArrays.MINUS_INFINITY;
        }
      }
    }
  }

  private void addPreference(NodePreference preference) {
    PlaceableResource resource = resourceById(preference.resource());
    int index = nodeById(preference.node()).index;
    int score = preference.score().value();
    Object cause = preference.cause();
    switch (preference.scope()) {
      case LOCATION_CONSTRAINT -> addLocationScore(resource, index, score, cause);
      case ALL_MEMBERS ->
          resource.withDescendants().forEach(member -> addScore(member, index, score, cause));
      case ALLOWED_NODES_ONLY ->
          resource
              .withDescendants()
              .filter(member -> member.scores[index] != ScoreArrays.NO_SCORE)
              .forEach(member -> addScore(member, index, score, cause));
      case AVOIDED, AVOIDED_ONE_BY_ONE ->
          resource
              .withDescendants()
              .forEach(member -> member.avoidedNodes.put(nodeRanking.nodes.get(index), preference));
    }
  }

  /**
   * Adds a score for a node. A resource that had no score there starts with the node's own score,
   * as other resources do.
   */
  private void addScore(PlaceableResource resource, int index, int score, Object cause) {
    CandidateNode node = nodeRanking.nodes.get(index);
    if (resource.scores[index] == ScoreArrays.NO_SCORE) {
      resource.scores[index] = node.properties.score();
    }
    scoreHistory.add(resource, node, score, cause);
    ScoreArrays.addTo(resource.scores, index, score);
  }

  private void addLocationScore(PlaceableResource resource, int index, int score, Object cause) {
    addScore(resource, index, score, cause);
    switch (resource.scheduledResource.kind()) {
      case PRIMITIVE -> {}
      case GROUP -> {
        if (resource.groupLocationScores == null) {
          resource.groupLocationScores = new int[nodeRanking.nodeCount()];
          Arrays.fill(resource.groupLocationScores, ScoreArrays.NO_SCORE);
        }
        ScoreArrays.addTo(resource.groupLocationScores, index, score);
        for (PlaceableResource member : resource.members) {
          // Members are colocated in a chain, which would count the score again for each of them.
          boolean countsForMember =
              member == resource.members.get(0) || !resource.options.collocated();
          addLocationScore(member, index, countsForMember ? score : 0, cause);
        }
      }
      case CLONE ->
          resource.members.forEach(instance -> addLocationScore(instance, index, score, cause));
      case BUNDLE -> {
        for (PlaceableReplica replica : resource.replicas) {
          addLocationScore(replica.container(), index, score, cause);
          if (replica.address() != null) {
            addLocationScore(replica.address(), index, score, cause);
          }
        }
      }
    }
  }

  private void addColocation(Colocation colocation, boolean configured) {
    if (colocation.score().value() == 0) {
      return;
    }
    ColocationLookup.add(
        new ResourceColocation(
            colocation.id(),
            resourceNamedInConstraint(colocation.dependent()),
            requiredRole(colocation.dependentRole()),
            resourceNamedInConstraint(colocation.primary()),
            requiredRole(colocation.primaryRole()),
            colocation.nodeAttribute(),
            colocation.score().value(),
            colocation.influence(),
            configured,
            colocation.pull().value(),
            colocation.primaryMakesWay()));
  }

  /**
   * Returns the role that a colocation requires. "Started" includes all roles of a running
   * resource, so it becomes {@link Role#UNKNOWN}.
   */
  private static Role requiredRole(@Nullable Role role) {
    return role == null || role == Role.STARTED ? Role.UNKNOWN : role;
  }

  /** Colocates each member of a group with the member before it, as strongly as rules say. */
  private static void colocateGroupMembers(PlaceableResource resource) {
    if (resource.is(ResourceKind.GROUP) && resource.options.groupColocation() > 0) {
      for (int i = 1; i < resource.members.size(); i++) {
        PlaceableResource member = resource.members.get(i);
        PlaceableResource previous = resource.members.get(i - 1);
        ColocationLookup.add(
            ResourceColocation.implied(
                "#group-members",
                member,
                previous,
                resource.options.groupColocation(),
                member.options.critical()));
      }
    }
    resource.members.forEach(PlacementSetup::colocateGroupMembers);
  }

  /**
   * Returns the resource that a constraint names. The name of an instance without its number refers
   * to the clone.
   */
  private PlaceableResource resourceNamedInConstraint(String name) {
    PlaceableResource resource = resourcesById.get(name);
    if (resource != null) {
      return resource;
    }
    PlaceableResource instance = resourcesByBaseName.get(name);
    if (instance == null) {
      throw new IllegalArgumentException("no resource is named `" + name + "`");
    }
    return instance.outermostBelowBundle();
  }

  private PlaceableResource resourceById(String id) {
    PlaceableResource resource = resourcesById.get(id);
    if (resource == null) {
      throw new IllegalArgumentException("no resource is named `" + id + "`");
    }
    return resource;
  }

  private @Nullable PlaceableResource resourceByIdOrNull(String id) {
    return id.isEmpty() ? null : resourceById(id);
  }

  private CandidateNode nodeById(String nodeId) {
    CandidateNode node = nodesById.get(nodeId);
    if (node == null) {
      throw new IllegalArgumentException("no node has the id `" + nodeId + "`");
    }
    return node;
  }
}
