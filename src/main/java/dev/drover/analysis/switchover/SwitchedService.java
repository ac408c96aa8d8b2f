package dev.drover.analysis.switchover;

import dev.drover.format.ShellCommand;
import dev.drover.format.report.ChangeSummary;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import dev.drover.simulator.signer.chain.HandoverPreview;
import dev.drover.state.ConfigurationOverride;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells where one decision finds and places a service. A promotable clone is where it is promoted.
 *
 * @param resource the outermost resource
 */
record SwitchedService(Decision decision, ResourceAssessment resource) {
  /** An active instance. Those of an anonymous clone are interchangeable. */
  private record Instance(String primitive, String node, boolean isPromoted) {}

  /** Finds the service that has this name, or contains a resource with it. */
  static Optional<SwitchedService> find(Decision decision, String name) {
    return allIn(decision)
        .filter(service ->
            service.resource.selfAndDescendants().anyMatch(part -> part.baseName().equals(name)))
        .findFirst();
  }

  /** Returns all services of the decision. */
  Stream<SwitchedService> all() {
    return allIn(decision);
  }

  private static Stream<SwitchedService> allIn(Decision decision) {
    return decision.assessment().resources().stream()
        .filter(outermost -> !outermost.removed())
        .map(outermost -> new SwitchedService(decision, outermost));
  }

  /** Returns the same service in another decision about the same resources. */
  SwitchedService in(Decision other) {
    return find(other, name()).orElseThrow();
  }

  String name() {
    return resource.baseName();
  }

  boolean isPromotable() {
    return resource.promotable();
  }

  Set<String> primitiveNames() {
    return resource.primitives().map(ResourceAssessment::baseName).collect(Collectors.toSet());
  }

  /** Returns the nodes that have the service now, in alphabetical order. */
  List<String> presentNodes() {
    return nodesOf(presentInstances());
  }

  /** Returns the nodes that have the service after the decision, in alphabetical order. */
  List<String> nextNodes() {
    return nodesOf(nextInstances());
  }

  /** Returns the primitives that are active after the decision. */
  Set<String> nextPrimitives() {
    return nextInstances().stream().map(Instance::primitive).collect(Collectors.toSet());
  }

  /** Returns where the decision runs a primitive, which may be part of another service. */
  List<String> placedNodesOf(String primitive) {
    return decision.assessment().primitivesNamed(primitive).stream()
        .flatMap(instance -> Stream.ofNullable(decision.placements().get(instance.id())))
        .filter(placement -> placement.nextRole().isActive())
        .flatMap(placement -> Stream.ofNullable(placement.node()))
        .toList();
  }

  /** Whether all its instances are where the decision wants them. */
  boolean isAtRest() {
    return presentInstances().equals(nextInstances())
        && resource.primitives().noneMatch(each -> each.failed() || isChanging(each));
  }

  /** Whether it is active on a node, where none of its instances has failed or is changing. */
  boolean runsProperlyOn(String node) {
    List<ResourceAssessment> there =
        resource.primitives().filter(each -> each.activeOn().contains(node)).toList();
    return !there.isEmpty() && there.stream().noneMatch(each -> each.failed() || isChanging(each));
  }

  /** Returns where its first primitive last started or was promoted successfully. */
  Optional<Location> findLastLocation(ClusterState state) {
    Map<String, Location> locations = state.status().memory().locations();
    return resource
        .primitives()
        .flatMap(each -> Stream.ofNullable(locations.get(each.baseName())))
        .findFirst();
  }

  /** Whether another decision gives its instances the same nodes and roles. */
  boolean isPlacedAlikeIn(Decision other) {
    return nextInstances().equals(in(other).nextInstances());
  }

  /** Whether the decision wants a change of the service that it cannot carry out. */
  boolean isBlocked() {
    Set<String> ids = resource.primitives().map(ResourceAssessment::id).collect(Collectors.toSet());
    return ChangeSummary.of(decision).stream()
        .anyMatch(change ->
            change instanceof ResourceChange own
                && own.blocked()
                && ids.contains(own.resource())
                && (own.nextRole() == Role.PROMOTED || !isPromotable()));
  }

  /**
   * Returns the handover that the service waits for on a node: its own, or another that blocks it.
   */
  Optional<HandoverWait> findHandover(String node) {
    return HandoverPreview.waitsOf(decision).stream()
        .filter(wait -> wait.node().equals(node))
        .filter(wait -> primitiveNames().contains(wait.resource()) || isBlocked())
        .findFirst();
  }

  /** Whether a rule lets a part of the service wait for a time before it may use a node. */
  boolean isHeldBackFrom(String node) {
    return decision.executionPolicy().timedWaits().waits().stream()
        .filter(wait -> wait.node() == null || node.equals(wait.node()))
        .anyMatch(wait ->
            resource
                .selfAndDescendants()
                .anyMatch(part -> List.of(part.id(), part.baseName()).contains(wait.resource())));
  }

  /** Returns why the decision does not give the service to a node, with a hint if there is one. */
  Optional<String> explainObstacle(String node) {
    return suitabilityOf(node)
        .flatMap(each -> Stream.ofNullable(each.promotionObstacle()))
        .findFirst()
        .map(cause ->
            "`%s` is not promoted on `%s`: %s%nhint: see `drover why --full %s`"
                .formatted(name(), node, cause, ShellCommand.quote(name())))
        .or(() ->
            decision
                .explanation()
                .explainMove(name(), node, Score.INFINITY, isPromotable())
                .map(StateReferenceCommands::describe));
  }

  /** Returns {@link #explainObstacle}, or else where to look for the cause. */
  String describeObstacle(String node) {
    return explainObstacle(node)
        .orElse(
            "%s is not fit for %s%nhint: see `drover why --full %s`"
                .formatted(node, name(), ShellCommand.quote(name())));
  }

  /** Whether a node's promotion score is INFINITY, as by the stickiness of a dependent. */
  boolean hasInfinitePromotionScore(String node) {
    return suitabilityOf(node).anyMatch(each -> Score.INFINITY.equals(each.promotionScore()));
  }

  private Stream<NodeSuitability> suitabilityOf(String node) {
    return decision.explanation().explainBriefly(name()).stream()
        .flatMap(explanation -> explanation.nodes().stream())
        .filter(each -> each.node().equals(node));
  }

  /** Returns the override that gives a node a score for the service. */
  ConfigurationOverride toOverride(String node, Score score) {
    return new ConfigurationOverride(
            ConfigurationOverride.Kind.LOCATION, name(), node, String.valueOf(score))
        .withRole(isPromotable() ? Role.PROMOTED : null);
  }

  /** Returns the bans that leave the service only one node. */
  List<ConfigurationOverride> toBansExcept(String target) {
    return decision.assessment().nodes().stream()
        .map(NodeAssessment::name)
        .filter(node -> !node.equals(target))
        .map(node -> toOverride(node, Score.MINUS_INFINITY))
        .toList();
  }

  /** Returns a clause such as {@code db-clone is promoted on node2}. */
  String describePresence() {
    List<String> nodes = presentNodes();
    return "%s %s on %s"
        .formatted(
            name(),
            isPromotable() ? "is promoted" : "runs",
            nodes.isEmpty() ? "no node" : String.join(", ", nodes));
  }

  /** Returns what the decision does, as in "the scores would {@code move it to node1}". */
  String describeDeparture() {
    List<String> nodes = nextNodes();
    if (nodes.isEmpty()) {
      return isPromotable() ? "demote it" : "stop it";
    }
    return "move it back to " + String.join(", ", nodes);
  }

  static boolean isChanging(ResourceAssessment primitive) {
    return primitive.pending() != null && primitive.pending().task() != Task.MONITOR;
  }

  private List<String> nodesOf(Set<Instance> instances) {
    return instances.stream()
        .filter(instance -> instance.isPromoted() || !isPromotable())
        .map(Instance::node)
        .distinct()
        .sorted()
        .toList();
  }

  private Set<Instance> presentInstances() {
    Set<Instance> instances = new HashSet<>();
    for (ResourceAssessment primitive : resource.primitives().toList()) {
      for (String node : primitive.activeOn()) {
        Role role = primitive.roles().getOrDefault(node, primitive.role());
        instances.add(new Instance(primitive.baseName(), node, role == Role.PROMOTED));
      }
    }
    return instances;
  }

  private Set<Instance> nextInstances() {
    Set<Instance> instances = new HashSet<>();
    for (ResourceAssessment primitive : resource.primitives().toList()) {
      ResourcePlacement next = decision.placements().get(primitive.id());
      if (next != null && next.node() != null && next.nextRole().isActive()) {
        instances.add(
            new Instance(primitive.baseName(), next.node(), next.nextRole() == Role.PROMOTED));
      }
    }
    return instances;
  }
}
