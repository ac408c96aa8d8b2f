package dev.drover.scheduler.actions;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.TaskOrderInSamePlace;
import dev.drover.model.fact.UsesHostAttributes;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.ColocationDomains;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Orders actions that happen in the same colocation domain, such as on the same node. */
final class SharedLocationOrderer {
  private final ActionRegistry actions;
  private final OrderingInput orderingInput;
  private final DecisionInput decisionInput;
  private final List<TaskDependency> taskDependencies;
  private final ColocationDomains currentDomains;
  private final ColocationDomains nextDomains;

  SharedLocationOrderer(
      ActionRegistry actions,
      OrderingInput orderingInput,
      DecisionInput decisionInput,
      List<TaskDependency> taskDependencies,
      RuleSession session) {
    this.actions = actions;
    this.orderingInput = orderingInput;
    this.decisionInput = decisionInput;
    this.taskDependencies = taskDependencies;
    Set<String> withHostAttributes =
        session.values(UsesHostAttributes.class, UsesHostAttributes::resource);
    this.currentDomains =
        new ColocationDomains(
            decisionInput,
            withHostAttributes,
            scheduledResource -> orderingInput.stateOf(scheduledResource).currentNode());
    this.nextDomains =
        new ColocationDomains(
            decisionInput,
            withHostAttributes,
            scheduledResource -> orderingInput.placementOf(scheduledResource).node());
  }

  /** Adds the dependencies. All actions must have been created before. */
  void order(List<TaskOrderInSamePlace> facts) {
    List<TaskOrderInSamePlace> sorted = new ArrayList<>(facts);
    sorted.sort(
        Comparator.comparing(TaskOrderInSamePlace::first)
            .thenComparing(TaskOrderInSamePlace::next)
            .thenComparing(TaskOrderInSamePlace::firstTask)
            .thenComparing(TaskOrderInSamePlace::nextTask)
            .thenComparing(TaskOrderInSamePlace::nodeAttribute));
    sorted.forEach(this::order);
  }

  private void order(TaskOrderInSamePlace fact) {
    ScheduledResource first = decisionInput.resources().find(fact.first());
    ScheduledResource then = decisionInput.resources().find(fact.next());
    if (first == null || then == null) {
      return;
    }
    Map<String, List<ActionDraft>> laterByDomain = new HashMap<>();
    actionsOf(then, TaskName.of(fact.nextTask()))
        .forEach(
            actionDraft ->
                laterByDomain
                    .computeIfAbsent(
                        targetDomain(fact.nodeAttribute(), actionDraft), p -> new ArrayList<>(1))
                    .add(actionDraft));
    if (!laterByDomain.isEmpty()) {
      actionsOf(first, TaskName.of(fact.firstTask()))
          .forEach(actionDraft -> addDependencies(actionDraft, laterByDomain, fact));
    }
  }

  private void addDependencies(
      ActionDraft actionDraft,
      Map<String, List<ActionDraft>> laterByDomain,
      TaskOrderInSamePlace fact) {
    ScheduledResource scheduledResource = Objects.requireNonNull(actionDraft.scheduledResource);
    String domain =
        currentDomains.domainOf(
            fact.nodeAttribute(), Objects.requireNonNull(actionDraft.node), scheduledResource);
    for (ActionDraft later : laterByDomain.getOrDefault(domain, List.of())) {
      taskDependencies.add(TaskDependency.of(actionDraft, later, fact.dependencyTypes()));
    }
  }

  /**
   * Returns the colocation domain in which an action takes effect. For a live migration, this is
   * the domain of the target node.
   */
  private String targetDomain(String attribute, ActionDraft actionDraft) {
    ScheduledResource scheduledResource = Objects.requireNonNull(actionDraft.scheduledResource);
    String target =
        actionDraft.task == Task.MIGRATE_TO
            ? orderingInput.placementOf(scheduledResource).node()
            : null;
    return nextDomains.domainOf(
        attribute,
        target == null ? Objects.requireNonNull(actionDraft.node) : target,
        scheduledResource);
  }

  private Stream<ActionDraft> actionsOf(ScheduledResource scheduledResource, TaskName task) {
    return primitives(scheduledResource)
        .flatMap(primitive -> actions.of(primitive, task, 0).stream())
        .filter(actionDraft -> actionDraft.node != null);
  }

  /**
   * Returns the primitives whose nodes decide where a resource is; for a bundle, these are its
   * containers.
   */
  private Stream<ScheduledResource> primitives(ScheduledResource scheduledResource) {
    if (scheduledResource.kind() != ResourceKind.BUNDLE) {
      return scheduledResource.primitives();
    }
    return orderingInput.bundles().getOrDefault(scheduledResource.id(), List.of()).stream()
        .map(BundleReplica::container)
        .map(orderingInput::resource)
        .filter(Objects::nonNull);
  }
}
