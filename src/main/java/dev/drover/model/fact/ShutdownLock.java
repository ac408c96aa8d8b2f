package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive may start only on the node that was shut down while it ran there.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param since the time of the shutdown in seconds since 1970
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record ShutdownLock(@InstanceId String resource, String node, long since) {}
