package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The fencing of a node failed.
 *
 * @param node the node's id
 * @param times how many attempts in a row failed; 1 or more
 */
@InputFact(from = Stage.ASSESS)
public record FencingFailed(String node, int times) {}
