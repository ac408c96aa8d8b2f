package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes a promotable clone without a handover, whose role a failed switchover was to move.
 *
 * @param name the clone's name
 * @param crashed whether a monitor, check or demotion has failed after the promotion on the target
 * @param recovering whether it can be promoted on the target again, but is not yet kept there by
 *     its scores
 * @param obstacle why the instance on the source is not fit for promotion; empty if it is
 * @param scoresPending whether the agent may still raise the source's score, and no third node is
 *     to take over
 * @param unprotected whether the cluster's rules would continue a return after a crash
 * @param unsettled whether it is promoted on the target, and scores that may be outdated prefer
 *     another node
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedSwitchedDatabase(
    String name,
    boolean crashed,
    boolean recovering,
    String obstacle,
    boolean scoresPending,
    boolean unprotected,
    boolean unsettled) {}
