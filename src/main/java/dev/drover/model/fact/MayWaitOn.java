package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The wait of a {@link Signer} is overdue, and it could take its only follower to another node.
 *
 * @param resource the signer's base name
 * @param outermost the outermost group around the signer, or the signer itself
 * @param node the id of that other node
 */
@InternalFact(from = Stage.SCORE)
public record MayWaitOn(String resource, String outermost, String node) {}
