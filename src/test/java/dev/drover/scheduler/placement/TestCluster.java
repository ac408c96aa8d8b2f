package dev.drover.scheduler.placement;

import static dev.drover.scheduler.placement.PlacementOptionsBuilder.defaults;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.PlacementStrategy;
import dev.drover.scheduler.placement.PlacementInput.NodePreference;
import dev.drover.scheduler.placement.PlacementInput.PlacementNode;
import dev.drover.scheduler.placement.PlacementInput.PlacementOptions;
import dev.drover.scheduler.placement.PlacementInput.PlacementRestriction;
import dev.drover.scheduler.placement.PlacementInput.PromotionScore;
import dev.drover.scheduler.placement.ResourcePlacer.PlacementResult;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Builds the input of placement for tests. The id of each node is its name. */
final class TestCluster {
  static final PlacementStrategy FEWEST_RESOURCES = new PlacementStrategy(false, false, true);

  private static final AtomicInteger RESOURCE_NUMBERS = new AtomicInteger();

  final List<PlacementNode> nodes = new ArrayList<>();
  final List<ScheduledResource> roots = new ArrayList<>();
  final Map<String, PrimitiveState> primitiveStates = new LinkedHashMap<>();
  final Map<String, PlacementOptions> options = new LinkedHashMap<>();
  final List<NodePreference> preferences = new ArrayList<>();
  final List<PromotionScore> promotionScores = new ArrayList<>();
  final List<NodePreference> promotedPreferences = new ArrayList<>();
  final List<Colocation> colocations = new ArrayList<>();
  final List<Colocation> impliedColocations = new ArrayList<>();
  final Map<String, List<BundleReplica>> replicasByBundle = new LinkedHashMap<>();
  PlacementStrategy strategy = FEWEST_RESOURCES;

  static ScheduledResource createResource(
      String id,
      String baseName,
      ResourceKind kind,
      @Nullable ScheduledResource parent,
      @Nullable CloneOptions cloneOptions) {
    return new ScheduledResource(
        nextResourceNumber(), id, baseName, kind, null, parent, cloneOptions, false, Map.of());
  }

  static int nextResourceNumber() {
    return RESOURCE_NUMBERS.getAndIncrement();
  }

  static TestCluster withNodes(String... names) {
    TestCluster cluster = new TestCluster();
    for (String name : names) {
      cluster.node(name, true, Map.of(), Map.of());
    }
    return cluster;
  }

  TestCluster node(
      String name, boolean canRun, Map<String, String> attributes, Map<String, Integer> capacity) {
    nodes.add(
        new PlacementNode(
            name, name, canRun, canRun, false, null, null, attributes, capacity, 0, true));
    return this;
  }

  TestCluster primitive(String... ids) {
    for (String id : ids) {
      roots.add(createResource(id, id, ResourceKind.PRIMITIVE, null, null));
    }
    return this;
  }

  TestCluster group(String id, String... members) {
    roots.add(group(id, "", null, members));
    return this;
  }

  static ScheduledResource group(
      String id, String suffix, @Nullable ScheduledResource parent, String... members) {
    ScheduledResource group = createResource(id + suffix, id, ResourceKind.GROUP, parent, null);
    for (String member : members) {
      createResource(member + suffix, member, ResourceKind.PRIMITIVE, group, null);
    }
    return group;
  }

  TestCluster clone(String id, CloneOptions cloneOptions, String primitive) {
    ScheduledResource clone = createResource(id, id, ResourceKind.CLONE, null, cloneOptions);
    for (int i = 0; i < cloneOptions.max(); i++) {
      createResource(primitive + ":" + i, primitive, ResourceKind.PRIMITIVE, clone, null);
    }
    roots.add(clone);
    return this;
  }

  TestCluster active(String id, Role role, String... nodeIds) {
    Map<String, Role> roles = new LinkedHashMap<>();
    for (String node : nodeIds) {
      roles.put(node, role);
    }
    primitiveStates.put(
        id,
        new PrimitiveState(
            role, List.of(nodeIds), roles, true, false, false, false, false, true, null, null));
    return this;
  }

  TestCluster prefers(String id, String node, String score) {
    preferences.add(
        new NodePreference(
            id, node, score(score), NodePreference.PreferenceScope.LOCATION_CONSTRAINT, "test"));
    return this;
  }

  /** Lets a resource avoid a node; {@code scope} says whether others leave the node first. */
  TestCluster avoids(String id, String node, NodePreference.PreferenceScope scope) {
    preferences.add(new NodePreference(id, node, score("0"), scope, "test"));
    return this;
  }

  TestCluster promotionScore(String id, String node, String score) {
    promotionScores.add(new PromotionScore(id, node, score(score)));
    return this;
  }

  TestCluster colocate(String dependent, String primary, String score) {
    return colocate(dependent, null, primary, null, Colocation.NODE, score);
  }

  TestCluster colocate(
      String dependent,
      @Nullable Role dependentRole,
      String primary,
      @Nullable Role primaryRole,
      String attribute,
      String score) {
    String id = dependent + "-with-" + primary;
    colocations.add(
        new Colocation(
            id, dependent, dependentRole, primary, primaryRole, attribute, score(score), true));
    return this;
  }

  TestCluster priority(String id, int priority) {
    return options(id, defaults().priority(priority).build());
  }

  TestCluster restrict(String id, PlacementRestriction restriction) {
    return options(id, defaults().restriction(restriction).build());
  }

  TestCluster requireCapacity(String id, Map<String, Integer> capacity) {
    return options(id, defaults().capacity(capacity).build());
  }

  TestCluster limitRole(String id, Role role) {
    return options(id, defaults().roleLimit(role).build());
  }

  TestCluster options(String id, PlacementOptions placementOptions) {
    options.put(id, placementOptions);
    return this;
  }

  private <T> ValuesByResource<T> toResourceMap(Map<String, T> byId) {
    ValuesByResource<T> byResource = new ValuesByResource<>();
    roots.stream()
        .flatMap(ScheduledResource::withDescendants)
        .filter(resource -> byId.containsKey(resource.id()))
        .forEach(resource -> byResource.put(resource, byId.get(resource.id())));
    return byResource;
  }

  PlacementInput input() {
    return new PlacementInput(
        nodes,
        roots,
        toResourceMap(primitiveStates),
        toResourceMap(options),
        preferences,
        promotionScores,
        promotedPreferences,
        colocations,
        impliedColocations,
        replicasByBundle,
        strategy,
        true);
  }

  PlacementResult place() {
    return new ResourcePlacer().place(input(), new ScoreHistory(true));
  }

  Placement place(String primitive) {
    return place().placements().getOrDefault(primitive, Placement.NONE);
  }

  /** Returns every primitive's node and role in one line, such as {@code a@n1 b@-}. */
  String describePlacement() {
    StringBuilder text = new StringBuilder();
    place()
        .placements()
        .forEach(
            (id, place) -> {
              String role =
                  place.role() == Role.STARTED || place.node() == null
                      ? ""
                      : "/" + place.role().label();
              text.append(id)
                  .append('@')
                  .append(place.node() == null ? "-" : place.node())
                  .append(role)
                  .append(' ');
            });
    return text.toString().strip();
  }

  private static Score score(String text) {
    return Score.parse(text).orElseThrow();
  }
}
