package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive started, or was promoted, on another node than before. The last 10 moves of each
 * primitive are known.
 *
 * @param resource the primitive's name, as in {@link LastLocation}
 * @param role {@link Role#STARTED} or {@link Role#PROMOTED}
 * @param source the id of the node that it left; its name if the node was removed since
 * @param target the id of the new node; its name if the node was removed since
 * @param time when it had started or was promoted there, in seconds since 1970
 * @param cause why it left the source
 * @param number 1 for the latest move of the primitive, 2 for the one before, and so on
 */
@InputFact(from = Stage.ASSESS)
public record PastMove(
    String resource,
    Role role,
    String source,
    String target,
    long time,
    MoveCause cause,
    int number) {
  /** Whether the cause is a failure, or a node that was lost, put into standby or shut down. */
  public boolean isFailover() {
    return cause.isFailover();
  }
}
