package dev.drover.daemon.noquorum;

import dev.drover.controller.ClusterController;
import java.util.function.Consumer;

/**
 * The other member, which is known to be off unless the epoch follows a takeover without fencing.
 *
 * @param action what the fencing device has done, or {@code off} after a confirmation
 * @param reason how that is known
 * @param isConfirmed whether an operator has confirmed it, in place of fencing
 * @param epoch the last epoch in which both took part
 * @param replayLocalActions reports to the next leader what was done on this node meanwhile
 */
public record LostMember(
    String name,
    String action,
    String reason,
    boolean isConfirmed,
    long epoch,
    Consumer<ClusterController> replayLocalActions) {}
