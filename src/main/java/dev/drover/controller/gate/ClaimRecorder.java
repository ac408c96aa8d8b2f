package dev.drover.controller.gate;

import dev.drover.model.AgentId;
import dev.drover.model.status.Claim;
import dev.drover.model.status.Claim.Evidence;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.NodeReport;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sets and releases {@link Claim}s as operations begin and end. Apart from their results, only the
 * knowledge that a machine was off releases a claim: see {@link NodeDraft#releaseClaims}.
 */
public final class ClaimRecorder {
  private ClaimRecorder() {}

  /** Returns what an operation claims; null for a fencing device or a connection. */
  public static @Nullable Claim claimOf(PlannedOperation operation) {
    HistoryEntry entry = operation.entry();
    String digest = operation.digests().getOrDefault("op-digest", "");
    AgentId agent = entry.agent();
    return agent != null && Claim.appliesTo(agent)
        ? new Claim(
            entry.resource(), entry.task() == Task.PROMOTE, Evidence.UNVERIFIED, agent, digest)
        : null;
  }

  /** Returns the node on which an operation activates its service; null if it does not. */
  public static @Nullable String activatedNode(PlannedOperation operation) {
    return switch (operation.entry().task().known()) {
      case START, PROMOTE, MIGRATE_FROM -> operation.node();
      case MIGRATE_TO -> operation.entry().target();
      default -> null;
    };
  }

  /** Claims a node for an operation that may activate the service there, or find it active. */
  public static void operationStarted(StatusDraft status, PlannedOperation operation) {
    HistoryEntry entry = operation.entry();
    boolean isProbe = entry.task() == Task.MONITOR && entry.intervalMs() == 0;
    String node = isProbe ? operation.node() : activatedNode(operation);
    Claim claim = claimOf(operation);
    if (node == null || claim == null) {
      return;
    }
    NodeDraft draft = status.node(node, operation.remoteNode());
    Claim earlier = draft.findClaim(claim.resource());
    if (earlier == null) {
      draft.addClaim(claim);
    } else if (claim.isPromoted()) {
      draft.addClaim(earlier.with(true, earlier.evidence()));
    }
  }

  /**
   * Updates the claim of an operation that has ended, after its history.
   *
   * @param isActivating whether a later operation may activate the service on that node
   */
  public static void operationEnded(
      NodeDraft node,
      PlannedOperation operation,
      OperationResult result,
      boolean isActivating,
      ActivationLimits limits,
      Instant now) {
    HistoryEntry entry = operation.entry();
    TaskName task = entry.task();
    Claim claim = claimOf(operation);
    if (claim == null
        || result.status() == OperationResult.CANCELLED
        || !(task == Task.MONITOR
            || isReload(task)
            || task.isStopOrDemote()
            || activatedNode(operation) != null)
        // Until a live migration has ended, its target cannot tell whether the service arrives.
        || node.migrationSource(entry.historyName()) != null) {
      return;
    }

    boolean succeeded =
        result.isAsExpected(task, OcfExitCode.OK)
            || (task.isStopOrDemote()
                && limits.ignoresFailure(
                    claim.primitive(), task, node.formerSettings(entry.historyName()), now));
    Claim earlier = node.findClaim(claim.resource());
    Claim next = update(earlier, claim, entry, result, succeeded);
    if (isActivating && earlier != null) {
      next = next == null ? earlier : next.with(earlier.isPromoted(), next.evidence());
    }
    if (task == Task.MONITOR && entry.intervalMs() == 0) {
      // The probe of a renamed resource also settles the claim of its former name.
      node.claims(other -> !limits.isConfigured(other)).stream()
          .filter(other ->
              (!other.digest().isEmpty() && SafetyGate.isRenamed(other, claim, node))
                  || (!other.evidence().isObserved() && areNewResourcesProbed(node, limits)))
          .filter(other -> !node.hasHistory(other.resource()))
          .forEach(other -> node.releaseClaim(other.resource()));
    }
    if (task == Task.STOP && !limits.isConfigured(claim.primitive())) {
      // This may have been the service that a probe has found under a new name: probe it again.
      node.claims(name -> limits.isConfigured(name) && node.isNewSinceRemoval(name)).stream()
          .filter(other -> other.evidence() == Evidence.RUNNING)
          .filter(other -> node.has(NodeFlag.CONFIGURED_AT_REMOVAL))
          .filter(other -> wasOnlyProbed(node, other))
          .forEach(other -> node.removeHistory(other.resource()));
    }
    // Older histories record an instance of an anonymous clone with a number.
    node.releaseClaim(entry.historyName());
    node.releaseClaim(claim.resource());
    if (next != null) {
      node.addClaim(next);
    }
  }

  /** Whether a removed resource may have a new name, and a node was probed for each such name. */
  private static boolean areNewResourcesProbed(NodeDraft node, ActivationLimits limits) {
    Set<String> names = limits.primitives();
    names.removeIf(name -> !node.isNewSinceRemoval(name));
    return node.has(NodeFlag.CONFIGURED_AT_REMOVAL)
        && !names.isEmpty()
        && node.historyNames().containsAll(names);
  }

  private static boolean wasOnlyProbed(NodeDraft node, Claim claim) {
    return node.operations(claim.resource()).stream()
        .allMatch(record -> record.operation() == Task.MONITOR);
  }

  /** Updates a claim after a simulated monitor, which has no assignment. */
  public static void monitorEnded(NodeDraft node, HistoryEntry entry, OperationResult result) {
    Claim earlier = node.findClaim(entry.historyName());
    if (earlier != null) {
      boolean succeeded = result.isAsExpected(Task.MONITOR, OcfExitCode.OK);
      node.releaseClaim(earlier.resource());
      Optional.ofNullable(update(earlier, earlier, entry, result, succeeded))
          .ifPresent(node::addClaim);
    }
  }

  private static boolean isReload(TaskName task) {
    return task == Task.RELOAD || task == Task.RELOAD_AGENT;
  }

  /** Returns the claim after a result; null if the service is not active. */
  private static @Nullable Claim update(
      @Nullable Claim earlier,
      Claim claim,
      HistoryEntry entry,
      OperationResult result,
      boolean succeeded) {
    TaskName task = entry.task();
    int exitCode =
        result.status() == OperationResult.DONE
            ? OcfExitCode.withoutDegraded(task, result.exitCode())
            : OcfExitCode.GENERIC_ERROR;
    boolean isObservation = task == Task.MONITOR || entry.expectedRc() == OcfExitCode.NOT_RUNNING;
    if ((task == Task.STOP && succeeded)
        || (isObservation && exitCode == OcfExitCode.NOT_RUNNING)) {
      return null;
    }
    boolean isKnown = earlier != null && earlier.evidence().isObserved();
    boolean isProbe = task == Task.MONITOR && entry.intervalMs() == 0;
    // A node reports such a probe of a service that it has started only after a second cleanup.
    boolean isUnfitNode =
        result.status() == OperationResult.NOT_INSTALLED
            ? isProbe || !isKnown
            : isProbe && OcfExitCode.showsUnfitNode(exitCode);
    if (isUnfitNode) {
      return null;
    }
    boolean setsParameters =
        task == Task.START || (isReload(task) && succeeded) || (isProbe && !isKnown);
    Claim known = earlier == null || setsParameters ? claim : earlier;
    boolean wasPromoted = earlier != null && earlier.isPromoted();
    if (succeeded || (task == Task.MONITOR && exitCode == OcfExitCode.PROMOTED)) {
      boolean staysPromoted = (task == Task.START || isReload(task)) && wasPromoted;
      return known.with(
          task == Task.PROMOTE || exitCode == OcfExitCode.PROMOTED || staysPromoted,
          task == Task.MIGRATE_TO ? Evidence.UNVERIFIED : Evidence.RUNNING);
    }
    boolean reportsPromoted =
        exitCode == OcfExitCode.PROMOTED || exitCode == OcfExitCode.FAILED_PROMOTED;
    return known.with(claim.isPromoted() || wasPromoted || reportsPromoted, Evidence.FAILED);
  }

  /**
   * Updates the claims of a node whose machine is not known to have kept running.
   *
   * @param hasRebooted false if the machine has no boot id that would show it
   */
  public static void daemonReplaced(NodeDraft node, boolean hasRebooted) {
    if (hasRebooted) {
      node.releaseClaims();
      node.remove(NodeFlag.PROBES_REQUESTED);
    }
    node.claims(primitive -> true)
        .forEach(claim -> node.addClaim(claim.with(claim.isPromoted(), Evidence.UNVERIFIED)));
  }

  /** Updates claims after a report. The first one names the services that its node has started. */
  public static void nodeReported(
      NodeDraft node, NodeReport report, boolean isFirst, ActivationLimits limits, Instant now) {
    // Probes now show whether a new resource is the service of a removed one.
    node.claims(name -> !limits.isConfigured(name)).stream()
        .filter(claim -> claim.evidence().isManual())
        .forEach(claim -> node.addClaim(claim.with(false, Evidence.UNVERIFIED)));
    List<Claim> started = report.started();
    if (!isFirst || started == null) {
      return;
    }
    for (Claim claim : started) {
      node.addClaim(claim.with(limits.isPromotable(claim.primitive(), now), Evidence.UNVERIFIED));
      node.requestProbes();
    }
  }

  /** Replaces the claims of each node that has changed since in data of an older release. */
  public static void adopt(StatusDraft status, ClusterState state) {
    for (NodeState node : state.status().nodes()) {
      if (node.name().isEmpty()) {
        continue;
      }
      NodeDraft draft = status.node(node.name());
      boolean isSealed = isSealed(node);
      if (!isSealed) {
        draft.releaseClaims();
      }
      for (ResourceHistory history : node.history()) {
        // An operation that has only begun does not break the seal.
        boolean hasBegun =
            history.attributes().containsKey(ResourceHistory.MIGRATION_SOURCE)
                || history.operations().stream().anyMatch(OperationRecord::awaitsResult);
        Claim claim = !isSealed || hasBegun ? derive(history) : null;
        if (claim != null) {
          Claim earlier = draft.findClaim(claim.resource());
          draft.addClaim(
              earlier == null
                  ? claim
                  : earlier.with(earlier.isPromoted() || claim.isPromoted(), earlier.evidence()));
        }
      }
    }
  }

  private static @Nullable Claim derive(ResourceHistory history) {
    OperationRecord latest = history.latestOperation().orElse(null);
    AgentId agent = history.agent();
    if (latest == null || agent == null || !Claim.appliesTo(agent) || !history.mayBeActive()) {
      return null;
    }
    int exitCode = OcfExitCode.withoutDegraded(latest.operation(), latest.exitCode());
    boolean isPromoted =
        history.operations().stream()
            .filter(record -> record.operation() != Task.NOTIFY && !record.recordsLastFailure())
            .max(
                Comparator.comparing(OperationRecord::awaitsResult)
                    .thenComparingInt(OperationRecord::callId))
            .filter(record ->
                record.operation() == Task.PROMOTE
                    || OcfExitCode.withoutDegraded(Task.MONITOR, record.exitCode())
                        == OcfExitCode.PROMOTED)
            .isPresent();
    boolean isRunning =
        latest.status() == OperationResult.DONE
            && OcfExitCode.isRunning(exitCode)
            && !history.hasMigratedAway()
            && !history.attributes().containsKey(ResourceHistory.MIGRATION_SOURCE);
    return new Claim(
        history.resource(),
        isPromoted,
        isRunning ? Evidence.RUNNING : Evidence.UNVERIFIED,
        agent,
        history.digest());
  }

  /**
   * Notes which resources were configured beside a claimed one that has been removed. They cannot
   * be its new name, even if they have the same agent and parameters.
   */
  public static void configurationChanged(
      StatusDraft status, ClusterState state, ActivationLimits before, ActivationLimits after) {
    for (NodeState node : state.status().nodes()) {
      boolean hadRemoved = !node.claims(name -> !before.isConfigured(name)).isEmpty();
      boolean hasRemoved = !node.claims(name -> !after.isConfigured(name)).isEmpty();

      if (hasRemoved || node.has(NodeFlag.CONFIGURED_AT_REMOVAL)) {
        Set<String> names = before.primitives();
        names.removeIf(name -> hadRemoved && node.isNewSinceRemoval(name));
        status
            .node(node.name())
            .set(NodeFlag.CONFIGURED_AT_REMOVAL, hasRemoved ? NameList.of(names) : null);
      }
    }
  }

  /** Notes the same beforehand, on all nodes, because any may still get a claim. */
  public static void configurationProposed(
      StatusDraft status, ClusterState state, ActivationLimits before, ActivationLimits after) {
    if (!before.primitives().stream().allMatch(after::isConfigured)) {
      for (NodeState node : state.status().nodes()) {
        if (!node.name().isEmpty() && node.claims(name -> !before.isConfigured(name)).isEmpty()) {
          status
              .node(node.name())
              .set(NodeFlag.CONFIGURED_AT_REMOVAL, NameList.of(before.primitives()));
        }
      }
    }
  }

  /** Marks the claims as current, and notes what a node that has left with services knew. */
  public static ClusterState seal(ClusterState state, ActivationLimits limits) {
    StatusDraft status = null;
    for (NodeState node : state.status().nodes()) {
      boolean lacksNames =
          node.hasLeftWithRunningResources() && !node.has(NodeFlag.CONFIGURED_AT_SHUTDOWN);
      if (!node.name().isEmpty() && (lacksNames || !isSealed(node))) {
        status = status == null ? new StatusDraft(state) : status;
        NodeDraft draft = status.node(node.name());
        draft.set(NodeFlag.CLAIMS_CURRENT_AT, progressOf(node));
        if (lacksNames) {
          draft.set(NodeFlag.CONFIGURED_AT_SHUTDOWN, NameList.of(limits.primitives()));
        }
      }
    }
    return status == null ? state : status.toState();
  }

  static boolean isSealed(NodeState node) {
    return progressOf(node).equals(node.get(NodeFlag.CLAIMS_CURRENT_AT));
  }

  /** Returns a text that a leader of any release changes with each result, boot and fencing. */
  private static String progressOf(NodeState node) {
    return String.join(
        "/",
        node.get(NodeFlag.DAEMON_START_ID),
        Objects.toString(node.get(NodeFlag.LAST_RECORDED_SERIAL)),
        node.expected(),
        Boolean.toString(node.hasLeftWithRunningResources()));
  }
}
