package dev.drover.simulator;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.NodeKind;
import dev.drover.model.Role;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessmentBuilder;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides without rules, for tests of the simulator. It fences every lost node. Then it starts
 * every primitive that does not run on the first online node.
 */
final class RulelessScheduler implements TransitionPlanner {
  private static final ExecutionPolicy EXECUTION_POLICY =
      new ExecutionPolicy(
          Map.of(ExecutionLimitKind.FENCING_ATTEMPTS, 10),
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO,
          Set.of(),
          Set.of(),
          UnmanagedResources.NONE,
          Map.of(),
          Map.of(),
          Set.of(),
          FencingDeviceAccess.UNRESTRICTED,
          TimedWaits.NONE,
          null);

  @Override
  public ExecutableDecision plan(ClusterState state, Instant now) {
    Decision decision = decide(state);
    Map<Integer, PlannedAgentCall> calls = new LinkedHashMap<>();
    for (Action action : decision.transition().actions()) {
      state.configuration().resources().stream()
          .filter(resource -> resource.id().equals(action.resource()))
          .forEach(resource ->
              calls.put(
                  action.id(),
                  new PlannedAgentCall(resource.agent(), Map.of(), Map.of(), 0, 20_000, "", null)));
    }
    return new ExecutableDecision(
        decision, calls, ActionOrder.NONE, Map.of(), List.of(), List.of(), Set.of(), Set.of());
  }

  private static Decision decide(ClusterState state) {
    List<Action> actions = new ArrayList<>();
    List<ActionDependency> actionDependencies = new ArrayList<>();
    List<NodeAssessment> nodes = new ArrayList<>();
    for (NodeState node : state.status().nodes()) {
      boolean online = "true".equals(node.membershipStatus());
      boolean lost = !online && "member".equals(node.expected());
      nodes.add(createAssessment(node, online, lost));
      if (lost) {
        actions.add(
            createAction(actions.size() + 1, ExecutorKind.FENCE, null, "stonith", 0, node.name()));
      }
    }
    int fencingCount = actions.size();
    List<ResourceAssessment> resourceAssessments = new ArrayList<>();
    Map<String, ResourcePlacement> resourcePlacements = new LinkedHashMap<>();
    for (ResourceConfig resource : state.configuration().resources()) {
      ResourceAssessmentBuilder view = ResourceAssessmentBuilder.primitive(resource.id());
      List<String> active =
          state.status().nodes().stream()
              .filter(n -> runs(n, resource.id()))
              .map(NodeState::name)
              .toList();
      active.forEach(view::activeOn);
      resourceAssessments.add(view.build());
      String firstOnlineNode =
          nodes.stream()
              .filter(NodeAssessment::online)
              .map(NodeAssessment::name)
              .findFirst()
              .orElse(null);
      String targetNode = active.isEmpty() ? firstOnlineNode : active.get(0);
      resourcePlacements.put(
          resource.id(),
          new ResourcePlacement(
              resource.id(), targetNode == null ? Role.STOPPED : Role.STARTED, targetNode, null));
      if (active.isEmpty() && firstOnlineNode != null && !resource.agent().isFenceDevice()) {
        int start = actions.size() + 1;
        actions.add(
            createAction(start, ExecutorKind.RESOURCE, resource.id(), "start", 0, firstOnlineNode));
        actions.add(
            createAction(
                start + 1,
                ExecutorKind.RESOURCE,
                resource.id(),
                "monitor",
                10_000,
                firstOnlineNode));
        actionDependencies.add(new ActionDependency(start, start + 1, true));
        for (int fencing = 1; fencing <= fencingCount; fencing++) {
          actionDependencies.add(new ActionDependency(fencing, start, true));
        }
      }
    }
    ClusterAssessment before =
        new ClusterAssessment(
            state.status().quorate(),
            ClusterAssessment.ManagementMode.NORMAL,
            nodes,
            resourceAssessments,
            List.of(),
            List.of());
    return new Decision(
        before,
        resourcePlacements,
        new TransitionGraph(actions, actionDependencies, List.of()),
        EXECUTION_POLICY,
        List.of(),
        List.of(),
        DecisionExplanation.NONE,
        ConfigurationChecks.NONE);
  }

  private static boolean runs(NodeState node, String resource) {
    return node.history().stream()
        .filter(history -> history.resource().equals(resource))
        .flatMap(history -> history.operations().stream())
        .reduce((one, other) -> one.callId() > other.callId() ? one : other)
        .filter(last -> last.exitCode() == 0 && last.operation() != Task.STOP)
        .isPresent();
  }

  private static NodeAssessment createAssessment(NodeState node, boolean online, boolean lost) {
    return new NodeAssessment(
        node.id(),
        node.name(),
        NodeKind.MEMBER,
        online,
        false,
        false,
        false,
        false,
        false,
        true,
        lost ? "it is lost" : null,
        null,
        "green",
        RecoveryWaitCondition.NOTHING);
  }

  private static Action createAction(
      int id, ExecutorKind kind, String resource, String task, long intervalMs, String node) {
    return new Action(
        id,
        kind,
        (resource == null ? "fence" : resource) + "_" + task + "_" + intervalMs,
        resource,
        TaskName.of(task),
        intervalMs,
        node,
        true,
        true,
        true,
        kind == ExecutorKind.FENCE ? Map.of("stonith_action", "reboot") : Map.of(),
        null);
  }
}
