package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * An instance of a cloned follower, or an unpromoted signer, has answered with the validator's key,
 * and no operator has cleaned it up since.
 *
 * @param resource the primitive's name
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record InstanceHasKey(String resource, String node) {}
