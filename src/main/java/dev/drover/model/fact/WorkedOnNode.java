package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive whose agent has called its configuration invalid has just worked on another node.
 *
 * @param result the failure
 * @param node the id of that other node
 */
@InternalFact(from = Stage.SCORE)
public record WorkedOnNode(RecordedResult result, String node) {}
