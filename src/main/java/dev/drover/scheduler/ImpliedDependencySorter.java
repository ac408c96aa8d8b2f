package dev.drover.scheduler;

import dev.drover.model.fact.CollectiveTaskOrder;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.MemberTaskWithinCollective;
import dev.drover.model.fact.StartStopOrder;
import dev.drover.model.fact.TaskOrder;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.facts.ResourceTable;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.sorting.CountingSort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the task dependencies that the rules imply, inner resources first.
 *
 * <p>A dependency may create the actions that it names, so an action must not exist before the
 * first dependency that needs it. A resource's own dependencies come first, then those with its
 * group or clone, then those with its siblings.
 */
final class ImpliedDependencySorter {
  /**
   * A task dependency with its sort keys.
   *
   * @param groupPosition the position of the resource with which the dependency is sorted
   * @param firstPosition the position of the first action's resource
   */
  private record SortableDependency(
      ScheduledResource firstResource,
      TaskName firstTask,
      ScheduledResource nextResource,
      TaskName nextTask,
      Set<DependencyType> dependencyTypes,
      int groupPosition,
      int distance,
      int firstPosition,
      int nextPosition)
      implements Comparable<SortableDependency> {
    private static final Comparator<SortableDependency> BY_TASK_AND_TYPES =
        Comparator.<SortableDependency, String>comparing(dependency -> dependency.nextTask.text())
            .thenComparing(dependency -> dependency.dependencyTypes.toString());

    /**
     * Compares dependencies with the same group position. The keys are compared one by one, because
     * nearly all dependencies differ in one of the first.
     */
    @Override
    public int compareTo(SortableDependency other) {
      int order = Integer.compare(distance, other.distance);
      if (order == 0) {
        order = Integer.compare(firstPosition, other.firstPosition);
      }
      if (order == 0) {
        order = firstTask.text().compareTo(other.firstTask.text());
      }
      if (order == 0) {
        order = Integer.compare(nextPosition, other.nextPosition);
      }
      return order == 0 ? BY_TASK_AND_TYPES.compare(this, other) : order;
    }

    TaskDependency toTaskDependency() {
      return TaskDependency.of(firstResource, firstTask, nextResource, nextTask, dependencyTypes);
    }
  }

  private final ResourceTable resources;

  /** The position of each resource in the resource table, by resource number. */
  private final int[] positions;

  /** The position of the last descendant of each resource, by resource number. */
  private final int[] lastDescendantPositions;

  /** The position of each resource among the members of its parent, by resource number. */
  private final int[] memberIndexes;

  private final List<SortableDependency> dependencies = new ArrayList<>();

  /** The group or clone that was looked up last; its facts mostly follow each other. */
  private @Nullable ScheduledResource lastCollective;

  ImpliedDependencySorter(ResourceTable resources) {
    this.resources = resources;
    List<ScheduledResource> scheduledResources = resources.all();
    int size = scheduledResources.stream().mapToInt(ScheduledResource::number).max().orElse(0) + 1;
    this.positions = new int[size];
    this.lastDescendantPositions = new int[size];
    this.memberIndexes = new int[size];
    for (int i = 0; i < scheduledResources.size(); i++) {
      positions[scheduledResources.get(i).number()] = i;
      for (ScheduledResource ancestor = scheduledResources.get(i);
          ancestor != null;
          ancestor = ancestor.parent()) {
        lastDescendantPositions[ancestor.number()] = i;
      }
      List<ScheduledResource> members = scheduledResources.get(i).members();
      for (int member = 0; member < members.size(); member++) {
        memberIndexes[members.get(member).number()] = member;
      }
    }
  }

  void add(TaskOrder fact) {
    ScheduledResource first = resource(fact.first());
    ScheduledResource next = fact.first().equals(fact.next()) ? first : resource(fact.next());
    add(
        first,
        TaskName.of(fact.firstTask()),
        next,
        TaskName.of(fact.nextTask()),
        fact.dependencyTypes());
  }

  void add(CollectiveTaskOrder fact) {
    ScheduledResource scheduledResource = resource(fact.resource());
    add(scheduledResource, Task.STOP, scheduledResource, Task.STOPPED, fact.stopDependency());
    add(scheduledResource, Task.STOPPED, scheduledResource, Task.START, fact.restartDependency());
    add(scheduledResource, Task.START, scheduledResource, Task.RUNNING, fact.startDependency());
  }

  void add(MemberTaskWithinCollective fact) {
    ScheduledResource collective = collective(fact.collective());
    ScheduledResource member = resource(fact.member());
    add(
        collective,
        TaskName.of(fact.beginTask()),
        member,
        TaskName.of(fact.task()),
        fact.beginDependency());
    add(
        member,
        TaskName.of(fact.task()),
        collective,
        TaskName.of(fact.endTask()),
        fact.endDependency());
  }

  void add(StartStopOrder fact) {
    ScheduledResource first = collective(fact.first());
    ScheduledResource second = resource(fact.second());
    add(first, Task.START, second, Task.START, fact.startDependency());
    add(second, Task.STOP, first, Task.STOP, fact.stopDependency());
  }

  private void add(
      ScheduledResource first,
      TaskName firstTask,
      ScheduledResource next,
      TaskName nextTask,
      Set<DependencyType> dependencyTypes) {
    int firstPosition = positions[first.number()];
    int nextPosition = positions[next.number()];
    int groupPosition = firstPosition;
    int distance = 0;
    if (first != next) {
      ScheduledResource inner = innerOrLater(first, next);
      groupPosition = lastDescendantPositions[inner.number()];
      distance = distance(inner, first, next);
    }
    dependencies.add(
        new SortableDependency(
            first,
            firstTask,
            next,
            nextTask,
            dependencyTypes,
            groupPosition,
            distance,
            firstPosition,
            nextPosition));
  }

  /**
   * Returns the added task dependencies in order.
   *
   * <p>Dependencies are counted into groups first, so that only small groups have to be sorted. The
   * results are created in their final order, so that neighbours are also close in memory.
   */
  List<TaskDependency> sorted() {
    List<SortableDependency> sorted =
        CountingSort.sort(dependencies, SortableDependency::groupPosition, positions.length);
    List<TaskDependency> taskDependencies = new ArrayList<>(sorted.size());
    for (int from = 0, to; from < sorted.size(); from = to) {
      int groupPosition = sorted.get(from).groupPosition;
      for (to = from; to < sorted.size() && sorted.get(to).groupPosition == groupPosition; ) {
        to++;
      }
      Collections.sort(sorted.subList(from, to));
    }
    sorted.forEach(dependency -> taskDependencies.add(dependency.toTaskDependency()));
    return taskDependencies;
  }

  /**
   * Returns the member if one resource contains the other, or else the resource that comes later.
   */
  private ScheduledResource innerOrLater(ScheduledResource first, ScheduledResource next) {
    if (first.parent() == next) {
      return first;
    }
    ScheduledResource parent = first.parent();
    boolean firstIsLater =
        next.parent() != first
            && parent != null
            && (next.parent() != parent
                || memberIndexes[first.number()] >= memberIndexes[next.number()]);
    return firstIsLater ? first : next;
  }

  private static int distance(
      ScheduledResource inner, ScheduledResource first, ScheduledResource next) {
    ScheduledResource parent = inner.parent();
    boolean withParent = parent != null && (parent == first || parent == next);
    boolean inGroup = parent != null && parent.isGroup();
    return (inGroup ? 1 : 3) + (withParent ? 0 : 1);
  }

  private ScheduledResource collective(String id) {
    if (lastCollective == null || !lastCollective.id().equals(id)) {
      lastCollective = resource(id);
    }
    return lastCollective;
  }

  private ScheduledResource resource(String id) {
    ScheduledResource scheduledResource = resources.find(id);
    if (scheduledResource == null) {
      throw new IllegalArgumentException("a rule orders the unknown resource `" + id + "`");
    }
    return scheduledResource;
  }
}
