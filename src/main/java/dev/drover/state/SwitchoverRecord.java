package dev.drover.state;

import dev.drover.model.config.ClientEndpoint;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds what any leader needs to watch a switchover, and to return its service.
 *
 * @param source the node that had the service at first
 * @param target the node that the operator's request has chosen, also during a return
 * @param begunAt when the move or the return began, in milliseconds since 1970
 * @param endsAt the timeout of the request, likewise
 * @param parts the primitives of the service, and those that must run beside it
 * @param expectedParts the parts that are to run on the target
 * @param databases the promotable clones without a handover whose role moves to the target
 * @param checkTimes the target's attributes with the times of check results, before the move
 * @param watchMs how long the service must stay up; null to derive that from its monitors
 * @param arrived whether the service is only watched, so that its move has no effect any more
 * @param failure why the service returns; null unless it does
 * @param answering the addresses at which other nodes had an answer just before the move; null if
 *     there were none. Data of release 0.6.0 and earlier lacks them.
 */
public record SwitchoverRecord(
    String source,
    String target,
    long begunAt,
    long endsAt,
    List<String> parts,
    List<String> expectedParts,
    List<String> databases,
    SortedMap<String, String> checkTimes,
    @Nullable Long watchMs,
    boolean arrived,
    @Nullable String failure,
    @Nullable List<String> answering) {

  /** Returns the record with the addresses that answer other nodes before the move. */
  public SwitchoverRecord withAnswering(List<String> addresses) {
    return new SwitchoverRecord(
        source,
        target,
        begunAt,
        endsAt,
        parts,
        expectedParts,
        databases,
        checkTimes,
        watchMs,
        arrived,
        failure,
        addresses.isEmpty() ? null : addresses);
  }

  /** Whether other nodes had an answer at an endpoint just before the move. */
  public boolean hasAnswered(ClientEndpoint endpoint) {
    return answering != null && answering.contains(endpoint.address());
  }

  /** Returns the record of the watch. */
  public SwitchoverRecord afterArrival() {
    return new SwitchoverRecord(
        source,
        target,
        begunAt,
        endsAt,
        parts,
        expectedParts,
        databases,
        checkTimes,
        watchMs,
        true,
        null,
        answering);
  }

  /** Returns the record of a return that begins at a time. */
  public SwitchoverRecord afterFailure(String cause, long time) {
    return new SwitchoverRecord(
        source,
        target,
        time,
        endsAt,
        parts,
        expectedParts,
        databases,
        checkTimes,
        watchMs,
        false,
        cause,
        answering);
  }

  /** Leaves out the words of an agent, which may quote a secret. */
  SwitchoverRecord withoutSecret() {
    return failure == null ? this : afterFailure("", begunAt);
  }
}
