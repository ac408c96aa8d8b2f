package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States where a primitive runs, or ran last. For a promotable clone, it states where the primitive
 * is or was promoted. Other anonymous clones have no such fact, and neither has a clone with
 * several promoted instances.
 *
 * @param resource the primitive's name; with an instance number only in a globally unique clone
 *     that is not promotable
 * @param role {@link Role#STARTED} or {@link Role#PROMOTED}
 * @param node the node's id
 * @param since when it arrived there or was first found there, in seconds since 1970; a restart in
 *     place changes only {@link LastStart}
 */
@InputFact(from = Stage.ASSESS)
public record LastLocation(String resource, Role role, String node, long since) {}
