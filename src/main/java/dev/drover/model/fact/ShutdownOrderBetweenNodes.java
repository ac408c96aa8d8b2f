package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node is fenced or shut down before another one.
 *
 * @param first the node that goes first
 * @param next the node that goes later
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record ShutdownOrderBetweenNodes(String first, String next) {}
