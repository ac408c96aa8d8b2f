package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States which resource is banned from a node when another one fails there.
 *
 * @param resource the resource that failed
 * @param target the resource that is banned: its clone, or itself
 */
@InternalFact(from = Stage.SCORE)
public record FailureBanTarget(String resource, String target) {}
