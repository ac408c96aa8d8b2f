package dev.drover.scheduler.ordering;

import static dev.drover.model.fact.DependencyType.FIRST_INCLUDES_THEN;
import static dev.drover.model.fact.DependencyType.FIRST_MUST_RUN;
import static dev.drover.model.fact.DependencyType.FIRST_REQUIRES_THEN;
import static dev.drover.model.fact.DependencyType.INTERMEDIATE_STOP;
import static dev.drover.model.fact.DependencyType.ORDERED;
import static dev.drover.model.fact.DependencyType.THEN_INCLUDES_FIRST;
import static dev.drover.model.fact.DependencyType.THEN_REQUIRES_FIRST;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the dependencies between a group and its members, and from one member to the next. */
final class GroupDependencies {
  private final OrderingInput context;
  private final ScheduledResource group;
  private final boolean ordered;
  private final boolean promotable;
  private final List<TaskDependency> taskDependencies = new ArrayList<>();

  private GroupDependencies(
      OrderingInput context, ScheduledResource group, boolean ordered, boolean promotable) {
    this.context = context;
    this.group = group;
    this.ordered = ordered;
    this.promotable = promotable;
  }

  /**
   * Returns the dependencies of one group.
   *
   * @param ordered whether members start one after the other
   */
  static List<TaskDependency> of(OrderingInput context, ScheduledResource group, boolean ordered) {
    ScheduledResource top = group.outermost();
    boolean promotable = top.cloneOptions() != null && top.cloneOptions().promotable();
    return new GroupDependencies(context, group, ordered, promotable).build();
  }

  private List<TaskDependency> build() {
    add(group, "stop", group, "stopped", FIRST_MUST_RUN);
    add(group, "stopped", group, "start", ORDERED);
    add(group, "start", group, "running", FIRST_MUST_RUN);
    ScheduledResource previous = null;
    ScheduledResource lastActive = null;
    for (ScheduledResource member : group.members()) {
      addGroupDependencies(member, previous == null);
      if (!ordered) {
        add(
            group,
            "start",
            member,
            "start",
            FIRST_REQUIRES_THEN,
            FIRST_MUST_RUN,
            THEN_INCLUDES_FIRST);
        if (promotable) {
          add(
              group,
              "promote",
              member,
              "promote",
              FIRST_REQUIRES_THEN,
              FIRST_MUST_RUN,
              THEN_INCLUDES_FIRST);
        }
      } else if (previous != null) {
        addDependenciesOnPrevious(member, previous);
      }
      if (isActive(member)) {
        if (ordered && previous != null && !isActive(previous) && lastActive != null) {
          add(member, "stop", lastActive, "stop", ORDERED);
        }
        lastActive = member;
      }
      previous = member;
    }
    return taskDependencies;
  }

  private void addGroupDependencies(ScheduledResource member, boolean isFirst) {
    DependencyType down = isFirst && ordered ? ORDERED : THEN_INCLUDES_FIRST;
    DependencyType afterDown = isFirst && ordered ? FIRST_REQUIRES_THEN : FIRST_INCLUDES_THEN;
    if (promotable) {
      add(group, "demote", member, "demote", THEN_INCLUDES_FIRST, down);
      add(member, "demote", group, "demoted", afterDown);
      add(
          member,
          "promote",
          group,
          "promoted",
          FIRST_MUST_RUN,
          FIRST_REQUIRES_THEN,
          FIRST_INCLUDES_THEN);
      add(group, "promote", member, "promote", THEN_INCLUDES_FIRST);
    }
    add(group, "stop", member, "stop", THEN_INCLUDES_FIRST, down);
    add(member, "stop", group, "stopped", afterDown);
    add(group, "start", member, "start", THEN_INCLUDES_FIRST);
    add(
        member,
        "start",
        group,
        "running",
        FIRST_MUST_RUN,
        FIRST_REQUIRES_THEN,
        FIRST_INCLUDES_THEN);
  }

  private void addDependenciesOnPrevious(ScheduledResource member, ScheduledResource previous) {
    add(previous, "start", member, "start", FIRST_REQUIRES_THEN, FIRST_MUST_RUN);
    add(member, "stop", previous, "stop", ORDERED, INTERMEDIATE_STOP);
    if (isActive(member) && !isActive(previous)) {
      add(member, "stop", previous, "start", THEN_REQUIRES_FIRST, FIRST_MUST_RUN);
    }
    if (promotable) {
      add(previous, "promote", member, "promote", FIRST_REQUIRES_THEN, FIRST_MUST_RUN);
      add(member, "demote", previous, "demote", ORDERED);
    }
  }

  private boolean isActive(@Nullable ScheduledResource member) {
    return member != null && context.stateOf(member).isActive();
  }

  private void add(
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
}
