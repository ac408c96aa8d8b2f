package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The connection to a remote node has failed to start on a member, or to migrate. Unlike the loss
 * of a working connection, this does not show that the remote node has failed.
 *
 * @param resource the connection's id
 * @param node the member's id
 */
@InternalFact(from = Stage.ASSESS)
public record FailedConnectionAttempt(String resource, String node) {}
