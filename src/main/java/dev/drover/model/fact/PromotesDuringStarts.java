package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A clone promotes an instance while others are still starting. The promotion still follows the
 * instance's own start, and everything that precedes the starts of the clone.
 *
 * @param resource the clone's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record PromotesDuringStarts(String resource) {}
