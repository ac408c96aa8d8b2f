package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States when the cluster last started a primitive on a node, including restarts on the same node.
 * The fact remains after the primitive has stopped. A live migration or promotion does not count as
 * a start.
 *
 * @param resource the primitive's name; with an instance number only in a globally unique clone
 * @param node the node's id
 * @param time when the start succeeded, in seconds since 1970
 */
@InputFact(from = Stage.ASSESS)
public record LastStart(String resource, String node, long time) {}
