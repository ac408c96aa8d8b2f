package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Something outside the cluster has started a unit on a node while another node had its claim.
 *
 * @param resource the name under which the node knows the resource
 * @param node the node's id
 * @param owner the id of the node that had the claim
 */
@InputFact(from = Stage.ASSESS)
public record ForeignStart(String resource, String node, String owner) {}
