package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A service runs on a node against the cluster's will. It is stopped there, and does not count as
 * active there.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@InternalFact(from = Stage.ASSESS)
public record ForeignCopy(@InstanceId String resource, String node) {}
