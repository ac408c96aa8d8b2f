package dev.drover.scheduler.ordering;

import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.CloneOptionsBuilder;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ColocationPair;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.ActionOrderer.OrderedActions;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.PrimitiveStateBuilder;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds a small cluster, its actions and dependencies, and orders them. */
public final class OrderingFixture {
  private final List<ScheduledResource> roots = new ArrayList<>();
  private final Map<String, ScheduledResource> resourcesById = new LinkedHashMap<>();
  private final ValuesByResource<PrimitiveState> primitiveStates = new ValuesByResource<>();
  private final Map<String, Placement> placements = new HashMap<>();
  private final Map<String, NodeAvailability> nodes = new LinkedHashMap<>();
  final Set<String> migratable = new HashSet<>();
  public final Set<String> requiringNothing = new HashSet<>();
  public final Map<String, String> startBlockReasons = new HashMap<>();
  final Map<String, List<BundleReplica>> bundles = new HashMap<>();
  private final List<Colocation> colocations = new ArrayList<>();
  final List<TaskDependency> taskDependencies = new ArrayList<>();
  final OrderingInput orderingInput =
      new OrderingInput(
          roots,
          resourcesById,
          primitiveStates,
          placements,
          nodes,
          migratable,
          requiringNothing,
          startBlockReasons,
          bundles,
          colocations);
  public final ActionRegistry actions = new ActionRegistry(orderingInput);

  public OrderingFixture(String... nodeNames) {
    for (String name : nodeNames) {
      addNode(name);
    }
  }

  void addNode(String name) {
    addNode(name, true);
  }

  public void addOfflineNode(String name) {
    addNode(name, false);
  }

  private void addNode(String name, boolean online) {
    nodes.put(
        name,
        new NodeAvailability(name, name, NodeKind.MEMBER, online, false, false, false, true, null));
  }

  public ScheduledResource addPrimitive(String id, @Nullable ScheduledResource parent) {
    String baseName = id.contains(":") ? id.substring(0, id.indexOf(':')) : id;
    return addResource(
        new ScheduledResource(
            resourcesById.size(),
            id,
            baseName,
            ResourceKind.PRIMITIVE,
            null,
            parent,
            null,
            false,
            Map.of()));
  }

  public ScheduledResource addPrimitive(String id) {
    return addPrimitive(id, null);
  }

  ScheduledResource addGroup(String id, @Nullable ScheduledResource parent) {
    return addResource(
        new ScheduledResource(
            resourcesById.size(), id, id, ResourceKind.GROUP, null, parent, null, false, Map.of()));
  }

  ScheduledResource addBundle(String id) {
    return addResource(
        new ScheduledResource(
            resourcesById.size(), id, id, ResourceKind.BUNDLE, null, null, null, false, Map.of()));
  }

  ScheduledResource addClone(
      String id, CloneOptionsBuilder options, @Nullable ScheduledResource parent) {
    CloneOptions cloneOptions = options.build();
    return addResource(
        new ScheduledResource(
            resourcesById.size(),
            id,
            id,
            ResourceKind.CLONE,
            null,
            parent,
            cloneOptions,
            false,
            Map.of()));
  }

  private ScheduledResource addResource(ScheduledResource scheduledResource) {
    resourcesById.put(scheduledResource.id(), scheduledResource);
    if (scheduledResource.parent() == null) {
      roots.add(scheduledResource);
    }
    return scheduledResource;
  }

  void setActive(ScheduledResource scheduledResource, String node) {
    setState(scheduledResource, PrimitiveStateBuilder.activeOn(node));
  }

  public void setState(ScheduledResource scheduledResource, PrimitiveStateBuilder state) {
    primitiveStates.put(scheduledResource, state.build());
  }

  void place(ScheduledResource scheduledResource, String node) {
    placements.put(scheduledResource.id(), new Placement(node, Role.STARTED));
  }

  void colocate(ScheduledResource dependent, ScheduledResource primary) {
    colocate(dependent, primary, Score.INFINITY, true);
  }

  void colocate(
      ScheduledResource dependent,
      ScheduledResource primary,
      Score score,
      boolean dependentNeedsPrimary) {
    colocations.add(
        new ColocationPair(
                "c", dependent.id(), null, primary.id(), null, Colocation.NODE, score, null)
            .withInfluence(true)
            .withPrimaryNeeded(dependentNeedsPrimary));
  }

  public ActionDraft start(ScheduledResource scheduledResource, String node, boolean required) {
    place(scheduledResource, node);
    return actions.findOrCreate(scheduledResource, Task.START, 0, node, required);
  }

  public ActionDraft stop(ScheduledResource scheduledResource, String node, boolean required) {
    return actions.findOrCreate(scheduledResource, Task.STOP, 0, node, required);
  }

  void addDependency(
      ScheduledResource first,
      String firstTask,
      ScheduledResource then,
      String thenTask,
      DependencyType dependencyType,
      DependencyType... more) {
    taskDependencies.add(
        TaskDependency.of(
            first, TaskName.of(firstTask), then, TaskName.of(thenTask), dependencyType, more));
  }

  OrderedActions orderActions() {
    return ActionOrderer.order(actions, taskDependencies, orderingInput, actionDraft -> Map.of());
  }

  TransitionGraph transitionGraph() {
    return orderActions().transitionGraph();
  }

  /** Returns the executed actions as {@code key node}, sorted. */
  static Set<String> executedActions(TransitionGraph transitionGraph) {
    Set<String> names = new TreeSet<>();
    transitionGraph.executedActions().forEach(action -> names.add(name(action)));
    return names;
  }

  /** Returns the dependencies, sorted; those that are only shown begin with "not". */
  static Set<String> dependencies(TransitionGraph transitionGraph) {
    Set<String> names = new TreeSet<>();
    transitionGraph
        .dependencies()
        .forEach(
            actionDependency ->
                names.add(
                    (actionDependency.isInGraph() ? "" : "not ")
                        + name(transitionGraph.actions().get(actionDependency.before() - 1))
                        + " -> "
                        + name(transitionGraph.actions().get(actionDependency.after() - 1))));
    return names;
  }

  static String name(Action action) {
    return action.node() == null ? action.key() : action.key() + " " + action.node();
  }
}
