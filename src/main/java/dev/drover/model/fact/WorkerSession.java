package dev.drover.model.fact;

import dev.drover.model.SessionState;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States what is known about the daemon of a remote or guest node. Only a running cluster records
 * this.
 *
 * @param node the node's id
 * @param state the state of the daemon's session with the leader
 */
@InputFact(from = Stage.ASSESS)
public record WorkerSession(String node, SessionState state) {}
