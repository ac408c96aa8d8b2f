package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * What would be interrupted if one of two members were fenced. Failed resources do not count.
 *
 * @param node the node's id
 * @param priority the sum of the priorities of its active resources
 * @param leading the number of its promoted instances and signers
 * @param services the number of its active primitives, other than fencing devices
 */
@InternalFact(from = Stage.FENCE)
public record MemberStake(String node, int priority, int leading, int services) {}
