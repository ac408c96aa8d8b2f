package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Names the node that makes the decisions of the cluster.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record Leader(String node) {}
