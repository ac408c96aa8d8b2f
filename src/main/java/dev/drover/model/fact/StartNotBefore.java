package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource and its members are not started or promoted before a time, at which the cluster
 * decides again. The wait does not stop a running resource, and does not delay a restart that only
 * new parameters or a {@link RestartsWith} cause. A resource that has to move or recover is stopped
 * without delay, and stays stopped until that time. A time in the past has no effect.
 *
 * @param resource the resource's id or base name
 * @param time the end of the wait, in seconds since 1970
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record StartNotBefore(String resource, long time, String reason) {}
