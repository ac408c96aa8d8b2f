package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The connection to a remote node is lost, and no member may start it again.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.ACT)
public record CutOff(String node) {}
