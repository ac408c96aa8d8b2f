package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.format.report.FailedOperation;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/** Checks that each failure of a connection, and each restart of a guest's machine, has a cause. */
final class RemoteNodeCauseCheck {
  /** The time that the cluster may need from a cause to the stop, for elections and other stops. */
  private static final long REACTION_MILLIS = 30_000;

  /** The steps after which the rules may place the machine elsewhere, and then back again. */
  private static final Set<Step.Kind> PLACING =
      EnumSet.of(
          Step.Kind.APPLY,
          Step.Kind.CONFIGURE,
          Step.Kind.CONFIGURE_FOR_GOOD,
          Step.Kind.MOVE,
          Step.Kind.STANDBY,
          Step.Kind.MAINTENANCE,
          Step.Kind.CHANGE_NODES);

  /** The host that the machine has left, until its migration is complete; otherwise empty. */
  String migrationSource = "";

  private final SimulatedCluster cluster;
  private final Set<FailedOperation> seenFailures = new HashSet<>();
  private long leaderSeenMillis;
  private long electedSeenMillis;
  private long leaderlessMillis;
  private long placingEndMillis;

  /** Whether an agent of the machine has failed since the last start. */
  private boolean hasAgentFailed;

  /** The host on which the machine was last stopped, if that had no cause; otherwise empty. */
  private String movedFrom = "";

  private long stopMillis;

  RemoteNodeCauseCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void stepBegins(Step step) {
    if (PLACING.contains(step.kind())) {
      placingEndMillis = Math.max(placingEndMillis, cluster.time.millis() + step.durationMillis());
    }
  }

  /** Checks the failures of connections that a leader has recorded since one was last seen. */
  void observe() {
    if (cluster.setup.connections().isEmpty()) {
      return;
    }
    cluster
        .activeLeader()
        .filter(leader -> cluster.machine(cluster.lastLeader()).isRunning())
        .ifPresent(leader -> {
          FailedOperation.of(leader.state().status()).stream()
              .filter(failed -> cluster.setup.connections().contains(failed.resource()))
              .filter(seenFailures::add)
              .forEach(this::checkFailure);
          leaderSeenMillis = cluster.time.millis();
        });
    if (cluster.partitions.elected().isPresent()) {
      electedSeenMillis = cluster.time.millis();
    }
    noteMissingLeader();
  }

  /** Without quorum, a host stops the machine under its services. */
  private void noteMissingLeader() {
    if (cluster.time.millis() - electedSeenMillis >= 2_000
        || !cluster.network.replicationBlocks.isEmpty()) {
      leaderlessMillis = cluster.time.millis();
    }
  }

  private void checkFailure(FailedOperation failed) {
    if (!cluster.fencingCheck.hadCauseSince(failed.resource(), leaderSeenMillis)
        && !failed.result().reason().endsWith(" was interrupted")) {
      cluster.violate(
          Violation.Guarantee.STATUS_TRUTHFUL,
          "%s of the connection %s has failed (%s), but its node is well"
              .formatted(failed.operation(), failed.resource(), failed.result().reason()));
    }
    cluster.failedServices.add(failed.resource());
  }

  void vmAgentFailed() {
    hasAgentFailed = true;
  }

  /** Checks the start or stop of the guest's machine. Only a move needs no cause. */
  void vmChanging(SimulatedMachine host, State before, State during) {
    if (during == State.STARTING) {
      hasAgentFailed = false;
      migrationSource = "";
      if (host.name.equals(movedFrom) && !mayHaveBeenPlacedAnew()) {
        violate("restarts", host);
      }
      movedFrom = "";
      return;
    }
    stopMillis = cluster.time.millis();
    noteMissingLeader();
    SimulatedMachine guest = cluster.hypervisor.guest().orElseThrow();
    long since = stopMillis - REACTION_MILLIS;
    boolean hasCause =
        before != State.STARTED
            || hasAgentFailed
            || guest.services.hasFailedToStop()
            || cluster.fencingCheck.hasFailureThatFences(guest)
            || (!guest.isRunning() && cluster.history.wasShutDownInMaintenance(guest.name))
            || cluster.fencingCheck.hadCauseSince(guest.name, since)
            || cluster.fencingCheck.wasDisturbedSince(host.name, since)
            || (!migrationSource.isEmpty()
                && cluster.fencingCheck.wasDisturbedSince(migrationSource, since))
            || leaderlessMillis >= since;
    // A move ends the services that the cluster may not stop.
    boolean isInMaintenance =
        cluster.machines().stream()
            .filter(machine -> cluster.raft.leads(machine.name))
            .map(leader -> cluster.logs.replay(leader.name).state())
            .anyMatch(stored -> Operator.isInMaintenance(stored, guest.name));
    if (!hasCause
        && !isInMaintenance
        && cluster.setup.services().stream()
            .filter(cluster.changes.file()::manages)
            .anyMatch(service -> guest.services.state(service).isActive())) {
      violate("fences", host);
    }
    movedFrom = hasCause ? "" : host.name;
  }

  private boolean mayHaveBeenPlacedAnew() {
    long since = stopMillis - REACTION_MILLIS;
    return placingEndMillis >= since
        || cluster.machines().stream()
            .anyMatch(machine ->
                !cluster.setup.isGuest(machine.name)
                    && cluster.fencingCheck.wasDisturbedSince(machine.name, since));
  }

  private void violate(String verb, SimulatedMachine host) {
    cluster.violate(
        Violation.Guarantee.FENCING_JUSTIFIED,
        "%s %s the guest node without a cause".formatted(host.name, verb));
  }
}
