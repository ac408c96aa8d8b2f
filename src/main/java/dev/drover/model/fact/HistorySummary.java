package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;
import java.util.Set;

/**
 * Summarizes what the history of a resource on a node says about its role and its failures.
 *
 * <p>The fact is omitted for a configured resource that is stopped there if the {@link
 * RecordedResult} facts of that history are omitted. It is also omitted for a node without a {@link
 * TrustedHistory}.
 *
 * @param resource the primitive or instance
 * @param node the node's id
 * @param historyId the id of the history, such as {@code web@node1}
 * @param role the role there; {@link Role#UNKNOWN} if no result shows one
 * @param failureResponse the response to its failures; {@link OnFail#IGNORE} if none count
 * @param historyPosition a number that gives the order in which the histories were read. It is
 *     always odd; the even number below it is used for what the history shows about the target of a
 *     live migration.
 * @param starting whether a start is in progress there
 * @param allAsExpected whether every result was expected and none belongs to a live migration.
 * @param removed as in {@link Resource}
 * @param hasIncidents whether the resource has a failure, an unexpected result or a live migration
 *     on any node
 * @param overruledResponses the responses to its other failures, which {@code failureResponse}
 *     overrules
 */
@InputFact(from = Stage.ASSESS)
public record HistorySummary(
    @InstanceId String resource,
    String node,
    String historyId,
    Role role,
    OnFail failureResponse,
    int historyPosition,
    boolean starting,
    boolean allAsExpected,
    boolean removed,
    boolean hasIncidents,
    Set<OnFail> overruledResponses) {
  /** Whether the resource is active there. */
  public boolean isActive() {
    return role.isActive();
  }

  /** Whether any failure that counts has this response, even if another one overrules it. */
  public boolean callsFor(OnFail response) {
    return failureResponse == response || overruledResponses.contains(response);
  }
}
