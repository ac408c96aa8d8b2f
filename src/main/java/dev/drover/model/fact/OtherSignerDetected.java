package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A signer has exited with one of its {@code x-drover-other-signer-exit-codes}, and no operator has
 * cleaned it up since.
 *
 * @param resource the primitive's name
 * @param node the id of the node on which it has exited
 */
@InputFact(from = Stage.ASSESS)
public record OtherSignerDetected(String resource, String node) {}
