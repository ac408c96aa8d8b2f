package dev.drover.protocol;

import dev.drover.model.StoredName;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.state.PlannedOperation;
import org.jspecify.annotations.Nullable;

/**
 * An operation that the leader assigns to a node.
 *
 * @param token the leader's decision
 * @param number unique for this leader, from 1; a leader that is restarted within its term counts
 *     from 1 again
 * @param operation the operation, and what is needed to record its result
 * @param call what to call the resource agent with
 * @param wasDecidedAlone true if the node has assigned this to itself without a leader; otherwise
 *     null
 */
public record OperationAssignment(
    LeaderToken token,
    long number,
    @StoredName("order") PlannedOperation operation,
    PlannedAgentCall call,
    @Nullable Boolean wasDecidedAlone) {
  /** The variable of a call with the only start of its machine in which it may run. */
  public static final String REQUIRED_BOOT = "on_machine_start";

  /** Creates an assignment of a leader. */
  public OperationAssignment(
      LeaderToken token, long number, PlannedOperation operation, PlannedAgentCall call) {
    this(token, number, operation, call, null);
  }

  /** Returns the same assignment, marked as one of which no leader knows. */
  public OperationAssignment decidedAlone() {
    return new OperationAssignment(token, number, operation, call, true);
  }

  /** Whether the leader has permitted this without knowing of the machine's present start. */
  public boolean isForOtherBoot(@Nullable String machineStartId) {
    String required = call.meta().get(REQUIRED_BOOT);
    return required != null && !required.equals(machineStartId);
  }

  /** Returns the same assignment under a later token of the same leader. */
  public OperationAssignment withToken(LeaderToken newToken) {
    return new OperationAssignment(newToken, number, operation, call, wasDecidedAlone);
  }

  /** Whether a result of one assignment answers the other. */
  public boolean isSameAssignment(OperationAssignment other) {
    return number == other.number && token.isSameTerm(other.token) && isSameOperation(other);
  }

  /** Whether one run of the agent is enough for both assignments. */
  public boolean isSameOperation(OperationAssignment other) {
    return operation.node().equals(other.operation.node())
        && operation.entry().equals(other.operation.entry())
        && call.digest().equals(other.call.digest());
  }
}
