package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive does not set {@code x-drover-retry-after}, and so has the default of its file.
 *
 * @param resource the primitive's base name
 */
@InputFact(from = Stage.VERIFY)
public record RetriedByDefault(String resource) {}
