package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The other member of a pair has taken over from a node without fencing. Until the node has its
 * vote again, it may run extra copies of services.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record TakenOverWithoutFencing(String node) {}
