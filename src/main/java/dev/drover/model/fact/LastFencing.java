package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States when a node was last fenced, or confirmed to be off. The fact remains after the node has
 * returned.
 *
 * @param node the node's id
 * @param time when the fencing ended, in seconds since 1970
 * @param reason why the node was fenced
 */
@InputFact(from = Stage.ASSESS)
public record LastFencing(String node, long time, String reason) {}
