package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Because of {@code shutdown-lock}, a primitive may run only on the given node, which was or is
 * being shut down.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param since when the node asked to leave, in seconds since 1970
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.EXECUTE)
public record LockedToNode(@InstanceId String resource, String node, long since) {}
