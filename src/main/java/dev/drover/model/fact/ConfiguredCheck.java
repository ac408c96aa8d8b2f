package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes a health check of a configured primitive.
 *
 * @param resource the primitive's base name
 * @param name the name of the check
 * @param aboutNode whether it checks the node, and so restarts nothing
 * @param promotedOnly whether it has {@code role: Promoted}
 * @param failsWithinMs the longest time from a start until it fails, if the service hangs from the
 *     beginning
 * @param failsOnAnyStall whether its value must rise, and no other node can publish one to compare
 */
@InputFact(from = Stage.VERIFY)
public record ConfiguredCheck(
    String resource,
    String name,
    boolean aboutNode,
    boolean promotedOnly,
    long failsWithinMs,
    boolean failsOnAnyStall) {}
