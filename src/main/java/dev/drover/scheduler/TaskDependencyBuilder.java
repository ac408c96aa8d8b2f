package dev.drover.scheduler;

import static java.util.Objects.requireNonNull;

import dev.drover.model.fact.CollectiveTaskOrder;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.FreesCapacity;
import dev.drover.model.fact.MarksFreedCapacity;
import dev.drover.model.fact.MemberTaskWithinCollective;
import dev.drover.model.fact.Node;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.OrderPairDependency;
import dev.drover.model.fact.StartStopOrder;
import dev.drover.model.fact.StartsAfterCapacityFreed;
import dev.drover.model.fact.TaskOrder;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.ResourceTable;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns the orders that the rules concluded into task dependencies, in a fixed order. */
final class TaskDependencyBuilder {
  private static final Set<DependencyType> ON_SAME_NODE_OR_TARGET =
      Set.of(DependencyType.SAME_NODE_OR_TARGET);

  /** The types of a dependency on one of several alternative actions. */
  private static final Set<DependencyType> COUNTED_BY_ANY_OF =
      Set.of(DependencyType.ANY_N_OF, DependencyType.FIRST_INCLUDES_THEN);

  private final ActionRegistry actions;
  private final ResourceTable resources;
  private final List<TaskDependency> taskDependencies = new ArrayList<>();

  private TaskDependencyBuilder(ActionRegistry actions, ResourceTable resources) {
    this.actions = actions;
    this.resources = resources;
  }

  static List<TaskDependency> of(
      RuleSession session,
      List<OrderPair> orderPairs,
      ActionRegistry actions,
      ResourceTable resources) {
    TaskDependencyBuilder dependencyBuilder = new TaskDependencyBuilder(actions, resources);
    dependencyBuilder.addConfigured(session.facts(OrderPairDependency.class), orderPairs);
    dependencyBuilder.addImplied(session);
    List<Node> nodes = new ArrayList<>(session.facts(Node.class));
    nodes.sort(Comparator.comparingInt(Node::position));
    dependencyBuilder.addCapacityDependencies(
        nodes,
        Set.copyOf(session.facts(FreesCapacity.class)),
        Set.copyOf(session.facts(StartsAfterCapacityFreed.class)),
        Set.copyOf(session.facts(MarksFreedCapacity.class)));
    return dependencyBuilder.taskDependencies;
  }

  /**
   * Adds the dependencies of configured constraints, in configuration order. If rules conclude
   * several for one pair, it gets the types of all.
   */
  private void addConfigured(List<OrderPairDependency> facts, List<OrderPair> orderPairs) {
    Map<OrderPair, Integer> position = new HashMap<>();
    for (int i = 0; i < orderPairs.size(); i++) {
      position.putIfAbsent(orderPairs.get(i), i);
    }
    Map<OrderPair, OrderPairDependency> byPair = new LinkedHashMap<>();
    facts.forEach(fact -> byPair.merge(fact.pair(), fact, OrderPairDependency::combineWith));
    List<OrderPairDependency> sorted = new ArrayList<>(byPair.values());
    sorted.sort(
        Comparator.comparing(fact -> position.getOrDefault(fact.pair(), Integer.MAX_VALUE)));
    sorted.forEach(this::addConfigured);
  }

  private void addConfigured(OrderPairDependency fact) {
    OrderPair pair = fact.pair();
    Set<DependencyType> dependencyTypes = fact.dependencyTypes();
    if (pair.firstAnyOf() != null) {
      addAfterAnyOf(anyOfAction(pair.firstAnyOf(), 1), pair, dependencyTypes);
    } else if (pair.nextAnyOf() != null) {
      ActionDraft anyOfAction = anyOfAction(pair.nextAnyOf(), 1);
      taskDependencies.add(
          TaskDependency.of(
              find(pair.first()),
              TaskName.of(requireNonNull(pair.firstAction())),
              anyOfAction,
              COUNTED_BY_ANY_OF));
    } else if (requiredInstances(pair) > 0) {
      addAnyOfInstances(pair, dependencyTypes);
    } else {
      taskDependencies.add(
          TaskDependency.of(
              find(pair.first()),
              TaskName.of(requireNonNull(pair.firstAction())),
              find(pair.next()),
              TaskName.of(requireNonNull(pair.nextAction())),
              dependencyTypes));
    }
  }

  private ActionDraft anyOfAction(String name, int requiredInstances) {
    ActionDraft anyOfAction = actions.pseudoAction(name);
    anyOfAction.runnableNeeded = requiredInstances;
    return anyOfAction;
  }

  /**
   * Returns how many instances of a clone the next action has to wait for; 0 for the whole clone.
   */
  private int requiredInstances(OrderPair pair) {
    ScheduledResource first = find(pair.first());
    if (first == null
        || !first.isClone()
        || first.cloneOptions() == null
        || pair.symmetry() == OrderPair.Symmetry.INVERSE) {
      return 0;
    }
    int requiredInstances = first.cloneOptions().cloneMin();
    return requiredInstances > 0 ? requiredInstances : pair.requireAll() ? 0 : 1;
  }

  private void addAnyOfInstances(OrderPair pair, Set<DependencyType> dependencyTypes) {
    ScheduledResource clone = find(pair.first());
    if (clone == null) {
      return;
    }
    ActionDraft anyOfAction =
        anyOfAction("clone-one-or-more:" + pair.id(), requiredInstances(pair));
    for (ScheduledResource instance : clone.members()) {
      taskDependencies.add(
          TaskDependency.of(
              instance,
              TaskName.of(requireNonNull(pair.firstAction())),
              anyOfAction,
              COUNTED_BY_ANY_OF));
    }
    addAfterAnyOf(anyOfAction, pair, dependencyTypes);
  }

  /**
   * Adds a dependency on the pseudo action that stands for enough alternatives. The next action
   * cannot run before it.
   */
  private void addAfterAnyOf(
      ActionDraft anyOfAction, OrderPair pair, Set<DependencyType> dependencyTypes) {
    Set<DependencyType> withMustRun = EnumSet.copyOf(dependencyTypes);
    withMustRun.add(DependencyType.FIRST_MUST_RUN);
    taskDependencies.add(
        TaskDependency.of(
            anyOfAction,
            find(pair.next()),
            TaskName.of(requireNonNull(pair.nextAction())),
            withMustRun));
  }

  /**
   * Adds the dependencies on freed capacity, resource by resource: first the capacity that it
   * frees, then the capacity that it waits for.
   *
   * @param marking the nodes with an action that marks freed capacity in any case. The actions of
   *     all such nodes are created together, for the first resource that uses capacity.
   */
  private void addCapacityDependencies(
      List<Node> nodes,
      Set<FreesCapacity> freeing,
      Set<StartsAfterCapacityFreed> waiting,
      Set<MarksFreedCapacity> marking) {
    if (freeing.isEmpty() && waiting.isEmpty() && marking.isEmpty()) {
      return;
    }
    List<Node> unmarked = new ArrayList<>(nodes);
    unmarked.removeIf(node -> !marking.contains(new MarksFreedCapacity(node.id())));
    for (ScheduledResource scheduledResource : resources.all()) {
      String id = scheduledResource.id();
      List<Node> freed =
          nodes.stream()
              .filter(node -> freeing.contains(new FreesCapacity(id, node.id())))
              .toList();
      List<Node> awaited =
          nodes.stream()
              .filter(node -> waiting.contains(new StartsAfterCapacityFreed(id, node.id())))
              .toList();
      freed.forEach(node -> addBeforeCapacityFreed(scheduledResource, node));
      if (!freed.isEmpty() || !awaited.isEmpty()) {
        markFreedCapacity(unmarked);
      }
      for (Node node : awaited) {
        addAfterCapacityFreed(node, scheduledResource, Task.START);
        addAfterCapacityFreed(node, scheduledResource, Task.MIGRATE_TO);
      }
    }
    markFreedCapacity(unmarked);
  }

  private void markFreedCapacity(List<Node> unmarked) {
    unmarked.forEach(node -> actions.capacityFreedAction(node.id()));
    unmarked.clear();
  }

  private void addBeforeCapacityFreed(ScheduledResource scheduledResource, Node node) {
    taskDependencies.add(
        TaskDependency.of(
            scheduledResource,
            Task.STOP,
            actions.capacityFreedAction(node.id()),
            ON_SAME_NODE_OR_TARGET));
  }

  private void addAfterCapacityFreed(
      Node node, ScheduledResource scheduledResource, TaskName task) {
    taskDependencies.add(
        TaskDependency.of(
            actions.capacityFreedAction(node.id()),
            scheduledResource,
            task,
            ON_SAME_NODE_OR_TARGET));
  }

  private void addImplied(RuleSession session) {
    ImpliedDependencySorter dependencySorter = new ImpliedDependencySorter(resources);
    session.facts(TaskOrder.class).forEach(dependencySorter::add);
    session.facts(CollectiveTaskOrder.class).forEach(dependencySorter::add);
    session.facts(MemberTaskWithinCollective.class).forEach(dependencySorter::add);
    session.facts(StartStopOrder.class).forEach(dependencySorter::add);
    taskDependencies.addAll(dependencySorter.sorted());
  }

  private @Nullable ScheduledResource find(@Nullable String id) {
    return id == null ? null : resources.find(id);
  }
}
