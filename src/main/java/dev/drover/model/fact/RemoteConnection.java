package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States which resource connects the cluster to a remote or guest node.
 *
 * @param resource the connection resource
 * @param node the remote or guest node
 * @param reconnectMs the interval in milliseconds before a reconnect after a failure; 0 to
 *     reconnect at once
 */
@InputFact(from = Stage.ASSESS)
public record RemoteConnection(String resource, String node, long reconnectMs) {}
