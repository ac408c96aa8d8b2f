package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The modes of the whole cluster, as {@code status} sees them.
 *
 * @param quorate whether it has quorum
 * @param maintenance whether all of it is in maintenance
 * @param stopsAll whether it keeps all resources stopped
 * @param migrating whether a migration from or to Pacemaker has started
 * @param pacemakerConflict whether Pacemaker runs on a node, or could run there
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedCluster(
    boolean quorate,
    boolean maintenance,
    boolean stopsAll,
    boolean migrating,
    boolean pacemakerConflict) {}
