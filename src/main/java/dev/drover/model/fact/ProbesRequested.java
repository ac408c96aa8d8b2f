package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Services may run on a node although no operation history shows them.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record ProbesRequested(String node) {}
