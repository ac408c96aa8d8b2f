package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Something outside the cluster has started a systemd unit on a node while the cluster had the
 * service on record as running on another node.
 *
 * @param resource the name under which the node knows the resource
 * @param node the node's id
 * @param owner the id of the node on which the cluster had the service on record
 */
@InputFact(from = Stage.ASSESS)
public record ForeignStart(String resource, String node, String owner) {}
