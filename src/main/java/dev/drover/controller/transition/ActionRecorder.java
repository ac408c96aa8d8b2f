package dev.drover.controller.transition;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the results of a plan's actions in a cluster status, as the nodes would report them. */
public final class ActionRecorder {
  /** The parameter of an action that contains its expected exit code, if that is not 0. */
  private static final String EXPECTED_RC = "op_target_rc";

  /** Tasks that are carried out by the agent that started the service. */
  private final RecordedResourceNames names;

  private final Map<String, ResourcePlacement> resourcePlacements;
  private final Set<TaskName> fatalTasks;

  public ActionRecorder(Decision decision) {
    names = new RecordedResourceNames(decision.assessment());
    resourcePlacements = decision.placements();
    fatalTasks = decision.executionPolicy().fatalTasks();
  }

  public RecordedResourceNames names() {
    return names;
  }

  /**
   * Returns the exit code that the plan expects. A monitor is expected to find the service in the
   * role that the plan assumes.
   */
  public int expectedRc(Action action) {
    String code = action.parameters().get(EXPECTED_RC);
    if (code != null && code.matches("\\d{1,4}")) {
      return Integer.parseInt(code);
    }
    return action.task() == Task.MONITOR
        ? OperationHistoryWriter.exitCode(expectedRole(action))
        : OcfExitCode.OK;
  }

  /**
   * Returns the role in which a monitor should find the service. A recurring monitor starts after
   * all other actions if the service stays on its node; otherwise it runs before the service
   * leaves.
   */
  private Role expectedRole(Action action) {
    String resource = action.resource();
    ResourceAssessment assessment = resource == null ? null : names.assessment(resource);
    if (resource == null || assessment == null) {
      return Role.STOPPED;
    }
    ResourcePlacement resourcePlacement = resourcePlacements.get(resource);
    boolean arrives =
        action.node() != null
            && resourcePlacement != null
            && action.node().equals(resourcePlacement.node());
    return action.intervalMs() > 0 && assessment.managed() && arrives && resourcePlacement != null
        ? resourcePlacement.nextRole()
        : assessment.roles().getOrDefault(action.node(), Role.STOPPED);
  }

  /**
   * Creates the operation for a resource action.
   *
   * @param status contains the name under which the node's history records the resource
   * @throws IllegalArgumentException if the action has no resource or no node
   */
  public PlannedOperation operationFor(StatusDraft status, Action action) {
    String resource = action.resource();
    String node = action.node();
    if (resource == null || node == null) {
      throw new IllegalArgumentException("not an operation of a resource agent: " + action.key());
    }
    boolean remote = names.isRemote(node);
    ResourceAssessment assessment = names.assessment(resource);
    NodeDraft nodeDraft = status.node(node, remote);
    String historyName = names.historyName(nodeDraft, resource);
    OperationHistoryWriter.HistoryEntry entry =
        new OperationHistoryWriter.HistoryEntry(
            names.agentName(resource),
            historyName,
            agentFor(action.task(), assessment, nodeDraft.agent(historyName)),
            action.task(),
            action.intervalMs(),
            expectedRc(action),
            notification(action, resource),
            action.parameters().get("migrate_source"),
            action.parameters().get("migrate_target"));
    return new PlannedOperation(
        node,
        remote,
        entry,
        names.isRemote(names.agentName(resource)),
        action.parameters().get(ResourceHistory.SHUTDOWN_LOCK),
        fatalTasks.contains(action.task()),
        Map.of());
  }

  /**
   * Returns the agent for a task: a service is stopped by the agent that started it, even if
   * another one is configured since.
   */
  private static @Nullable AgentId agentFor(
      TaskName task, @Nullable ResourceAssessment assessment, @Nullable AgentId starter) {
    boolean ofStarter = starter != null && task.isStopOrDemote();
    return ofStarter || assessment == null ? starter : assessment.agent();
  }

  /**
   * Records the result of a resource action in the node's history, without any consequences.
   *
   * @throws IllegalArgumentException if the action has no resource or no node
   */
  public void record(StatusDraft status, Action action, OperationResult result, Instant now) {
    // These tasks are not recorded in the history.
    if (action.task() == Task.DELETE || action.task() == Task.META_DATA) {
      return;
    }
    PlannedOperation plannedOperation = operationFor(status, action);
    OperationHistoryWriter.recordResult(
        status.node(plannedOperation.node(), plannedOperation.remoteNode()),
        plannedOperation.entry(),
        result,
        now);
  }

  /** Returns the middle part of a notification's key, such as {@code pre_notify_start}. */
  private static @Nullable String notification(Action action, String resource) {
    if (action.task() != Task.NOTIFY) {
      return null;
    }
    String key = action.key();
    return key.substring(resource.length() + 1, key.lastIndexOf('_'));
  }

  /** Records that a node was fenced and is down. Unfencing is not recorded. */
  public void recordFencing(StatusDraft status, Action action) {
    if (action.node() != null && !FencingEffects.isUnfencing(action)) {
      FencingEffects.markDown(status.node(action.node(), names.isRemote(action.node())));
    }
  }
}
