package dev.drover.daemon.command.check;

import dev.drover.controller.gate.LostChanges;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects marks that must not be set, and changes that are unsafe while a member may still run
 * services by an earlier configuration.
 */
public final class SafeToRunTwiceCheck {

  private SafeToRunTwiceCheck() {}

  /**
   * Checks what a change adds to the present configuration.
   *
   * @param next the configuration after the change, with all overrides
   * @param present the state of the leader
   * @return the reason for a rejection, with a hint; empty if there is none
   */
  public static Optional<String> findProblem(Configuration next, ClusterState present) {
    return findNewMistake(next, present.configuration())
        .or(() -> findUnmarkedDuringSplit(next, present));
  }

  private static Optional<String> findNewMistake(Configuration next, Configuration present) {
    return added(SafeToRunTwice.findMistakes(next), SafeToRunTwice.findMistakes(present))
        .map(mistake ->
            "found %s, expected %s%nhint: the mark is for addresses and proxies, not for signers or data; see docs/two-members.md"
                .formatted(mistake.found(), mistake.expected()));
  }

  /** Does only the check that depends on the state of the cluster. */
  public static Optional<String> findUnmarkedDuringSplit(Configuration next, ClusterState present) {
    return added(
            SafeToRunTwice.unmarkedServices(next),
            SafeToRunTwice.unmarkedServices(present.configuration()))
        .flatMap(service ->
            findSplit(present)
                .map(split ->
                    "`%s` would lack `%s`, but %s"
                        .formatted(service, SafeToRunTwice.OPTION, split)))
        .or(() -> findMarkLostDuringAbsence(next, present));
  }

  /** A member that boots alone would start the service by the configuration that it has. */
  private static Optional<String> findMarkLostDuringAbsence(
      Configuration next, ClusterState present) {
    List<String> marked = SafeToRunTwice.markedServices(present.configuration());
    Optional<String> service =
        SafeToRunTwice.unmarkedServices(next).stream().filter(marked::contains).findFirst();
    return findAbsentMember(present)
        .filter(member -> service.isPresent() && !isConfirmedOff(member, present))
        .map(member ->
            "`%1$s` would lack `%2$s`, but %3$s is absent, and would start it if it booted alone%nhint: start %3$s first; or, if it stays off, run `drover stonith confirm --it-is-off %3$s`"
                .formatted(service.orElseThrow(), SafeToRunTwice.OPTION, member));
  }

  private static boolean isConfirmedOff(String member, ClusterState state) {
    ClusterMemory.Fencing fencing = state.status().memory().fencings().get(member);
    return fencing != null && fencing.returnedAt() == null;
  }

  /** Returns the member that is not in the cluster, and would take over if it booted alone. */
  public static Optional<String> findAbsentMember(ClusterState state) {
    return state.status().nodes().stream()
        .filter(node -> !node.belongsToCluster() && LostChanges.isTakeoverAgreed(state))
        .map(NodeState::name)
        .findFirst();
  }

  /** Describes a takeover without fencing that is not over, with a hint; empty if there is none. */
  public static Optional<String> findSplit(ClusterState state) {
    return LostChanges.findSplitMember(state)
        .or(() ->
            state.status().nodes().stream()
                .filter(
                    node -> node.wasLost() && SafeToRunTwice.permitsTakeover(state.configuration()))
                .findFirst())
        .map(member ->
            "%1$s was not fenced, and may still run services and change the cluster by itself%nhint: wait until %1$s has its vote again; or power it off, and run `drover stonith confirm --it-is-off %1$s`"
                .formatted(member.name()));
  }

  private static <T> Optional<T> added(List<T> next, List<T> present) {
    Set<T> known = new HashSet<>(present);
    return next.stream().filter(each -> !known.contains(each)).findFirst();
  }
}
