package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The recurring operations of a resource on a remote or guest node do not start again with the
 * connection to that node.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@InternalFact(from = Stage.ORDER)
public record MonitorNotRestarted(@InstanceId String resource, String node) {}
