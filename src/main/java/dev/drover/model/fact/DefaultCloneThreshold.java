package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A cloned primitive has a {@code migration-threshold} only by default, so that what must run with
 * it can leave a broken node.
 *
 * @param resource the primitive's base name
 */
@InputFact(from = Stage.ASSESS)
public record DefaultCloneThreshold(String resource) {}
