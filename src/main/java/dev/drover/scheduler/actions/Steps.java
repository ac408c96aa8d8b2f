package dev.drover.scheduler.actions;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.ordering.StepGraph;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a transition, and finds those of a resource. */
final class Steps {
  /**
   * The steps at which a task of a resource begins and ends. For a primitive, both are the steps of
   * the task itself, one for each node.
   */
  private record Span(List<Step> begin, List<Step> end) {}

  private static final Span NONE = new Span(List.of(), List.of());

  final StepGraph graph = new StepGraph();
  private final ValuesByResource<Map<TaskName, Span>> spans = new ValuesByResource<>();

  /** Adds a step that calls an agent, or that stands in for a call if it is a pseudo action. */
  Step addOperation(
      ExecutorKind kind,
      ScheduledResource primitive,
      TaskName task,
      @Nullable String node,
      Status status,
      Map<String, String> parameters,
      @Nullable String reason) {
    TaskName phase = Notification.TASKS.contains(task) ? task : null;
    String key = key(primitive, task, 0);
    return index(graph.add(kind, key, primitive, task, 0, node, status, phase, parameters, reason));
  }

  /** Adds an operation that its agent executes. */
  Step addExecuted(
      ScheduledResource primitive,
      TaskName task,
      String node,
      Map<String, String> parameters,
      @Nullable String reason) {
    return addOperation(
        ExecutorKind.RESOURCE, primitive, task, node, Status.EXECUTED, parameters, reason);
  }

  /** Adds a probe. The probes of a primitive share one key, so the caller builds it once. */
  void addProbe(
      String key,
      ScheduledResource primitive,
      String node,
      Status status,
      Map<String, String> parameters) {
    ExecutorKind kind = ExecutorKind.RESOURCE;
    index(graph.add(kind, key, primitive, Task.MONITOR, 0, node, status, null, parameters, null));
  }

  /** Adds a step that belongs to no resource. */
  Step addForNode(
      ExecutorKind kind,
      String key,
      TaskName task,
      @Nullable String node,
      Status status,
      Map<String, String> parameters,
      @Nullable String reason) {
    return graph.add(kind, key, null, task, 0, node, status, null, parameters, reason);
  }

  static String key(ScheduledResource resource, TaskName task, long intervalMs) {
    return resource.id() + "_" + task.text() + "_" + intervalMs;
  }

  /** Lets {@link #of} find a step that does not recur. */
  Step index(Step step) {
    Span span =
        spansOf(Objects.requireNonNull(step.resource()))
            .computeIfAbsent(
                step.task(),
                task -> {
                  List<Step> both = new ArrayList<>(1);
                  return new Span(both, both);
                });
    span.begin.add(step);
    return step;
  }

  /** Records the steps between which the members of a group, clone or bundle perform a task. */
  void setSpan(ScheduledResource collective, TaskName task, List<Step> begin, Step end) {
    spansOf(collective).put(task, new Span(begin, List.of(end)));
  }

  private Map<TaskName, Span> spansOf(ScheduledResource resource) {
    Map<TaskName, Span> found = spans.get(resource);
    if (found == null) {
      found = new HashMap<>(8);
      spans.put(resource, found);
    }
    return found;
  }

  /** Returns the steps with which a task of a resource begins. */
  List<Step> of(ScheduledResource resource, TaskName task) {
    return spans.get(resource, Map.of()).getOrDefault(task, NONE).begin;
  }

  /** Returns the steps with which a task of a resource ends. */
  List<Step> endOf(ScheduledResource resource, TaskName task) {
    return spans.get(resource, Map.of()).getOrDefault(task, NONE).end;
  }

  /** Returns the executed steps of some tasks of a primitive. */
  List<Step> executed(ScheduledResource primitive, TaskName... tasks) {
    List<Step> found = new ArrayList<>(0);
    for (TaskName task : tasks) {
      for (Step step : of(primitive, task)) {
        if (step.isExecuted()) {
          found.add(step);
        }
      }
    }
    return found;
  }

  /** Returns the executed steps of some tasks of a primitive on one node. */
  List<Step> executedOn(ScheduledResource primitive, String node, TaskName... tasks) {
    List<Step> found = executed(primitive, tasks);
    found.removeIf(step -> !node.equals(step.node()));
    return found;
  }

  /** Returns the steps of a task of all primitives in a resource. */
  List<Step> within(ScheduledResource resource, TaskName task) {
    return resource.isPrimitive()
        ? of(resource, task)
        : resource.primitives().flatMap(primitive -> of(primitive, task).stream()).toList();
  }

  /** Groups the facts of a class by a name, such as that of their resource. */
  static <F> Map<String, List<F>> group(
      RuleSession session, Class<F> type, Function<F, String> name) {
    return session.facts(type).stream().collect(Collectors.groupingBy(name));
  }
}
