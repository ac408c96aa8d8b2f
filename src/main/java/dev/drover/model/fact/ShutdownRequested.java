package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node has asked to leave the cluster, or is a remote or guest node whose connection was disabled
 * or removed.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record ShutdownRequested(String node) {}
