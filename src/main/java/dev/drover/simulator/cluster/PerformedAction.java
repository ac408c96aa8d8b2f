package dev.drover.simulator.cluster;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records when an action was carried out, and whether its result was lost.
 *
 * @param members the nodes of the partition that decided on the action
 * @param service the name under which nodes know the resource; null if the action has none
 * @param meta the meta variables that the agent got; empty without an agent
 * @param isResultLost whether the node failed before the action ended, or a stop cancelled it
 */
public record PerformedAction(
    List<String> members,
    ExecutedAction executed,
    @Nullable String service,
    Map<String, String> meta,
    Instant startTime,
    Instant endTime,
    boolean isResultLost) {
  public Action action() {
    return executed.action();
  }

  /** Returns whether an agent stops or demotes a primitive on one of these nodes. */
  public boolean stops(String primitive, Collection<String> nodes) {
    return action().kind() == Action.ExecutorKind.RESOURCE
        && action().task().isStopOrDemote()
        && nodes.contains(action().node())
        && service != null
        && ServiceNames.isInstanceOf(service, primitive);
  }

  /** Returns whether a recurring monitor of a primitive has begun on a node. */
  public boolean startsMonitor(String primitive, String node) {
    return action().intervalMs() > 0
        && action().task() == Task.MONITOR
        && node.equals(action().node())
        && service != null
        && ServiceNames.isInstanceOf(service, primitive)
        && succeeded();
  }

  /**
   * Returns whether the action ended with the expected result, or is a probe that found a healthy
   * service.
   */
  public boolean succeeded() {
    boolean isFoundRunning =
        executed.action().isProbe()
            && (executed.exitCode() == OcfExitCode.OK
                || executed.exitCode() == OcfExitCode.PROMOTED);
    return !isResultLost && (!executed.failed() || isFoundRunning);
  }
}
