package dev.drover.state;

import dev.drover.executor.NonReloadableParameters;
import dev.drover.model.AgentId;
import dev.drover.model.StoredName;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.digest.ParameterDigests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An operation for a resource agent, with everything needed to record its result later, even by
 * another leader.
 *
 * @param node the name of the node that runs the operation
 * @param remoteNode whether that node is a remote or guest node
 * @param entry the operation, as the node's history records it
 * @param isRemoteConnection whether the resource is the connection to a remote node
 * @param lockedSince when the node shut down for which the resource is reserved, in seconds since
 *     1970; null if there is no such lock
 * @param oneFailureIsFinal whether a single failure sets the fail count to infinity
 * @param digests of the agent's parameters, by the names under which the history keeps them; may be
 *     empty
 */
public record PlannedOperation(
    String node,
    boolean remoteNode,
    OperationHistoryWriter.HistoryEntry entry,
    @StoredName("connects") boolean isRemoteConnection,
    @StoredName("keptSince") @Nullable String lockedSince,
    @StoredName("fatal") boolean oneFailureIsFinal,
    Map<String, String> digests) {
  /** Returns the resource and node of the operation. */
  public Instance instance() {
    return new Instance(entry.resource(), node);
  }

  public PlannedOperation withDigests(Map<String, String> newDigests) {
    return new PlannedOperation(
        node, remoteNode, entry, isRemoteConnection, lockedSince, oneFailureIsFinal, newDigests);
  }

  /**
   * Returns the operation with the agent that started the service, and the digest of its
   * parameters.
   */
  public PlannedOperation withStartedAgent(AgentId agent, String digest) {
    return new PlannedOperation(
        node,
        remoteNode,
        entry.withAgent(agent),
        isRemoteConnection,
        lockedSince,
        oneFailureIsFinal,
        Map.of("op-digest", digest));
  }

  /** Returns a probe for which a stopped service is no failure. */
  public PlannedOperation expectingStopped() {
    return expectingStopped(entry.task());
  }

  /** Returns a probe of the same resource, which expects it to be stopped. */
  public PlannedOperation asProbe() {
    return expectingStopped(Task.MONITOR);
  }

  private PlannedOperation expectingStopped(TaskName task) {
    return new PlannedOperation(
        node,
        remoteNode,
        OperationHistoryWriter.HistoryEntry.simple(
            entry.resource(), entry.historyName(), entry.agent(), task, 0, OcfExitCode.NOT_RUNNING),
        isRemoteConnection,
        lockedSince,
        oneFailureIsFinal,
        digests);
  }

  /**
   * Returns the operation with additional digests for a resource that take effect only after a
   * restart.
   *
   * @param parameters the parameters that the operation ran with
   */
  public PlannedOperation withDigests(
      NonReloadableParameters nonReloadable, Map<String, String> parameters) {
    List<String> names = nonReloadable.names();
    // Pacemaker looks for a name together with the spaces around it.
    String list = names.isEmpty() ? "" : " " + String.join(" ", names) + " ";
    Map<String, String> all = new LinkedHashMap<>(digests);
    all.put("op-force-restart", list);
    all.put("op-restart-digest", ParameterDigests.restartDigest(parameters, list));
    return withDigests(all);
  }

  /** Whether the result is the one that the plan expects. */
  public boolean isExpectedResult(OperationResult result) {
    return result.isAsExpected(entry.task(), entry.expectedRc());
  }
}
