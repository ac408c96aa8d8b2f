package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A remote or guest node has reported its state.
 *
 * @param node the node's id
 * @param fenced whether it was fenced after its connection was last up
 */
@InputFact(from = Stage.ASSESS)
public record RemoteNodeReported(String node, boolean fenced) {}
