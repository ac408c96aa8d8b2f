package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A clone may promote an instance while its other instances are still starting. The promotion still
 * waits for the instance's own start, and for every action that is ordered before the start of the
 * clone.
 *
 * @param resource the clone's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record PromotesDuringStarts(String resource) {}
