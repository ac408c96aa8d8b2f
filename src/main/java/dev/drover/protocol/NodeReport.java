package dev.drover.protocol;

import dev.drover.model.PacemakerState;
import dev.drover.model.StoredName;
import dev.drover.model.status.Claim;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's running operations, and the results that the leader has not confirmed.
 *
 * @param node the name of the node
 * @param daemonStartId a new id for each start of the node's daemon, which knows only those earlier
 *     operations that it has resumed
 * @param unconfirmedResults in the order of their serial numbers
 * @param machineStartId a new id for each start of the node's machine; null if unknown
 * @param latestToken the latest token that the node has accepted. It rejects assignments with an
 *     earlier one from now on. Null from the node of a scenario
 * @param lastSerial the serial number of the node's latest result; null if unknown
 * @param pacemaker the state of Pacemaker on the node's machine; null if unknown
 * @param started the services that the node has started and not stopped; null if unknown
 */
public record NodeReport(
    String node,
    @StoredName("boot") String daemonStartId,
    @StoredName("underWay") List<OperationAssignment> runningOperations,
    @StoredName("finished") List<OperationReport> unconfirmedResults,
    @Nullable String machineStartId,
    @Nullable LeaderToken latestToken,
    @Nullable Long lastSerial,
    @Nullable PacemakerState pacemaker,
    @Nullable List<Claim> started) {

  /** Creates a report of a machine whose start is unknown. */
  public NodeReport(
      String node,
      String daemonStartId,
      List<OperationAssignment> runningOperations,
      List<OperationReport> unconfirmedResults) {
    this(node, daemonStartId, runningOperations, unconfirmedResults, null, null, null, null, null);
  }

  /** Returns the assignments of the running operations and of the unconfirmed results. */
  public Stream<OperationAssignment> assignments() {
    return Stream.concat(
        runningOperations.stream(), unconfirmedResults.stream().map(OperationReport::assignment));
  }

  /** Returns the report with the start of the node's machine, and with other results. */
  public NodeReport with(@Nullable String newMachineStartId, List<OperationReport> results) {
    return new NodeReport(
        node,
        daemonStartId,
        runningOperations,
        results,
        newMachineStartId,
        latestToken,
        lastSerial,
        pacemaker,
        started);
  }
}
