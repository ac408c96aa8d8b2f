package dev.drover.controller.transition;

import dev.drover.model.SessionState;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.DoubleRuns;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Deletes the failures and the operation history of resources, so that they are probed again. */
public final class ResourceCleanup {
  private ResourceCleanup() {}

  /**
   * Returns the change of the status.
   *
   * @param historyNames the names under which nodes record the resources
   * @param onlyNode null for all nodes
   */
  public static Consumer<StatusDraft> of(
      ClusterState state, Set<String> historyNames, @Nullable String onlyNode) {
    // On these nodes only the history shows which resources still run.
    Set<String> absentNodes =
        state.status().nodes().stream()
            .filter(node ->
                node.hasLeftWithRunningResources()
                    || node.wasLost()
                    || isDisconnectedButActive(node))
            .map(NodeState::name)
            .collect(Collectors.toSet());
    List<String> nodes =
        state.configuration().nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> onlyNode == null || node.equals(onlyNode))
            .filter(node -> !absentNodes.contains(node))
            .toList();
    Set<String> guests = RemoteNodes.of(state.configuration()).machines().keySet();
    Set<Instance> kept = new HashSet<>();
    for (NodeState node : state.status().nodes()) {
      boolean isGuest = guests.contains(node.name()) && node.session() == SessionState.CONNECTED;

      node.history().stream()
          .filter(ResourceHistory::mayBeActive)
          .filter(history ->
              (isGuest && isWorking(history))
                  || ((FormerStopOrder.isStoredIn(history) || wasRemoved(history, node, state))
                      && awaitsStop(history)
                      && !node.isUnmanaged(history.resource())))
          .forEach(history -> kept.add(new Instance(history.resource(), node.name())));
    }
    Set<String> migrating = MigrationTargets.migrating(state);
    Predicate<SignerConflict> isResolved =
        conflict ->
            historyNames.stream()
                    .map(InstanceName::primitiveOf)
                    .anyMatch(conflict.namesIn(state.configuration())::contains)
                && (onlyNode == null || onlyNode.equals(conflict.node()))
                // The handover needs the true end of a follower that signs.
                && !conflict.mayFollowerRun(state);
    return status -> {
      nodes.forEach(node -> forget(status.node(node), historyNames, migrating, kept));
      status.updateMemory(memory -> SignerConflict.removeFrom(memory, isResolved));
      status.updateMemory(memory -> withoutEndedTrials(memory, state, historyNames));
      status.updateMemory(memory -> DoubleRuns.removeFrom(memory, historyNames));
    };
  }

  /** Lets an overdue signer try the other nodes again, which may have been repaired. */
  private static ClusterMemory withoutEndedTrials(
      ClusterMemory memory, ClusterState state, Set<String> historyNames) {
    Map<String, SignerRecord> records = new TreeMap<>(memory.signerRecords());
    for (SignerConfig signer : SignerConfig.in(state.configuration())) {
      if (historyNames.contains(signer.resource())
          || signer.followers().stream().anyMatch(historyNames::contains)) {
        records.computeIfPresent(signer.resource(), (name, record) -> record.withoutEndedTrials());
      }
    }
    return memory.withSigners(records);
  }

  private static boolean wasRemoved(ResourceHistory history, NodeState node, ClusterState state) {
    String name = history.primitive();
    return !node.isNewSinceRemoval(name) && state.configuration().findResource(name).isEmpty();
  }

  /** Whether services stay on a remote node whose connection is stopped, so that none is probed. */
  private static boolean isDisconnectedButActive(NodeState node) {
    return node.session() == SessionState.READY && !node.activeResources().isEmpty();
  }

  /**
   * Cleans up one node.
   *
   * @param migrating these keep their histories too, because a probe may come before their arrival
   * @param kept the services that would not be stopped in order without their histories: removed
   *     ones, and those on a guest node, which is not probed if its machine is about to stop
   */
  private static void forget(
      NodeDraft node, Set<String> historyNames, Set<String> migrating, Set<Instance> kept) {
    for (String name : historyNames) {
      ClusterActionEffects.clearFailures(node, name);
      node.attributes().remove(CheckConfig.FAILED_AT + name);
      NameList misplaced = node.get(NodeFlag.MISPLACED_SIGNERS);
      if (misplaced != null) {
        node.set(NodeFlag.MISPLACED_SIGNERS, misplaced.with(InstanceName.primitiveOf(name), false));
      }
      if (migrating.contains(name) || kept.contains(new Instance(name, node.name()))) {
        // A monitor reports only changes, so one that has failed must begin again.
        node.operations(name).stream()
            .filter(each -> each.recordsLastFailure() && each.intervalMs() > 0)
            .forEach(failed -> node.removeOperations(name, op -> op.key().equals(failed.key())));
        node.removeOperations(name, OperationRecord::recordsLastFailure);
        node.requestProbe(name);
      } else {
        node.removeHistory(name);
      }
    }
  }

  /** After a failed stop, a cleanup is the only way to forget a removed resource. */
  private static boolean awaitsStop(ResourceHistory history) {
    return history.latestOperation().stream()
        .anyMatch(last -> last.runningTask() != null || last.operation() != Task.STOP);
  }

  private static boolean isWorking(ResourceHistory history) {
    // A probe that finds a service running is recorded as a failure, too.
    return history
        .latestOperation()
        .filter(last -> last.awaitsResult() || OcfExitCode.isRunning(last.exitCode()))
        .isPresent();
  }
}
