package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The handover lets a {@link Signer} start, or be promoted, on a node. The safety gate checks that
 * again, so a policy cannot end a wait by concluding this fact.
 *
 * @param resource the signer's base name
 * @param node the node's id
 */
@InternalFact(from = Stage.SCORE)
public record MaySign(String resource, String node) {}
