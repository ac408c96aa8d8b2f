package dev.drover.model.plan;

import dev.drover.model.Role;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds a decision for tests, action by action. */
public final class DecisionBuilder {
  /** One failed start or stop sets the fail count to INFINITY, as in the default rules. */
  private static final ExecutionPolicy EXECUTION_POLICY =
      new ExecutionPolicy(
          Map.of(),
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO,
          Set.of(Task.START, Task.STOP),
          Set.of(),
          UnmanagedResources.NONE,
          Map.of(),
          Map.of(),
          Set.of(),
          FencingDeviceAccess.UNRESTRICTED,
          TimedWaits.NONE,
          null);

  private final List<NodeAssessment> nodes = new ArrayList<>();
  private final List<ResourceAssessment> resources = new ArrayList<>();
  private final Map<String, ResourcePlacement> placements = new LinkedHashMap<>();
  private final List<Action> actions = new ArrayList<>();
  private final List<ActionDependency> dependencies = new ArrayList<>();

  public DecisionBuilder nodes(NodeAssessmentBuilder... added) {
    for (NodeAssessmentBuilder node : added) {
      nodes.add(node.build());
    }
    return this;
  }

  /** Adds a resource. Call {@link #placement} to place its primitives. */
  public DecisionBuilder resource(ResourceAssessmentBuilder resource) {
    resources.add(resource.build());
    return this;
  }

  public DecisionBuilder placement(String resource, Role role, String node) {
    placements.put(resource, new ResourcePlacement(resource, role, node, null));
    return this;
  }

  /** Adds an action that is required and can run. */
  public DecisionBuilder neededAction(String resource, String task, String node, String reason) {
    return action(ExecutorKind.RESOURCE, resource, task, 0, node, true, true, reason);
  }

  /** Adds an action that is required but cannot run. */
  public DecisionBuilder blockedAction(String resource, String task, String node, String reason) {
    return action(ExecutorKind.RESOURCE, resource, task, 0, node, true, false, reason);
  }

  /** Adds an action that is not required. */
  public DecisionBuilder unneededAction(String resource, String task, String node) {
    return action(ExecutorKind.RESOURCE, resource, task, 0, node, false, true, null);
  }

  public DecisionBuilder action(
      ExecutorKind kind,
      String resource,
      String task,
      long intervalMs,
      String node,
      boolean required,
      boolean runnable,
      String reason) {
    return action(
        kind,
        resource + "_" + task + "_" + intervalMs,
        resource,
        task,
        intervalMs,
        node,
        required,
        runnable,
        reason);
  }

  public DecisionBuilder action(
      ExecutorKind kind,
      String key,
      String resource,
      String task,
      long intervalMs,
      String node,
      boolean required,
      boolean runnable,
      String reason) {
    actions.add(
        new Action(
            actions.size() + 1,
            kind,
            key,
            resource,
            TaskName.of(task),
            intervalMs,
            node,
            required,
            runnable,
            required && runnable,
            Map.of(),
            reason));
    return this;
  }

  /** Sets the parameters of the last action. */
  public DecisionBuilder parameters(Map<String, String> parameters) {
    Action last = actions.remove(actions.size() - 1);
    actions.add(
        new Action(
            last.id(),
            last.kind(),
            last.key(),
            last.resource(),
            last.task(),
            last.intervalMs(),
            last.node(),
            last.required(),
            last.runnable(),
            last.isInGraph(),
            parameters,
            last.reason()));
    return this;
  }

  public DecisionBuilder fencing(ExecutorKind kind, String node, String method, String reason) {
    actions.add(
        new Action(
            actions.size() + 1,
            kind,
            "stonith-" + node + "-" + method,
            null,
            Task.FENCE,
            0,
            node,
            true,
            true,
            true,
            Map.of("stonith_action", method),
            reason));
    return this;
  }

  /**
   * Adds a dependency between two actions, which are numbered from 1 in the order of their
   * addition.
   */
  public DecisionBuilder dependency(int before, int after, boolean inGraph) {
    dependencies.add(new ActionDependency(before, after, inGraph));
    return this;
  }

  public ClusterAssessment assessment() {
    return new ClusterAssessment(
        true, ClusterAssessment.ManagementMode.NORMAL, nodes, resources, List.of(), List.of());
  }

  public Decision build() {
    return new Decision(
        assessment(),
        placements,
        new TransitionGraph(actions, dependencies, List.of()),
        EXECUTION_POLICY,
        List.of(),
        List.of(),
        DecisionExplanation.NONE,
        ConfigurationChecks.NONE);
  }
}
