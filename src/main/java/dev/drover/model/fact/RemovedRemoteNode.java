package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A remote or guest node is no longer configured, but a history of its connection resource still
 * exists.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record RemovedRemoteNode(String node) {}
