package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Style;
import dev.drover.explanation.signer.ExplainedDecision;
import dev.drover.explanation.signer.HandoverExplainer;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.fact.RequiredCapacity;
import dev.drover.model.fact.Usable;
import dev.drover.model.fact.UsableWhenConnected;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment.Replica;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.Refusal;
import dev.drover.model.task.Task;
import dev.drover.rules.Conclusion;
import dev.drover.scheduler.DecisionTracer;
import dev.drover.scheduler.DecisionTracer.DecisionTrace;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.placement.ScoreHistory;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Provides what explanations of one decision look up again and again. */
final class ExplanationContext implements ExplainedDecision {
  private static final int MIN_TRIALS = 2;
  private static final int MAX_TRIALS = 16;
  private static final int RESOURCES_IN_ALL_TRIALS = 20_000;

  /** The number of resources after which a chain of causes is not followed one by one. */
  private static final int MAX_CHAIN = 16;

  private final DecisionTracer tracer;
  final DecisionTrace trace;
  final Decision decision;
  final ConclusionIndex conclusions;
  final CitationFinder citations;

  final FactExplainer facts = new FactExplainer(this);
  final HoldFinder holds = new HoldFinder(this);
  final ScoreReader scores = new ScoreReader(this);
  final PastEventFinder past = new PastEventFinder(this);
  final FencingExplainer fencing = new FencingExplainer(this);
  final NodeObstacleFinder obstacles = new NodeObstacleFinder(this);
  final PlacementExplainer placements = new PlacementExplainer(this);
  final PromotionExplainer promotions = new PromotionExplainer(this);
  final BlockedActionExplainer blocked = new BlockedActionExplainer(this);
  final StoppedResourceExplainer stopped = new StoppedResourceExplainer(this);
  final ActiveResourceExplainer active = new ActiveResourceExplainer(this);
  final CheckFailureFinder checks = new CheckFailureFinder(this);
  final NodeHealthExplainer health = new NodeHealthExplainer(this);
  final HandoverExplainer handovers = new HandoverExplainer(this);
  final RelatedRuleFinder relatedRules = new RelatedRuleFinder(this);
  final FailureResponseFinder responses = new FailureResponseFinder(this);
  final NodeModeFinder modes = new NodeModeFinder(this);
  final DeadlockFinder deadlocks;
  final Style style;

  /** The decisions that are known to have led to this one, oldest first. */
  final List<Decision> earlier;

  /** The error of the latest attempt to fence each node, as far as it is known. */
  final Map<String, String> fencingErrors;

  private final Map<String, NodeAssessment> nodesById = new HashMap<>();
  private final Map<String, ResourceAssessment> resourcesById = new HashMap<>();

  /** Each resource by its id, and the instances of a clone also by their common name. */
  private final Map<String, List<ResourceAssessment>> resourcesByName = new HashMap<>();

  private final Map<String, String> parents = new HashMap<>();
  private final Map<String, String> bundlesByNode = new HashMap<>();
  private final Map<String, List<SettingSet>> utilization = new HashMap<>();
  private final Set<String> usableNodes;
  final Set<String> onlineNodes;

  /** The names without instance number of all primitives that certainly run. */
  private final Set<String> activeNames;

  /** The executed actions of each resource, by the resource's id. */
  private final Map<String, List<Action>> actionsByResource = new HashMap<>();

  /** The node whose fencing each action waits for, by the id of the action. */
  private final Map<Integer, String> awaitedFencings = new HashMap<>();

  private final Set<String> fencedNodes = new HashSet<>();

  private final Map<Integer, List<Action>> actionsBefore = new HashMap<>();
  private final Map<Integer, List<Integer>> actionsAfter = new HashMap<>();

  /** What trials have found out. Explanations of other resources often need the same ones. */
  private final Map<StateReference, Boolean> isDecisive = new ConcurrentHashMap<>();

  private final Map<List<StateReference>, Set<String>> runningWithout = new ConcurrentHashMap<>();

  ExplanationContext(
      DecisionTracer tracer,
      DecisionTrace trace,
      Map<String, String> fencingErrors,
      Style style,
      List<Decision> earlier) {
    this.style = style;
    this.earlier = earlier;
    this.fencingErrors = fencingErrors;
    this.tracer = tracer;
    this.trace = trace;
    this.decision = trace.decision();
    this.conclusions = new ConclusionIndex(trace.conclusions());
    decision.assessment().nodes().forEach(node -> nodesById.put(node.id(), node));
    for (ResourceAssessment root : decision.assessment().resources()) {
      BundleAssessment bundle = root.bundle();
      if (bundle != null) {
        bundle.replicas().stream()
            .map(Replica::connection)
            .filter(Objects::nonNull)
            .forEach(node -> bundlesByNode.put(node, root.id()));
      }
      for (ResourceAssessment resource : root.selfAndDescendants().toList()) {
        resourcesById.put(resource.id(), resource);
        Stream.of(resource.id(), resource.baseName())
            .distinct()
            .forEach(name ->
                resourcesByName.computeIfAbsent(name, first -> new ArrayList<>()).add(resource));
        resource.members().forEach(member -> parents.put(member.id(), resource.id()));
      }
    }
    this.citations = new CitationFinder(tracer, trace.state(), conclusions, this::nodeName);
    this.onlineNodes = StoppedResourceExplainer.findOnlineNodes(decision);
    this.activeNames =
        decision
            .assessment()
            .primitives()
            .filter(this::isActive)
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toSet());
    readTransition(decision.transition());
    this.usableNodes = findUsableNodes();
    this.deadlocks = new DeadlockFinder(this, actionsAfter);
    Stream<ResourceConfig> configured = trace.state().configuration().allResources();
    configured.forEach(resource -> utilization.put(resource.id(), resource.utilization()));
  }

  /** Returns the names of the capacities that a primitive uses. */
  Stream<String> capacitiesUsedBy(ResourceAssessment primitive) {
    return Stream.concat(
        conclusions
            .about(primitive.id(), RequiredCapacity.class, RequiredCapacity::resource)
            .filter(required -> required.amount() > 0)
            .map(RequiredCapacity::name),
        utilization.getOrDefault(primitive.baseName(), List.of()).stream()
            .flatMap(set -> set.values().entrySet().stream())
            .filter(amount -> !amount.getValue().equals("0"))
            .map(Map.Entry::getKey));
  }

  /** Finds the safety gate's refusal of an action. */
  Optional<Refusal> findRefusal(Action action) {
    String resource = InstanceName.primitiveOf(String.valueOf(action.resource()));
    return trace.state().status().nodes().stream()
        .filter(node -> node.name().equals(action.node()))
        .flatMap(node -> Refusal.of(node).stream())
        .filter(refusal -> resource.equals(InstanceName.primitiveOf(refusal.resource())))
        .filter(refusal -> refusal.task().equals(action.task()))
        .findFirst();
  }

  /** Finds the actions of each resource, and what actions wait for. */
  private void readTransition(TransitionGraph transition) {
    for (ActionDependency dependency : transition.dependencies()) {
      Action first = transition.actions().get(dependency.before() - 1);
      if (dependency.isInGraph()) {
        actionsBefore.computeIfAbsent(dependency.after(), after -> new ArrayList<>()).add(first);
        actionsAfter
            .computeIfAbsent(dependency.before(), before -> new ArrayList<>())
            .add(dependency.after());
      }
    }
    for (Action action : transition.executedActions()) {
      String resource = action.resource();
      String node = action.node();
      if (resource != null) {
        actionsByResource.computeIfAbsent(resource, id -> new ArrayList<>()).add(action);
      } else if (node != null && action.kind() == Action.ExecutorKind.FENCE && isUnclean(node)) {
        fencedNodes.add(node);
        Deque<Integer> toVisit = new ArrayDeque<>(List.of(action.id()));
        while (!toVisit.isEmpty()) {
          for (int after : actionsAfter.getOrDefault(toVisit.remove(), List.of())) {
            if (awaitedFencings.putIfAbsent(after, node) == null) {
              toVisit.add(after);
            }
          }
        }
      }
    }
  }

  private boolean isUnclean(String node) {
    return decision.assessment().findNode(node).map(NodeAssessment::uncleanReason).isPresent();
  }

  /** Returns whether the transition fences a node. Unfencing does not count. */
  boolean isFenced(NodeAssessment node) {
    return fencedNodes.contains(node.name());
  }

  /** Returns the node whose fencing an action waits for, directly or through other actions. */
  Optional<NodeAssessment> findAwaitedFencing(Action action) {
    return Optional.ofNullable(awaitedFencings.get(action.id()))
        .flatMap(decision.assessment()::findNode);
  }

  /** Adds to a reason the cluster option that decided, with its value. */
  Reason byOption(Reason reason, String name) {
    return conclusions
        .about(name, ClusterOption.class, ClusterOption::name)
        .findFirst()
        .map(option -> reason.by(name, option.value()))
        .orElse(reason);
  }

  /** Returns whether a primitive certainly runs. */
  boolean isActive(ResourceAssessment primitive) {
    return StoppedResourceExplainer.isActive(primitive, onlineNodes);
  }

  boolean hasActiveInstance(ResourceAssessment primitive) {
    return activeNames.contains(primitive.baseName());
  }

  /** Returns the limits of a clone. */
  Optional<CloneOptions> optionsOf(ResourceAssessment clone) {
    return conclusions.about(clone.id(), CloneOptions.class, CloneOptions::resource).findFirst();
  }

  ScoreHistory.NodeResult scoreOf(String primitive, NodeAssessment node) {
    return trace.scores().result(primitive, node.id());
  }

  /** Returns the last operation of a resource on the node with an id that passes a test. */
  Optional<OperationRecord> findLastOperation(
      String resource, String node, Predicate<OperationRecord> test) {
    String name = InstanceName.primitiveOf(resource);
    return trace.state().status().nodes().stream()
        .filter(state -> state.id().equals(node))
        .flatMap(state -> state.history().stream())
        .filter(history -> history.primitive().equals(name))
        .flatMap(history -> history.operations().stream())
        .filter(test)
        .max(
            Comparator.comparingLong(OperationRecord::lastChange)
                .thenComparingInt(OperationRecord::callId));
  }

  /** Returns the permanent and transient attributes of a node. */
  Map<String, String> attributesOf(NodeAssessment node) {
    NodeEntry entry = trace.nodes().byId(node.id());
    return entry == null ? Map.of() : entry.attributes();
  }

  /** Returns what a node reported last. */
  Optional<NodeState> reportOf(NodeAssessment node) {
    return Optional.ofNullable(trace.nodes().byId(node.id())).map(NodeEntry::report);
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
    return new ExplanationContext(tracer, tracer.trace(changed), fencingErrors, style, List.of());
  }

  /** Returns the ids of all resources that would run without parts of the cluster state. */
  Set<String> findRunningWithout(List<StateReference> references) {
    return runningWithout.computeIfAbsent(
        List.copyOf(references),
        parts -> {
          ExplanationContext changed = decideWithout(parts);
          return changed.resourcesById.values().stream()
              .filter(each -> changed.isRunningSoon(each) && !changed.isBlockedAfterProbe(each))
              .filter(
                  each -> changed.findStart(each.id()).flatMap(changed.deadlocks::find).isEmpty())
              .map(ResourceAssessment::id)
              .collect(Collectors.toSet());
        });
  }

  /** A probe comes before a start, but proves nothing if that start is blocked. */
  private boolean isBlockedAfterProbe(ResourceAssessment primitive) {
    return primitive.activeOn().isEmpty()
        && findAction(primitive.id(), Task.START).isEmpty()
        && blocked
            .findBlocker(primitive, Role.STARTED, new HashSet<>())
            .filter(blocker -> !blocker.isStarting())
            .isPresent();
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

  /**
   * Returns the nodes that matter for a resource: those of its bundle, or all outside of bundles.
   */
  List<NodeAssessment> nodesFor(ResourceAssessment resource) {
    ResourceAssessment outermost = outermost(resource);
    boolean isBundled =
        outermost.bundle() != null
            && withAncestors(resource.id()).stream()
                .flatMap(id -> resource(id).stream())
                .anyMatch(each -> each.kind() == ResourceKind.CLONE);
    return decision.assessment().nodes().stream()
        .filter(node ->
            Objects.equals(bundlesByNode.get(node.name()), isBundled ? outermost.id() : null))
        .toList();
  }

  /** Returns whether a node can be given resources. */
  boolean isUsable(NodeAssessment node) {
    return usableNodes.contains(node.id());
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

  @Override
  public <T> Stream<T> applyingTo(String resource, Class<T> type, Function<T, String> subjectOf) {
    return withAncestors(resource).stream().flatMap(id -> conclusions.about(id, type, subjectOf));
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
    return resourcesByName.getOrDefault(name, List.of()).stream()
        .flatMap(ResourceAssessment::primitives)
        .distinct()
        .toList();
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
        .map(node ->
            primitive.activeOn().contains(node) && findAction(primitive.id(), Task.STOP).isEmpty()
                || findStart(primitive.id()).isPresent()
                || findAction(primitive.id(), Task.MIGRATE_FROM).isPresent())
        .orElse(false);
  }

  /** Returns the action that starts a primitive, or else a probe, which a start may follow. */
  Optional<Action> findStart(String primitive) {
    return findAction(primitive, Task.START)
        .or(() -> actionsOf(primitive).filter(Action::isProbe).findFirst());
  }

  /** Returns an action of a resource that the transition carries out. */
  Optional<Action> findAction(String resource, Task task) {
    return actionsOf(resource).filter(action -> action.task() == task).findFirst();
  }

  private Stream<Action> actionsOf(String resource) {
    return actionsByResource.getOrDefault(resource, List.of()).stream();
  }

  /** Returns the promotable clone that a name refers to: itself, its bundle, or a part of it. */
  Optional<ResourceAssessment> findPromotableClone(String name) {
    return primitivesNamed(name).stream()
        .flatMap(primitive -> withAncestors(primitive.id()).stream())
        .flatMap(id -> resource(id).stream())
        .filter(each -> each.kind() == ResourceKind.CLONE && each.promotable())
        .findFirst();
  }

  /**
   * Returns where a chain of causes continues. A long one skips to the first member of a group that
   * passes a test, and a very long one ends.
   *
   * @param length the number of resources in the chain so far
   */
  Optional<ResourceAssessment> nextInChain(
      ResourceAssessment next, int length, Predicate<ResourceAssessment> test) {
    if (length < MAX_CHAIN) {
      return Optional.of(next);
    }
    return parentOf(next)
        .filter(parent -> parent.kind() == ResourceKind.GROUP)
        .flatMap(group -> group.primitives().filter(test).findFirst())
        .or(() -> Optional.of(next))
        .filter(found -> length < 2 * MAX_CHAIN);
  }

  Optional<ResourceAssessment> parentOf(ResourceAssessment resource) {
    return Optional.ofNullable(parents.get(resource.id())).flatMap(this::resource);
  }

  /** Returns the group, clone or bundle that is or contains a resource, or else the resource. */
  ResourceAssessment outermost(ResourceAssessment resource) {
    List<String> ids = withAncestors(resource.id());
    return resource(ids.get(ids.size() - 1)).orElse(resource);
  }

  /** Returns the executed actions that an action waits for. */
  List<Action> actionsBefore(Action action) {
    return actionsBefore.getOrDefault(action.id(), List.of());
  }

  Optional<NodeAssessment> nodeNamed(String name) {
    return decision.assessment().findNode(name);
  }

  @Override
  public boolean isPlacedOn(String primitive, String node) {
    return placedNode(primitive).filter(node::equals).isPresent();
  }

  /** See {@link ConclusionIndex#about}. */
  @Override
  public <T> Stream<T> factsAbout(String subject, Class<T> type, Function<T, String> subjectOf) {
    return conclusions.about(subject, type, subjectOf);
  }

  @Override
  public <T> Stream<T> sourcesOf(Object fact, Class<T> type) {
    return conclusions.sources(fact, type);
  }

  @Override
  public Instant now() {
    return trace.now();
  }

  @Override
  public List<HandoverWait> handoverWaits() {
    return decision.executionPolicy().timedWaits().handovers();
  }

  boolean isFromPolicy(Conclusion conclusion) {
    return citations.isFromPolicy(conclusion.rule());
  }
}
