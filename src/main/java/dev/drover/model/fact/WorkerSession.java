package dev.drover.model.fact;

import dev.drover.model.SessionState;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States what is known about the daemon of a remote or guest node. Only a running cluster records
 * this.
 *
 * @param node the node's id
 * @param state the state of the daemon's session with the leader: {@code UNSEEN} (it has never
 *     reported), {@code ABSENT} (the node is down, or runs no daemon and no managed resource),
 *     {@code SHUT_DOWN} (it was stopped while connected), {@code READY} (it has reported, and the
 *     connection is stopped), {@code CONNECTED}, or {@code LOST} (it was lost while resources could
 *     run there, and the node is not fenced yet)
 */
@InputFact(from = Stage.ASSESS)
public record WorkerSession(String node, SessionState state) {}
