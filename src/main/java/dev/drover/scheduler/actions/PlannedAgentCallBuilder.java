package dev.drover.scheduler.actions;

import dev.drover.model.AgentId;
import dev.drover.model.DurationParser;
import dev.drover.model.config.ImpliedResourceOptions;
import dev.drover.model.config.OperationOptions;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Operation;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TimerVariables;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.digest.ParameterDigests;
import dev.drover.scheduler.digest.ParameterDigests.DigestInput;
import dev.drover.scheduler.facts.AgentParameterResolver;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the agent call for each resource action of a transition. */
public final class PlannedAgentCallBuilder {
  /** Action parameters that are not passed to agents. */
  private static final Set<String> NOT_FOR_AGENTS =
      Set.of(Action.START_DELAY, Action.TIMEOUT, "op_target_rc");

  private final DecisionInput decisionInput;
  private final AgentParameterResolver parameters;
  private final Map<String, ReplacedAgents> replacedAgentsByNode = new HashMap<>();

  /**
   * Creates a builder for one decision.
   *
   * @param decisionInput the input that the decision was made from
   */
  public PlannedAgentCallBuilder(DecisionInput decisionInput) {
    this.decisionInput = decisionInput;
    this.parameters = decisionInput.parameters();
  }

  /** Returns the calls of a transition by action id. */
  public Map<Integer, PlannedAgentCall> build(TransitionGraph transitionGraph) {
    Map<Integer, PlannedAgentCall> calls = new LinkedHashMap<>();
    for (Action action : transitionGraph.executedActions()) {
      PlannedAgentCall call = action.kind() == ExecutorKind.RESOURCE ? buildCall(action) : null;
      if (call != null) {
        calls.put(action.id(), call);
      }
    }
    return calls;
  }

  /** Returns a call without variables for each active instance that a round must still notify. */
  public Map<Instance, PlannedAgentCall> buildNotifyCalls(
      List<NotificationRound> rounds, ClusterAssessment assessment) {
    Set<Instance> owed =
        rounds.stream().flatMap(round -> round.owed().stream()).collect(Collectors.toSet());
    if (owed.isEmpty()) {
      return Map.of();
    }
    Map<Instance, PlannedAgentCall> calls = new HashMap<>();
    for (ResourceAssessment primitive : assessment.primitives().toList()) {
      for (String node : primitive.activeOn()) {
        Instance numbered = new Instance(primitive.id(), node);
        Instance instance =
            owed.contains(numbered) ? numbered : new Instance(primitive.baseName(), node);
        PlannedAgentCall call =
            owed.contains(instance) ? buildCall(notifyAction(primitive.id(), node)) : null;
        if (call != null) {
          calls.put(instance, call);
        }
      }
    }
    return calls;
  }

  private static Action notifyAction(String resource, String node) {
    return new Action(
        0,
        ExecutorKind.RESOURCE,
        "",
        resource,
        Task.NOTIFY,
        0,
        node,
        true,
        true,
        true,
        Map.of(),
        null);
  }

  private @Nullable PlannedAgentCall buildCall(Action action) {
    ScheduledResource resource =
        action.resource() == null ? null : decisionInput.resources().find(action.resource());
    NodeTable.NodeEntry node =
        action.node() == null ? null : decisionInput.nodes().byName(action.node());
    if (resource == null || node == null) {
      return null;
    }
    PrimitiveDefinition primitive = decisionInput.resources().primitiveOf(resource);
    if (primitive == null) {
      return null;
    }
    TaskName task = action.task();
    DigestInput input = parameters.digestInput(primitive, task, action.intervalMs(), node.id());
    String timeout =
        action.parameters().getOrDefault(Action.TIMEOUT, Long.toString(input.timeoutMs()));
    if (task == Task.RELOAD_AGENT) {
      // The record of a reload holds the digests of a start.
      input = parameters.digestInput(primitive, Task.START, 0, node.id());
    }
    Map<String, String> values = new LinkedHashMap<>();
    Map<String, String> meta = metaParameters(resource, node, action);
    if (primitive.agent().isTimer()) {
      meta.put(TimerVariables.UNIT_RESOURCES, listUnits());
    }
    // These variables count for the digest, but agents reject parameters that they do not know.
    input
        .operationParameters()
        .forEach(
            (name, value) -> (DataDirectory.isVariable(name) ? meta : values).put(name, value));
    Set<String> operationOnly = new TreeSet<>(values.keySet());
    values.putAll(input.parameters());
    operationOnly.removeAll(input.parameters().keySet());
    Operation operation =
        decisionInput.operations().findOrCreate(primitive, task, action.intervalMs());
    return new PlannedAgentCall(
        primitive.agent(),
        values,
        meta,
        Long.parseLong(action.parameters().getOrDefault(Action.START_DELAY, "0")),
        Math.max(Long.parseLong(timeout), timeoutOfReplacedAgent(primitive, task, node)),
        ParameterDigests.digest(input, action.intervalMs()),
        operationOnly,
        operation.hasStatedTimeout() ? null : true);
  }

  private String listUnits() {
    return decisionInput
        .allDefinitions()
        .flatMap(resource -> Stream.ofNullable(resource.agent()))
        .filter(AgentId::mayBeUnit)
        .map(AgentId::type)
        .distinct()
        .collect(Collectors.joining(" "));
  }

  /** Returns the time that a task had before the resource got another agent; 0 if it has not. */
  private long timeoutOfReplacedAgent(
      PrimitiveDefinition primitive, TaskName task, NodeTable.NodeEntry node) {
    NodeState report = node.report();
    if (!task.isStopOrDemote() || report == null) {
      return 0;
    }
    return replacedAgentsByNode
        .computeIfAbsent(node.id(), id -> new ReplacedAgents(report.history()))
        .historiesOf(primitive)
        .map(history ->
            FormerSettings.of(history).optionsOf(task).getOrDefault(OperationOptions.TIMEOUT, "0"))
        .mapToLong(DurationParser::parseMillisOrZero)
        .max()
        .orElse(0);
  }

  private static Map<String, String> metaParameters(
      ScheduledResource resource, NodeTable.NodeEntry node, Action action) {
    Map<String, String> meta = new LinkedHashMap<>(resource.options());
    meta.put("on_node_uuid", node.id());
    if (action.task() == Task.STOP && !resource.isRemoved()) {
      // A stop inherits the options of its start, which must not revive a withdrawn waiver.
      StopWaiver.denyUnlessSet(resource.agent(), meta);
    }
    ScheduledResource clone = resource.enclosingClone();
    CloneOptions cloneOptions = clone == null ? null : clone.cloneOptions();
    if (cloneOptions != null) {
      meta.putAll(
          ImpliedResourceOptions.forClone(
              cloneOptions.max(), cloneOptions.nodeMax(), cloneOptions.globallyUnique()));
      if (cloneOptions.promotable()) {
        meta.putAll(
            ImpliedResourceOptions.forPromotableClone(
                cloneOptions.promotedMax(), cloneOptions.promotedNodeMax()));
        if (action.task() == Task.MONITOR && action.intervalMs() > 0) {
          meta.put("role", monitoredRole(action));
        }
      }
      int number = resource.id().lastIndexOf(':');
      if (number > 0) {
        meta.put("clone", resource.id().substring(number + 1));
      }
    }
    action
        .parameters()
        .forEach((name, value) -> {
          if (!NOT_FOR_AGENTS.contains(name)) {
            meta.put(name, value);
          }
        });
    return meta;
  }

  /** Returns the role that a monitor expects, by the former name, which all agents understand. */
  private static String monitoredRole(Action action) {
    String expected = action.parameters().getOrDefault("op_target_rc", "");
    return expected.equals(Integer.toString(OcfExitCode.PROMOTED)) ? "Master" : "Slave";
  }
}
