package dev.drover.daemon.switchover;

import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
    return decision.assessment().resources().stream()
        .filter(outermost -> !outermost.removed())
        .filter(
            outermost ->
                outermost.selfAndDescendants().anyMatch(part -> part.baseName().equals(name)))
        .findFirst()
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

  /** Whether all its instances are where the decision wants them. */
  boolean isAtRest() {
    return presentInstances().equals(nextInstances())
        && resource.primitives().noneMatch(each -> each.failed() || isChanging(each));
  }

  /** Whether a rule lets a part of the service wait for a time before it may use a node. */
  boolean isHeldBackFrom(String node) {
    return decision.executionPolicy().timedWaits().waits().stream()
        .filter(wait -> wait.node() == null || node.equals(wait.node()))
        .anyMatch(
            wait ->
                resource
                    .selfAndDescendants()
                    .anyMatch(
                        part -> List.of(part.id(), part.baseName()).contains(wait.resource())));
  }

  /** Returns why the decision does not give the service to a node, with a hint if there is one. */
  Optional<String> explainObstacle(String node) {
    return decision
        .explanation()
        .explainMove(name(), node, Score.INFINITY, isPromotable())
        .map(StateReferenceCommands::describe);
  }

  /** Whether a node's promotion score is INFINITY, as by the stickiness of a dependent. */
  boolean hasInfinitePromotionScore(String node) {
    return decision.explanation().explainBriefly(name()).stream()
        .flatMap(explanation -> explanation.nodes().stream())
        .anyMatch(each -> each.node().equals(node) && Score.INFINITY.equals(each.promotionScore()));
  }

  /** Returns the override that gives a node a score for the service. */
  ConfigurationOverride toOverride(String node, Score score) {
    return new ConfigurationOverride(
            ConfigurationOverride.Kind.LOCATION, name(), node, String.valueOf(score))
        .withRole(isPromotable() ? Role.PROMOTED : null);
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

  private static boolean isChanging(ResourceAssessment primitive) {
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
