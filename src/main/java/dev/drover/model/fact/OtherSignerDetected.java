package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A signer has exited with one of its {@code x-drover-other-signer-exit-codes}, its key has
 * answered on a node that may not sign, or a follower that is not cloned has answered with that
 * key. No operator has cleaned the resource up since.
 *
 * @param resource the primitive's name
 * @param node the id of the node on which that has happened
 */
@InputFact(from = Stage.ASSESS)
public record OtherSignerDetected(String resource, String node) {}
