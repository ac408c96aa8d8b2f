package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States how often a primitive failed on a node, by the fail-count attributes of the node. The
 * count includes expired failures until they are cleared.
 *
 * @param resource the name under which its failures are counted, as {@code failCountName} of {@link
 *     Resource}
 * @param baseName the resource's name without instance number
 * @param node the node's id
 * @param count the sum over its operations; 1 000 000 is INFINITY
 * @param lastFailure the time of the last failure in seconds since 1970; 0 if unknown
 */
@InputFact(from = Stage.ASSESS)
public record RecordedFailCount(
    String resource, String baseName, String node, int count, long lastFailure) {}
