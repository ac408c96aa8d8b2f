package dev.drover.rules.migration.fact;

import dev.drover.model.fact.ConnectionOrder;
import dev.drover.model.fact.CutOff;

/**
 * States how the connection to a remote node will be during this transition. This is the former
 * form of {@link CutOff} and {@link ConnectionOrder}, and exists only if a user's rule names it. A
 * connection that is alive or stopped has no such fact.
 *
 * @param node the remote node
 * @param resource its connection
 * @param state the state of the connection
 */
public record RemoteConnectionState(String node, String resource, State state) {
  /** Whether the connection must start before any action can run on the node. */
  public boolean isDown() {
    return state == State.RECONNECTING || state == State.UNKNOWN;
  }

  /** Lists the states of a connection. */
  public enum State {
    /** The connection is up and stays up, or moves in an orderly way. */
    ALIVE,
    /**
     * The node of the connection was lost, or a live migration is unfinished; it starts elsewhere.
     */
    RECONNECTING,
    /** The connection is down and may start. */
    UNKNOWN,
    /** The connection has failed and will not start. */
    FAILED,
    /** The connection stops in an orderly way, or stays stopped. */
    STOPPED
  }
}
