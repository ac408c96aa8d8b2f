package dev.drover.scheduler.ordering;

import static dev.drover.model.fact.DependencyType.FIRST_INCLUDES_THEN;
import static dev.drover.model.fact.DependencyType.FIRST_MUST_RUN;
import static dev.drover.model.fact.DependencyType.ORDERED;
import static dev.drover.model.fact.DependencyType.THEN_INCLUDES_FIRST;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the dependencies between a clone and its instances, and between the instances of an
 * ordered clone.
 */
final class CloneDependencies {
  private final ScheduledResource clone;
  private final boolean ordered;
  private final boolean promotable;
  private final List<TaskDependency> taskDependencies = new ArrayList<>();

  private CloneDependencies(ScheduledResource clone) {
    this.clone = clone;
    this.ordered = clone.cloneOptions() != null && clone.cloneOptions().ordered();
    this.promotable = clone.cloneOptions() != null && clone.cloneOptions().promotable();
  }

  /** Returns the dependencies of one clone, without those inside its instances. */
  static List<TaskDependency> of(ScheduledResource clone) {
    return new CloneDependencies(clone).build();
  }

  private List<TaskDependency> build() {
    add(clone, "stopped", clone, "start", ORDERED);
    add(clone, "start", clone, "running", FIRST_MUST_RUN);
    add(clone, "stop", clone, "stopped", FIRST_MUST_RUN);
    if (promotable) {
      add(clone, "demoted", clone, "stop", ORDERED);
      add(clone, "running", clone, "promote", FIRST_MUST_RUN);
    }
    List<ScheduledResource> instances = clone.members();
    for (int i = 0; i < instances.size(); i++) {
      ScheduledResource instance = instances.get(i);
      add(clone, "start", instance, "start", FIRST_MUST_RUN, THEN_INCLUDES_FIRST);
      add(instance, "start", clone, "running", FIRST_INCLUDES_THEN);
      add(clone, "stop", instance, "stop", THEN_INCLUDES_FIRST);
      add(instance, "stop", clone, "stopped", FIRST_INCLUDES_THEN);
      if (ordered) {
        for (ScheduledResource later : instances.subList(i + 1, instances.size())) {
          add(instance, "start", later, "start", ORDERED);
          add(later, "stop", instance, "stop", ORDERED);
        }
      }
    }
    if (promotable) {
      addPromotionDependencies(instances);
    }
    return taskDependencies;
  }

  private void addPromotionDependencies(List<ScheduledResource> instances) {
    add(clone, "stopped", clone, "promote", ORDERED);
    add(clone, "demoted", clone, "start", ORDERED);
    add(clone, "demoted", clone, "promote", ORDERED);
    add(clone, "running", clone, "promote", ORDERED);
    add(clone, "demote", clone, "demoted", ORDERED);
    for (int i = 0; i < instances.size(); i++) {
      ScheduledResource instance = instances.get(i);
      add(instance, "demote", instance, "promote", ORDERED);
      add(clone, "promote", instance, "promote", ORDERED);
      add(instance, "promote", clone, "promoted", ORDERED);
      add(clone, "demote", instance, "demote", THEN_INCLUDES_FIRST);
      add(instance, "demote", clone, "demoted", FIRST_INCLUDES_THEN);
      if (ordered && i > 0) {
        add(instances.get(i - 1), "promote", instance, "promote", ORDERED);
        add(instance, "demote", instances.get(i - 1), "demote", ORDERED);
      }
    }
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
