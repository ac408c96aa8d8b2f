package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.fact.Usable;
import dev.drover.model.fact.UsableWhenConnected;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.scheduler.explanation.DecisionTracer.DecisionTrace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Provides what explanations of one decision look up again and again. */
final class ExplanationContext {
  private static final int MIN_TRIALS = 2;
  private static final int MAX_TRIALS = 16;
  private static final int RESOURCES_IN_ALL_TRIALS = 20_000;

  private final DecisionTracer tracer;
  final DecisionTrace trace;
  final Decision decision;
  final ConclusionIndex conclusions;
  final CitationFinder citations;
  final FactWording wording;

  private final Map<String, NodeAssessment> nodesById = new HashMap<>();
  private final Map<String, ResourceAssessment> resourcesById = new HashMap<>();
  private final Map<String, String> parents = new HashMap<>();
  private final Set<String> usableNodes;

  /** The start or probe of each primitive, by the primitive's id. */
  private final Map<String, Action> starts = new HashMap<>();

  private final Map<Integer, List<Action>> actionsBefore = new HashMap<>();

  /** What trials have found out. Explanations of other resources often need the same ones. */
  private final Map<StateReference, Boolean> isDecisive = new ConcurrentHashMap<>();

  private final Map<List<StateReference>, Set<String>> runningWithout = new ConcurrentHashMap<>();

  ExplanationContext(DecisionTracer tracer, DecisionTrace trace) {
    this.tracer = tracer;
    this.trace = trace;
    this.decision = trace.decision();
    this.conclusions = new ConclusionIndex(trace.conclusions());
    decision.assessment().nodes().forEach(node -> nodesById.put(node.id(), node));
    for (ResourceAssessment root : decision.assessment().resources()) {
      root.selfAndDescendants()
          .forEach(
              resource -> {
                resourcesById.put(resource.id(), resource);
                resource.members().forEach(member -> parents.put(member.id(), resource.id()));
              });
    }
    this.citations =
        new CitationFinder(tracer, trace.state().configuration(), conclusions, this::nodeName);
    this.wording = new FactWording(trace.state().status(), conclusions, citations, this::nodeName);
    readTransition(decision.transition());
    this.usableNodes = findUsableNodes();
  }

  /** Finds starts, and the order of actions. A probe counts as a start, which follows it. */
  private void readTransition(TransitionGraph transition) {
    for (Action action : transition.executedActions()) {
      boolean isStart = action.task() == Task.START;
      if (action.resource() != null && (isStart || action.isProbe())) {
        starts.merge(action.resource(), action, (known, other) -> isStart ? other : known);
      }
    }
    for (ActionDependency dependency : transition.dependencies()) {
      if (dependency.isInGraph()) {
        actionsBefore
            .computeIfAbsent(dependency.after(), after -> new ArrayList<>())
            .add(transition.actions().get(dependency.before() - 1));
      }
    }
  }

  /**
   * Returns how many decisions may be made to find out what matters. In a large cluster, each takes
   * seconds.
   */
  int maxTrials() {
    int trials = RESOURCES_IN_ALL_TRIALS / Math.max(1, resourcesById.size());
    return Math.max(MIN_TRIALS, Math.min(MAX_TRIALS, trials));
  }

  /** Returns whether the decision would differ without a part of the cluster state. */
  boolean isDecisive(StateReference reference) {
    return isDecisive.computeIfAbsent(
        reference,
        part -> {
          Decision without =
              tracer.trace(StateReferenceRemover.remove(trace.state(), part)).decision();
          return !without.placements().equals(decision.placements())
              || !without.scores().equals(decision.scores())
              || !without.transition().equals(decision.transition());
        });
  }

  /** Decides again without parts of the cluster state. */
  ExplanationContext decideWithout(List<StateReference> references) {
    ClusterState changed = trace.state();
    for (StateReference reference : references) {
      changed = StateReferenceRemover.remove(changed, reference);
    }
    return new ExplanationContext(tracer, tracer.trace(changed));
  }

  /** Returns the ids of all resources that would run without parts of the cluster state. */
  Set<String> findRunningWithout(List<StateReference> references) {
    return runningWithout.computeIfAbsent(
        List.copyOf(references),
        parts -> {
          ExplanationContext changed = decideWithout(parts);
          return changed.resourcesById.values().stream()
              .filter(changed::isRunningSoon)
              .map(ResourceAssessment::id)
              .collect(Collectors.toSet());
        });
  }

  private Set<String> findUsableNodes() {
    Set<String> usable =
        conclusions.facts(Usable.class).stream().map(Usable::node).collect(Collectors.toSet());
    Set<String> usableWhenConnected =
        conclusions.facts(UsableWhenConnected.class).stream()
            .map(UsableWhenConnected::node)
            .collect(Collectors.toSet());
    for (RemoteConnection connection : conclusions.facts(RemoteConnection.class)) {
      if (placedNode(connection.resource()).isEmpty()) {
        usable.remove(connection.node());
      } else if (usableWhenConnected.contains(connection.node())) {
        usable.add(connection.node());
      }
    }
    return usable;
  }

  /** Returns the name of a node, or its id if the decision does not know it. */
  String nodeName(String id) {
    NodeAssessment node = nodesById.get(id);
    return node == null ? id : node.name();
  }

  Optional<NodeAssessment> node(String id) {
    return Optional.ofNullable(nodesById.get(id));
  }

  /** Returns whether a node can be given resources. */
  boolean isUsable(NodeAssessment node) {
    return usableNodes.contains(node.id());
  }

  /**
   * Returns how often fencing a node has failed, such as {@code has failed twice}; may be empty.
   */
  String describeFencingFailures(String node) {
    int failures =
        trace.state().status().nodes().stream()
            .filter(state -> state.name().equals(node))
            .mapToInt(state -> state.failureCount(NodeState.FENCING_FAILURES))
            .sum();
    return failures == 0
        ? ""
        : "has failed " + (failures == 1 ? "once" : "%d times".formatted(failures));
  }

  Optional<ResourceAssessment> resource(String id) {
    return Optional.ofNullable(resourcesById.get(id));
  }

  /** Returns the ids of a resource and of everything around it, from the inside out. */
  List<String> withAncestors(String resource) {
    List<String> ids = new ArrayList<>();
    for (String id = resource; id != null; id = parents.get(id)) {
      ids.add(id);
    }
    return ids;
  }

  /** Returns the names that constraints may use for a resource or something around it. */
  Set<String> namesInConstraints(String resource) {
    return withAncestors(resource).stream()
        .flatMap(id -> resource(id).stream())
        .flatMap(each -> List.of(each.id(), each.baseName()).stream())
        .collect(Collectors.toSet());
  }

  /** Returns all primitives that a name in a constraint or command refers to. */
  List<ResourceAssessment> primitivesNamed(String name) {
    return decision.assessment().primitivesNamed(name);
  }

  /** Returns the name of the node on which a primitive is placed; empty if it is to be stopped. */
  Optional<String> placedNode(String primitive) {
    ResourcePlacement placement = decision.placements().get(primitive);
    return placement == null || !placement.nextRole().isActive()
        ? Optional.empty()
        : Optional.ofNullable(placement.node());
  }

  /** Returns whether an instance is to be promoted. */
  boolean isPromotedNext(String primitive) {
    ResourcePlacement placement = decision.placements().get(primitive);
    return placement != null && placement.nextRole() == Role.PROMOTED;
  }

  /** Returns whether a primitive runs on the node on which it is placed, or starts there now. */
  boolean isRunningSoon(ResourceAssessment primitive) {
    return placedNode(primitive.id())
        .map(node -> primitive.activeOn().contains(node) || findStart(primitive.id()).isPresent())
        .orElse(false);
  }

  /** Returns the action that starts a primitive, if the transition contains it. */
  Optional<Action> findStart(String primitive) {
    return Optional.ofNullable(starts.get(primitive));
  }

  /** Returns the executed actions that an action waits for. */
  List<Action> actionsBefore(Action action) {
    return actionsBefore.getOrDefault(action.id(), List.of());
  }
}
