package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The failures of a follower are to be forgotten, because a signer waits for its blocks.
 *
 * @param historyId the history with the failure
 * @param node the node's id
 * @param signer the signer's base name
 * @param dueAt the time of the retry, in seconds since 1970
 */
@InternalFact(from = Stage.ACT)
public record FollowerRetry(String historyId, String node, String signer, long dueAt) {}
