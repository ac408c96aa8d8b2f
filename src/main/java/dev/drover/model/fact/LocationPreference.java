package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A location constraint gives a resource a score for one node.
 *
 * @param id the constraint or rule
 * @param resource the resource's id; that of the clone if the constraint names a resource inside a
 *     clone
 * @param node the node's id
 * @param score the score; ±1 000 000 is ±INFINITY
 * @param role {@code PROMOTED} or {@code STOPPED}; null if the constraint has no role, or the role
 *     {@code Started} or {@code Unpromoted}
 * @param discovery the option {@code resource-discovery}: {@code never} or {@code exclusive}; null
 *     for {@code always}
 */
@InputFact(from = Stage.ASSESS)
public record LocationPreference(
    String id,
    String resource,
    String node,
    Score score,
    @Nullable Role role,
    @Nullable String discovery) {}
