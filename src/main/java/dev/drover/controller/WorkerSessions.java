package dev.drover.controller;

import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.SessionState;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.EventFact.Kind;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the sessions of remote and guest nodes, and the histories of their connections, in line
 * with the reports and losses of their daemons. The rules know these nodes by their connections, so
 * this runs after every event and before every plan. It maintains the following:
 *
 * <ul>
 *   <li>The connection of a connected node is recorded as started on some node, even after a
 *       cleanup or the loss of its host. So is the machine of a guest node that is in use.
 *   <li>The connection of a lost node has failed. That of a node that is down is stopped.
 *   <li>A guest node is down when its machine has stopped. Its operations end, and later reports of
 *       the same daemon are rejected.
 * </ul>
 */
final class WorkerSessions {
  private final WorkingState current;
  private final OperationTracker operationTracker;
  private final ActionDispatcher dispatcher;

  /** The state after the last update. */
  private ClusterState previous;

  private RemoteNodes remoteNodes;

  /** Whether a guest node was fenced since the last update. */
  private boolean hasFencedGuest;

  WorkerSessions(
      WorkingState current, OperationTracker operationTracker, ActionDispatcher dispatcher) {
    this.current = current;
    this.operationTracker = operationTracker;
    this.dispatcher = dispatcher;
    this.previous = current.state();
    this.remoteNodes = RemoteNodes.of(previous.configuration());
  }

  /** Updates all remote and guest nodes, and returns whether a new plan is needed. */
  boolean update(Instant now) {
    if (!dispatcher.hasWorkerSessions()) {
      return false;
    }
    ClusterState before = current.state();
    if (before.configuration() != previous.configuration()) {
      remoteNodes = RemoteNodes.of(before.configuration());
    }
    Set<String> names = new LinkedHashSet<>(remoteNodes.kinds().keySet());
    before.status().nodes().stream()
        .filter(node -> node.session() != null)
        .forEach(node -> names.add(node.name()));
    for (String name : names) {
      String machine = remoteNodes.machines().get(name);
      if (machine != null) {
        followMachine(name, machine, now);
      }
      updateSession(name, now);
      if (!remoteNodes.kinds().containsKey(name) && !isInUse(name)) {
        forgetStoppedConnection(name, now);
      }
    }
    previous = current.state();
    boolean hasChanged = hasFencedGuest || (previous != before && !previous.equals(before));
    hasFencedGuest = false;
    return hasChanged;
  }

  /** Whether resources may be active on a guest node, because its machine has not stopped. */
  boolean isGuestRunning(String guest) {
    String machine = remoteNodes.machines().get(guest);
    NodeState node = NodeStateUpdates.findNode(current.state(), guest);
    if (!dispatcher.hasWorkerSessions() || machine == null || node == null || !isInUse(guest)) {
      return false;
    }
    List<NodeState> hosts = records(machine).hosts();
    if (!hosts.isEmpty()) {
      return hosts.stream().anyMatch(host -> !host.wasLost());
    }
    // After an accepted loss of changes, only probes tell where the machine runs.
    return node.belongsToCluster()
        || (node.has(NodeFlag.LOSSES) && LostChanges.mayRunAnywhere(machine, current.state()));
  }

  /** Records that the machine of a guest node has stopped. */
  void guestFenced(String guest, Instant now) {
    NodeState node = NodeStateUpdates.findNode(current.state(), guest);
    if (node != null) {
      current.edit(status -> status.node(guest).releaseClaims());
      if (LostChanges.isUnaccounted(node)) {
        current.edit(status -> status.node(guest).clear());
      }
    }
    if (node == null
        || node.session() == null
        || (node.session() == SessionState.ABSENT && node.history().isEmpty())) {
      return;
    }
    boolean wasInUse = isInUse(guest);
    hasFencedGuest = true;
    operationTracker.removeOperationsOf(guest);
    current.addEvent(
        EventLine.info(guest + ": down (its machine has stopped)").about(guest, Kind.OFF));
    current.edit(status -> {
      NodeDraft draft = status.node(guest);
      FencingEffects.markDown(draft);
      draft.setSession(SessionState.ABSENT);
      draft.set(NodeFlag.FENCED_START_ID, node.get(NodeFlag.DAEMON_START_ID));
      if (wasInUse) {
        records(guest).recordStop(status, now);
      }
    });
  }

  /**
   * Handles that the machine of a guest node is no longer recorded as active on any node but lost
   * ones, and sources of migrations.
   */
  private void followMachine(String guest, String machine, Instant now) {
    List<NodeState> remaining = records(machine).hosts();
    if (remaining.stream()
        .anyMatch(host ->
            !host.wasLost() && !host.findHistory(machine).orElseThrow().hasMigratedAway())) {
      return;
    }
    ResourceRecords earlier = new ResourceRecords(previous, machine);
    List<NodeState> hosts = earlier.hosts();
    List<NodeState> unproven = hosts.stream().filter(host -> !hasEndedOn(host, machine)).toList();
    boolean hasEnded = remaining.isEmpty() && !hosts.isEmpty() && unproven.isEmpty();
    if (hasEnded && isInUse(guest)) {
      unproven =
          findUncheckedHost(machine, hosts)
              .or(() -> findUnattendedHost(guest, machine, hosts))
              .stream()
              .toList();
    }
    if (hasEnded && unproven.isEmpty()) {
      guestFenced(guest, now);
    } else if (isInUse(guest)) {
      // Without this record, the rules would take the guest's resources for stopped.
      for (NodeState host : unproven) {
        current.edit(status -> {
          earlier.recordStart(status, host.name(), now);
          status.node(host.name()).requestProbe(machine);
        });
      }
    }
  }

  /** Finds a node to which people may have migrated a machine that a probe has found missing. */
  private Optional<NodeState> findUncheckedHost(String machine, List<NodeState> formerHosts) {
    List<NodeState> nodes = current.state().status().nodes();
    Set<String> former = formerHosts.stream().map(NodeState::name).collect(Collectors.toSet());
    boolean wasFoundMissing =
        nodes.stream()
            .filter(node -> former.contains(node.name()))
            .flatMap(node -> node.findHistory(machine).stream())
            .flatMap(history -> history.latestOperation().stream())
            .anyMatch(latest -> latest.operation() == Task.MONITOR);
    return nodes.stream()
        .filter(node -> wasFoundMissing && !former.contains(node.name()))
        .filter(node ->
            node.findClaim(machine) != null
                || (node.belongsToCluster() && awaitsProbe(node, machine)))
        .findFirst();
  }

  /** Finds a node to which people may have migrated a guest that has outlived its former host. */
  private Optional<NodeState> findUnattendedHost(
      String guest, String machine, List<NodeState> formerHosts) {
    Set<String> former = formerHosts.stream().map(NodeState::name).collect(Collectors.toSet());
    List<NodeState> online =
        current.state().status().nodes().stream().filter(NodeState::belongsToCluster).toList();
    boolean hasOutlived =
        formerHosts.stream().allMatch(host -> host.isUnmanaged(machine))
            && online.stream().anyMatch(node -> node.name().equals(guest))
            && online.stream()
                .noneMatch(
                    node -> former.contains(node.name()) && node.findHistory(machine).isPresent());
    return online.stream()
        .filter(node -> hasOutlived && node.session() == null && !former.contains(node.name()))
        .findFirst();
  }

  private static boolean awaitsProbe(NodeState node, String resource) {
    return node.findHistory(resource)
        .filter(history -> history.attributes().containsKey(ResourceHistory.PROBE_AGAIN))
        .isPresent();
  }

  /** Whether a resource has stopped on its former host, whose history may only be deleted. */
  private boolean hasEndedOn(NodeState formerHost, String resource) {
    NodeState host =
        Objects.requireNonNull(NodeStateUpdates.findNode(current.state(), formerHost.name()));
    String boot = host.get(NodeFlag.MACHINE_START_ID);
    String formerBoot = formerHost.get(NodeFlag.MACHINE_START_ID);
    boolean hasRebooted = boot != null && formerBoot != null && !boot.equals(formerBoot);
    return host.findHistory(resource).isPresent()
        || (host.wentOffline() && host.findClaim(resource) == null)
        || hasRebooted;
  }

  private void updateSession(String name, Instant now) {
    NodeState node = NodeStateUpdates.findNode(current.state(), name);
    SessionState recorded = node == null ? null : node.session();
    if (node != null && node.belongsToCluster() && node.has(NodeFlag.CONNECTION_TIMED_OUT)) {
      current.edit(status -> status.node(name).remove(NodeFlag.CONNECTION_TIMED_OUT));
    }
    if (node == null || node.membershipStatus() == null) {
      setSession(name, recorded, isGuest(name) ? SessionState.ABSENT : SessionState.UNSEEN);
    } else if (isOrdinaryAgain(name)) {
      setSession(name, recorded, null);
    } else if (node.belongsToCluster()) {
      updateReachable(node, now);
    } else if (!node.wasLost()) {
      updateDown(node, now);
    } else if (!isInUse(name)) {
      current.edit(status -> status.node(name).markOffline());
      setSession(name, recorded, SessionState.ABSENT);
    } else if (recorded != SessionState.LOST) {
      current.edit(
          status -> records(name).recordMonitorFailure(status, name + " does not answer", now));
      setSession(name, recorded, SessionState.LOST);
    }
  }

  /** The rules delete no history on a node in standby, so the node would stay a remote node. */
  private void forgetStoppedConnection(String name, Instant now) {
    List<NodeState> formerHosts =
        current.state().status().nodes().stream()
            .filter(node ->
                node.findHistory(name)
                    .map(ResourceHistory::agent)
                    .filter(AgentId::isRemoteConnection)
                    .isPresent())
            .toList();
    if (!formerHosts.isEmpty() && records(name).hosts().isEmpty()) {
      current.edit(status -> {
        records(name).forgetFailures(status);
        formerHosts.forEach(host -> status.node(host.name()).removeHistory(name));
      });
      updateSession(name, now);
    }
  }

  /** Whether a node is configured without a connection, and no history of one is left. */
  private boolean isOrdinaryAgain(String name) {
    ClusterState state = current.state();
    return !remoteNodes.kinds().containsKey(name)
        && state.configuration().nodes().stream()
            .anyMatch(node -> node.name().equals(name) && node.kind() == NodeKind.MEMBER)
        && state.status().nodes().stream().allMatch(node -> node.findHistory(name).isEmpty());
  }

  private void updateReachable(NodeState node, Instant now) {
    String name = node.name();
    SessionState recorded = node.session();
    NodeState before = NodeStateUpdates.findNode(previous, name);
    // The report of a returning node has deleted its history, so it must be probed.
    boolean hasReturnedToServices = before != null && before.hasLeftWithRunningResources();
    if (recorded == SessionState.LOST) {
      withdrawMachineStop(name, now);
      if (isMachineChanging(name)) {
        return;
      }
    }
    // During a migration or maintenance no connection starts, but the node must be probed.
    boolean isAdopted =
        recorded != SessionState.SHUT_DOWN
            && !node.attributes().containsKey("shutdown")
            && (MigrationPhase.of(current.state().configuration()) == MigrationPhase.STARTED
                || isConnectionUnmanaged(name)
                || hasServicesOfLostChanges(node));
    if (hasReturnedToServices || isAdopted || (recorded != null && recorded.isInUse())) {
      if (recorded == SessionState.LOST) {
        current.edit(status -> records(name).forgetFailures(status));
      }
      setSession(
          name, recorded, keepConnected(name, now) ? SessionState.CONNECTED : SessionState.READY);
    } else if (!node.attributes().containsKey("shutdown")) {
      setSession(name, recorded, SessionState.READY);
    } else if (!operationTracker.hasOperationsOn(name)) {
      // Without a connection the rules do not see the node. Its machine may be stopping.
      current.edit(status -> status.node(name).markShutDown(node.activeResources()));
      setSession(
          name, recorded, recorded == SessionState.SHUT_DOWN ? recorded : SessionState.ABSENT);
      current.addEvent(
          EventLine.info(name + ": shutdown allowed (its connection is stopped)")
              .about(name, Kind.SHUT_DOWN));
      current.messageQueued();
      dispatcher.confirmShutdown(name);
    }
  }

  private boolean isConnectionUnmanaged(String name) {
    String machine = remoteNodes.machines().get(name);
    return (machine == null || !records(machine).hosts().isEmpty())
        && current.state().status().nodes().stream().allMatch(node -> node.isUnmanaged(name));
  }

  /**
   * Whether a guest reports with services that a lost leader has started. It need not be fenced.
   */
  private boolean hasServicesOfLostChanges(NodeState node) {
    String machine = remoteNodes.machines().get(node.name());
    return machine != null
        && node.session() == SessionState.ABSENT
        && node.has(NodeFlag.LOSSES)
        && !node.claims(any -> true).isEmpty()
        && !records(machine).hosts().isEmpty()
        && !isMachineChanging(node.name());
  }

  /** Spares a guest node that has returned while a slow disk held up the stop of its machine. */
  private void withdrawMachineStop(String guest, Instant now) {
    String machine = remoteNodes.machines().get(guest);
    List<OperationAssignment> pending =
        operationTracker.assignments().stream()
            .filter(assignment -> assignment.operation().instance().resource().equals(machine))
            .toList();
    if (pending.size() != 1
        || pending.get(0).operation().entry().task() != Task.STOP
        || !dispatcher.wasNeverSent(pending.get(0))) {
      return;
    }
    operationTracker.remove(pending.get(0));
    PlannedOperation stop = pending.get(0).operation();
    String history = stop.entry().historyName();
    current.addEvent(
        EventLine.info(EventLine.subject(stop) + " withdrawn (" + guest + " is back)"));
    current.edit(status -> {
      NodeDraft host = status.node(stop.node());
      host.operations(history).stream()
          .filter(record -> record.runningTask() == Task.STOP)
          .forEach(record -> OperationHistoryWriter.revertStart(host, history, record, now));
    });
  }

  /** An earlier leader may have begun the operation. */
  private boolean isMachineChanging(String guest) {
    String machine = remoteNodes.machines().get(guest);
    return machine != null
        && (operationTracker.unfinishedOperations().stream()
                .anyMatch(operation -> operation.instance().resource().equals(machine))
            || records(machine).hosts().stream()
                .flatMap(host -> host.findHistory(machine).orElseThrow().operations().stream())
                .anyMatch(record -> record.runningTask() != null));
  }

  /**
   * Records the connection of a connected node as started if it has lost its history or its host.
   *
   * @return false if the node has no connection any more, or no node can host it
   */
  private boolean keepConnected(String name, Instant now) {
    ResourceRecords connection = records(name);
    List<NodeState> hosts = connection.hosts();
    String machine = remoteNodes.machines().get(name);
    if (!remoteNodes.kinds().containsKey(name)) {
      return !hosts.isEmpty();
    }
    if (hosts.stream().anyMatch(host -> machine != null || host.belongsToCluster())) {
      return true;
    }
    ResourceRecords earlier = new ResourceRecords(previous, name);
    Stream<NodeState> candidates =
        machine != null ? records(machine).hosts().stream() : possibleHosts(earlier.hosts());
    Optional<NodeState> nextHost = candidates.findFirst();
    nextHost.ifPresent(host ->
        current.edit(status -> {
          if (status.node(name).has(NodeFlag.FENCED)) {
            connection.forgetFailures(status); // they would get it fenced again
          }
          connection.recordStop(status, now);
          if (!earlier.recordStart(status, host.name(), now)) {
            connection.recordStart(status, host.name(), now);
          }
          status.node(name).remove(NodeFlag.FENCED);
        }));
    return nextHost.isPresent() || machine != null;
  }

  /** Returns the nodes that can hold a connection until the rules place it, its last host first. */
  private Stream<NodeState> possibleHosts(List<NodeState> lastHosts) {
    ClusterState state = current.state();
    return Stream.concat(
            lastHosts.stream().map(NodeState::name),
            state.configuration().memberNodes().stream().map(NodeConfig::name))
        .flatMap(host -> Stream.ofNullable(NodeStateUpdates.findNode(state, host)))
        .filter(NodeState::belongsToCluster);
  }

  /** Updates a node that was fenced, is confirmed to be off, or has shut down. */
  private void updateDown(NodeState node, Instant now) {
    String name = node.name();
    SessionState recorded = node.session();
    // A connection that is not managed keeps its node in maintenance, and with it the services.
    boolean wasConnected =
        recorded != null && (recorded.isInUse() || recorded == SessionState.SHUT_DOWN);
    if (wasConnected && !node.hasLeftWithRunningResources() && !records(name).hosts().isEmpty()) {
      current.edit(status -> records(name).recordStop(status, now));
    }
    if (recorded == SessionState.LOST && !isGuest(name)) {
      current.edit(status -> status.node(name).set(NodeFlag.FENCED, true));
    }
    boolean wasShutDown =
        recorded == SessionState.SHUT_DOWN
            || (recorded == SessionState.CONNECTED && !node.has(NodeFlag.FENCED));
    setSession(name, recorded, wasShutDown ? SessionState.SHUT_DOWN : SessionState.ABSENT);
  }

  private void setSession(
      String name, @Nullable SessionState recorded, @Nullable SessionState next) {
    if (next != recorded) {
      current.edit(status -> status.node(name).setSession(next));
    }
  }

  private boolean isInUse(String name) {
    NodeState node = NodeStateUpdates.findNode(current.state(), name);
    SessionState session = node == null ? null : node.session();
    return node != null
        && ((session != null && session.isInUse()) || !node.activeResources().isEmpty());
  }

  private boolean isGuest(String name) {
    return remoteNodes.machines().containsKey(name);
  }

  private ResourceRecords records(String resource) {
    return new ResourceRecords(current.state(), resource);
  }
}
