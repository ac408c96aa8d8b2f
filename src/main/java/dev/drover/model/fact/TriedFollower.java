package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A {@link Signer} has waited on a node since its last end, and that node has stayed in the
 * cluster.
 *
 * @param resource the signer's base name
 * @param node the node's id
 * @param current whether this is the latest node on which it has waited
 * @param finished whether its follower has had a minute there, after the time to start
 * @param advancing whether the trial is finished, and a new block has arrived in its last minute
 * @param blockTimeMs the newest block there during the wait, in milliseconds since 1970; 0 if none
 * @param hadSigner whether the node was the last to take the signer over, even if it has rebooted
 */
@InputFact(from = Stage.ASSESS)
public record TriedFollower(
    String resource,
    String node,
    boolean current,
    boolean finished,
    boolean advancing,
    long blockTimeMs,
    boolean hadSigner) {}
