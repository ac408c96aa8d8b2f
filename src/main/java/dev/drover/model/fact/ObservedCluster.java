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
 * @param pair whether it has exactly two voters
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedCluster(
    boolean quorate,
    boolean maintenance,
    boolean stopsAll,
    boolean migrating,
    boolean pacemakerConflict,
    boolean pair) {
  /** Creates the fact for a cluster that is no pair. */
  public ObservedCluster(
      boolean quorate,
      boolean maintenance,
      boolean stopsAll,
      boolean migrating,
      boolean pacemakerConflict) {
    this(quorate, maintenance, stopsAll, migrating, pacemakerConflict, false);
  }
}
