package dev.drover.protocol;

import dev.drover.executor.NonReloadableParameters;
import dev.drover.executor.StartRecord;
import dev.drover.model.StoredName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.state.PlannedOperation;
import org.jspecify.annotations.Nullable;

/**
 * The result of an assigned operation, or a changed result of a recurring monitor.
 *
 * @param serial numbers the results of a node's daemon from 1, so that the leader can confirm them;
 *     {@link #NO_SERIAL} if the result does not come from the node
 * @param isMonitorChange whether a recurring monitor has a result that differs from its previous
 *     one; also true for a {@link #foreignStart}
 * @param nonReloadable the parameters that take effect only after a restart; null if the agent
 *     cannot reload, or if the operation does not need them
 * @param startRecord what the service was started with, if a probe found it running with another
 *     agent or other parameters than assigned; otherwise null
 * @param wasStopped true if a probe, first monitor or demotion found the service stopped, and a
 *     stop on this node had ended it, of which the leader may not know, or if such a stop was
 *     interrupted; otherwise null
 * @param times when it happened on the node; null from release 0.7.0
 */
public record OperationReport(
    long serial,
    @StoredName("change") boolean isMonitorChange,
    OperationAssignment assignment,
    OperationResult result,
    @StoredName("unreloadable") @Nullable NonReloadableParameters nonReloadable,
    @Nullable StartRecord startRecord,
    @Nullable Boolean wasStopped,
    @Nullable Times times) {
  /**
   * When an operation ran, in milliseconds since 1970 by the clock of its node.
   *
   * @param from for a monitor, when the service was last known to be as before; null if unknown
   */
  public record Times(@Nullable Long from, long to) {}

  /** The serial number of a result that was determined without the node. */
  public static final long NO_SERIAL = 0;

  /**
   * The result of a start or promotion of an earlier daemon, if a monitor does not find its role.
   */
  public static final OperationResult INTERRUPTED =
      new OperationResult(
          OperationResult.CANCELLED, OcfExitCode.GENERIC_ERROR, "its daemon has ended");

  /** Creates a report without information on reloads and starts. */
  public OperationReport(
      long serial,
      boolean isMonitorChange,
      OperationAssignment assignment,
      OperationResult result) {
    this(serial, isMonitorChange, assignment, result, null, null, null);
  }

  /** Creates a report without times. */
  public OperationReport(
      long serial,
      boolean isMonitorChange,
      OperationAssignment assignment,
      OperationResult result,
      @Nullable NonReloadableParameters nonReloadable,
      @Nullable StartRecord startRecord,
      @Nullable Boolean wasStopped) {
    this(serial, isMonitorChange, assignment, result, nonReloadable, startRecord, wasStopped, null);
  }

  public OperationReport withTimes(Times newTimes) {
    return new OperationReport(
        serial,
        isMonitorChange,
        assignment,
        result,
        nonReloadable,
        startRecord,
        wasStopped,
        newTimes);
  }

  /**
   * Reports that something outside the cluster has started a unit, as the changed result of a
   * probe.
   *
   * @param last the probe or stop after which the unit was stopped
   */
  public static OperationReport foreignStart(long serial, OperationAssignment last) {
    OperationAssignment probe =
        new OperationAssignment(
            last.token(), last.number(), last.operation().asProbe(), last.call());
    return new OperationReport(serial, true, probe, OperationResult.exited(OcfExitCode.OK));
  }

  /** Whether this reports a {@link #foreignStart}. */
  public boolean reportsForeignStart() {
    return isMonitorChange && assignment.operation().entry().intervalMs() == 0;
  }

  /**
   * Returns the operation as it is to be recorded, with the agent and parameters that were really
   * used.
   */
  public PlannedOperation operationToRecord() {
    if (Boolean.TRUE.equals(wasStopped)) {
      return assignment.operation().expectingStopped();
    }
    StartRecord started = startRecord;
    PlannedOperation plannedOperation =
        started == null
            ? assignment.operation()
            : assignment.operation().withStartedAgent(started.agent(), started.digest());
    if (nonReloadable == null) {
      return plannedOperation;
    }
    return plannedOperation.withDigests(
        nonReloadable, started == null ? assignment.call().parameters() : started.parameters());
  }
}
