package dev.drover.controller;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.gate.ActivationLimits;
import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.gate.SafetyGate;
import dev.drover.controller.gate.SafetyGate.Holder;
import dev.drover.controller.signer.HandoverEnforcer;
import dev.drover.controller.transition.FormerStopOrder;
import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.Claim;
import dev.drover.model.status.Claim.Evidence;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.Interruption;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.Refusal;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.protocol.NodeReport;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link SafetyGate} to transitions, reports its refusals, and shows claims to the
 * rules. If the rules take a claimed service for stopped, its history is written again. They then
 * keep it, stop it, or fence its node.
 */
public final class ClaimEnforcer {
  /** Rules that disregard a history get it again after this time. */
  private static final Duration RESTORE_INTERVAL = Duration.ofMinutes(1);

  private final WorkingState current;
  private final OperationTracker operationTracker;
  private final HandoverEnforcer handovers;
  private final Map<Instance, Instant> restoreTimes = new HashMap<>();

  /** What was refused since the last {@link #reset}. */
  private final Map<Instance, Refusal> refusals = new LinkedHashMap<>();

  /** The claims behind these refusals. */
  private final Map<Instance, Claim> obstacles = new LinkedHashMap<>();

  private ActivationLimits limits;

  /** What this node had started when it lost its quorum; null while it has one. */
  private @Nullable Set<String> ownServices;

  ClaimEnforcer(
      WorkingState current, OperationTracker operationTracker, HandoverEnforcer handovers) {
    this.current = current;
    this.operationTracker = operationTracker;
    this.handovers = handovers;
    limits = new ActivationLimits(current.state().configuration());
    ClusterState inherited = current.state();
    current.edit(status -> ClaimRecorder.adopt(status, inherited));
  }

  /** Reads the limits again, after the configuration has changed. */
  void configurationChanged() {
    ActivationLimits before = limits;
    ClusterState state = current.state();
    limits = new ActivationLimits(state.configuration());
    current.edit(status -> ClaimRecorder.configurationChanged(status, state, before, limits));
  }

  /** Updates the claims of a node that has reported, perhaps for the first time. */
  void nodeReported(NodeReport report, boolean isFirst, Instant now) {
    current.edit(status ->
        ClaimRecorder.nodeReported(status.node(report.node()), report, isFirst, limits, now));
    if (isFirst && LostChanges.hasAny(current.state())) {
      recordLostResources(report, now);
    }
  }

  /** Treats the services of a configuration that was lost like those of removed resources. */
  private void recordLostResources(NodeReport report, Instant now) {
    List<Claim> started = Objects.requireNonNullElse(report.started(), List.of());
    NodeState before =
        Objects.requireNonNull(NodeStateUpdates.findNode(current.state(), report.node()));
    for (Claim claim : started) {
      if (!limits.isConfigured(claim.primitive())) {
        current.edit(status -> {
          NodeDraft node = status.node(report.node());
          recordUnknown(node, before, claim, started, now);
          // Any configured resource may be the same service under its former name.
          node.set(NodeFlag.CONFIGURED_AT_REMOVAL, NameList.NONE);
        });
        current.addEvent(
            EventLine.problem(
                "%s on %s: counts as removed, because its configuration was lost"
                    .formatted(claim.resource(), report.node())));
      }
    }
  }

  /** Shows the rules a service that they cannot probe, and that others may depend on. */
  public static void recordUnknown(
      NodeDraft node, NodeState before, Claim claim, List<Claim> started, Instant now) {
    if (before.findHistory(claim.resource()).filter(ResourceHistory::mayBeActive).isEmpty()) {
      writeHistory(node, before, claim.with(false, Evidence.RUNNING), now);
      node.addClaim(claim);
    }
    FormerStopOrder.reverseStarts(
        node, claim.resource(), started.stream().map(Claim::resource).toList());
  }

  void quorumLost(List<Claim> started) {
    ownServices =
        started.stream().map(Claim::resource).collect(Collectors.toCollection(HashSet::new));
  }

  /** Whether the gate lets an operation start. */
  boolean permits(PlannedOperation operation, Decision decision, Instant now) {
    List<Holder> holders =
        SafetyGate.findHolders(
            operation, current.state(), decision.assessment(), limits, ownServices, now);
    if (holders.isEmpty()
        && !promotesIneligibleNode(operation)
        && handovers.permits(operation, ownServices, now)) {
      return true;
    }
    if (holders.isEmpty() && operationTracker.isActivating(operation.instance())) {
      // A plan repeats a start that is still running. That one had passed these checks.
      return false;
    }
    String resource = operation.entry().resource();
    refusals.put(
        operation.instance(),
        new Refusal(
            resource,
            operation.entry().task(),
            holders.stream().map(Holder::node).distinct().toList()));
    for (Holder holder : holders) {
      Claim claim = holder.claim();
      if (claim != null) {
        obstacles.put(new Instance(claim.resource(), holder.node()), claim);
      }
    }
    return false;
  }

  private boolean promotesIneligibleNode(PlannedOperation operation) {
    return IneligibilityAttribute.forbids(
        operation.entry().task(),
        operation.entry().resource(),
        operation.node(),
        current.state().configuration());
  }

  /** Whether the machine of a guest node may run on a node that is lost, and not fenced yet. */
  boolean mayRunOnLostNode(String guest, Decision decision, Instant now) {
    String machine =
        decision.assessment().findNode(guest).map(NodeAssessment::container).orElse(null);
    return machine != null
        && current.state().status().nodes().stream()
            .filter(NodeState::wasLost)
            .anyMatch(node -> {
              Claim claim = node.findClaim(machine);
              return claim != null
                  && !SafetyGate.isWaived(node, claim, decision.assessment(), limits, now);
            });
  }

  /** Updates the claim of an operation whose result is in the history. */
  void operationEnded(
      StatusDraft status, PlannedOperation operation, OperationResult result, Instant now) {
    HistoryEntry entry = operation.entry();
    if (ownServices != null
        && entry.task() == Task.MONITOR
        && entry.intervalMs() == 0
        && result.isAsExpected(Task.MONITOR, OcfExitCode.NOT_RUNNING)) {
      // It may have died before a cleanup, and have been started elsewhere.
      ownServices.remove(entry.resource());
    }
    ClaimRecorder.operationEnded(
        status.node(operation.node(), operation.remoteNode()),
        operation,
        result,
        operationTracker.isActivating(operation.instance()),
        limits,
        now);
  }

  /** Whether a history belongs to a resource that is not configured. */
  boolean isRemoved(String historyName) {
    return !limits.isConfigured(InstanceName.primitiveOf(historyName));
  }

  /**
   * Records what the next leader must know if a configuration removes resources, because this one
   * may not see it committed. That includes histories that a cleanup has just erased.
   */
  void prepareRemovals(Configuration next, Instant now) {
    ActivationLimits kept = new ActivationLimits(next);
    BiPredicate<NodeState, Claim> needsStop =
        (node, claim) ->
            limits.isConfigured(claim.primitive())
                && !kept.isConfigured(claim.primitive())
                && (claim.evidence().isObserved() || hasErasedStart(node, claim.resource()));
    current.set(withHistories(current.state(), needsStop, now));
    ClusterState state = current.state();
    current.edit(status -> ClaimRecorder.configurationProposed(status, state, limits, kept));
  }

  private boolean hasErasedStart(NodeState node, String resource) {
    return node.findHistory(resource).isEmpty()
        && operationTracker.isActivating(new Instance(resource, node.name()));
  }

  /** Whether an operation stops a removed resource, after which new resources are probed again. */
  boolean isStopOfRemoved(PlannedOperation operation) {
    Claim claim = ClaimRecorder.claimOf(operation);
    return claim != null
        && operation.entry().task() == Task.STOP
        && !limits.isConfigured(claim.primitive());
  }

  /** Whether an operation was refused since the last {@link #reset}. */
  boolean hasRefused() {
    return !refusals.isEmpty();
  }

  /** Shows the rules the services that are known to be active; returns whether any was missing. */
  boolean restoreKnownClaims(Decision decision, Instant now) {
    Map<Instance, Claim> known = new LinkedHashMap<>();
    for (NodeState node : current.state().status().nodes()) {
      for (Claim claim : node.claims(primitive -> true)) {
        boolean isUnrecorded =
            node.belongsToCluster()
                && !node.isUnmanaged(claim.primitive())
                && node.findHistory(claim.resource()).isEmpty();
        // A lost configuration may have started a service where this one never probes.
        boolean mayBeLost = !claim.evidence().isManual() && node.get(NodeFlag.LOSSES, 0L) > 0;
        // A cleanup may overtake the removal of a resource, which nothing can probe afterwards.
        if (limits.isConfigured(claim.primitive())
            ? claim.evidence().isObserved() || (mayBeLost && isUnrecorded)
            : claim.evidence() == Evidence.RUNNING && isUnrecorded) {
          known.put(new Instance(claim.resource(), node.name()), claim);
        }
      }
    }
    return restore(known, decision, false, now);
  }

  /** Returns a state in which some claims have a history, even just after a cleanup. */
  public static ClusterState withHistories(
      ClusterState state, BiPredicate<NodeState, Claim> which, Instant now) {
    StatusDraft status = new StatusDraft(state);
    for (NodeState node : state.status().nodes()) {
      for (Claim claim : node.claims(any -> true)) {
        if (which.test(node, claim)
            && node.findHistory(claim.resource()).stream()
                .flatMap(history -> history.operations().stream())
                .allMatch(OperationRecord::awaitsResult)) {
          writeHistory(status.node(node.name()), node, claim, now);
        }
      }
    }
    return status.toState();
  }

  /** Shows the rules the claims behind refusals; returns whether any was missing. */
  boolean restoreObstacles(Decision decision, Instant now) {
    if (operationTracker.isEmpty()) {
      decision.executionPolicy().timedWaits().handovers().forEach(this::addObstacles);
    }
    boolean isRestored = restore(obstacles, decision, true, now);
    if (isRestored) {
      restore(unrecordedNeighbours(), decision, false, now);
    }
    obstacles.clear();
    return isRestored;
  }

  /**
   * A signer that waits for the end of a claim never reaches the gate, which would find that claim.
   */
  private void addObstacles(HandoverWait wait) {
    SignerRecord record = current.state().status().memory().signerRecords().get(wait.resource());
    if (record == null) {
      return; // the handover was turned off during the transition
    }
    for (String holder : record.holdersBesides(wait.node())) {
      current
          .state()
          .status()
          .findNode(holder)
          .map(node -> node.findClaim(wait.resource()))
          .ifPresent(claim -> obstacles.put(new Instance(claim.resource(), holder), claim));
    }
  }

  /** Returns the services without a history that may have to stop before an obstacle does. */
  private Map<Instance, Claim> unrecordedNeighbours() {
    Map<Instance, Claim> neighbours = new LinkedHashMap<>();
    for (Instance obstacle : obstacles.keySet()) {
      NodeState node = NodeStateUpdates.findNode(current.state(), obstacle.node());
      if (node != null && node.belongsToCluster()) {
        node.claims(limits::isConfigured).stream()
            .filter(claim -> claim.evidence() == Evidence.UNVERIFIED)
            .filter(claim -> node.findHistory(claim.resource()).isEmpty())
            .forEach(claim -> neighbours.put(new Instance(claim.resource(), node.name()), claim));
      }
    }
    return neighbours;
  }

  private boolean restore(
      Map<Instance, Claim> claims, Decision decision, boolean isObstacle, Instant now) {
    if (claims.isEmpty()) {
      return false;
    }
    restoreTimes
        .values()
        .removeIf(time -> Duration.between(time, now).abs().compareTo(RESTORE_INTERVAL) >= 0);
    RecordedResourceNames names = new RecordedResourceNames(decision.assessment());
    Set<Instance> handled = new HashSet<>();
    names
        .activeInstances()
        .forEach((instance, id) -> {
          Claim claim = claims.get(instance);
          Role role = Objects.requireNonNull(names.assessment(id)).roles().get(instance.node());
          if (!isObstacle || claim == null || !claim.isPromoted() || role == Role.PROMOTED) {
            handled.add(instance);
          }
        });
    operationTracker.assignments().forEach(each -> handled.add(each.operation().instance()));
    for (Action action : decision.transition().executedActions()) {
      // A stop or probe that follows a refused start would never release its claim.
      if ((!isObstacle || !operationTracker.isEmpty())
          && (action.task() == Task.STOP || action.isProbe())) {
        handled.add(names.instanceOf(action));
      }
    }
    ClusterState before = current.state();
    claims.forEach((instance, claim) -> {
      NodeState node = NodeStateUpdates.findNode(before, instance.node());
      if (node != null
          && !handled.contains(instance)
          && !handled.contains(new Instance(claim.primitive(), instance.node()))
          && !operationTracker.isActivating(instance)
          && isForgotten(node, claim, decision, now)) {
        restoreTimes.put(instance, now);
        current.edit(status -> writeHistory(status.node(node.name()), node, claim, now));
        current.addEvent(
            EventLine.problem(
                "%s on %s: counts as active again (%s)"
                    .formatted(claim.resource(), node.name(), origin(claim))));
      }
    });
    return current.state() != before;
  }

  private static String origin(Claim claim) {
    return switch (claim.evidence()) {
      case UNATTENDED, UNCHECKED ->
          "the node left during a maintenance, when it could be started by hand";
      case UNVERIFIED -> "nothing has shown that it is stopped";
      case RUNNING, FAILED -> "it was active there, and nothing has shown that it is stopped";
    };
  }

  private boolean isForgotten(NodeState node, Claim claim, Decision decision, Instant now) {
    ResourceHistory history = node.findHistory(claim.resource()).orElse(null);
    boolean isFenced =
        decision.transition().executedActions().stream()
            .anyMatch(action -> action.task() == Task.FENCE && node.name().equals(action.node()));
    boolean awaitsNetwork = node.isTakeoverWithheld() && !current.state().awaitsLostMember(node);
    return !isFenced
        && !awaitsNetwork
        && !SafetyGate.isWaived(node, claim, decision.assessment(), limits, now)
        && (history == null
            || !history.mayBeActive()
            || !restoreTimes.containsKey(new Instance(claim.resource(), node.name())));
  }

  /** Records the start or promotion that a claim stands for. */
  public static void writeHistory(NodeDraft node, NodeState before, Claim claim, Instant now) {
    // A failure would expire, and only matters where a stop can follow.
    boolean needsStop = claim.evidence() != Evidence.RUNNING && before.belongsToCluster();
    Interruption reason =
        claim.evidence() == Evidence.FAILED ? Interruption.RECOVERY : Interruption.OPERATION;
    OperationHistoryWriter.recordResult(
        node,
        HistoryEntry.simple(
            claim.resource(),
            claim.resource(),
            claim.agent(),
            claim.isPromoted() ? Task.PROMOTE : Task.START,
            0,
            OcfExitCode.OK),
        needsStop ? reason.result() : OperationResult.exited(OcfExitCode.OK),
        claim.digest().isEmpty() ? Map.of() : Map.of("op-digest", claim.digest()),
        now);
    if (claim.evidence().isManual()) {
      node.addClaim(claim.with(false, Evidence.UNVERIFIED));
    }
    if (before.wentOffline()) {
      node.set(NodeFlag.LEFT_RUNNING, true);
      // The service may have a new name by now.
      if (!node.has(NodeFlag.CONFIGURED_AT_SHUTDOWN)) {
        node.set(NodeFlag.CONFIGURED_AT_SHUTDOWN, node.get(NodeFlag.CONFIGURED_AT_REMOVAL));
      }
    }
  }

  /** Forgets the refusals so far, because the gate is about to be asked again. */
  void reset() {
    refusals.clear();
    obstacles.clear();
  }

  /** Records the refusals in the state, and reports those that are new. */
  void reportRefusals() {
    for (NodeState node : current.state().status().nodes()) {
      Map<String, Refusal> onNode = new TreeMap<>();
      refusals.forEach((instance, refusal) -> {
        if (instance.node().equals(node.name())) {
          onNode.put(refusal.resource(), refusal);
        }
      });
      List<Refusal> earlier = Refusal.of(node);
      List<Refusal> present = List.copyOf(onNode.values());
      if (present.equals(earlier)) {
        continue;
      }
      List<Refusal> added = present.stream().filter(each -> !earlier.contains(each)).toList();
      added.forEach(refusal ->
          current.addEvent(
              EventLine.operationRefused(node.name(), refusal, current.state().configuration())));
      current.edit(status -> {
        NodeDraft draft = status.node(node.name());
        draft.set(NodeFlag.REFUSALS, present.isEmpty() ? null : present);
        draft.set(NodeFlag.REFUSAL_COUNT, node.get(NodeFlag.REFUSAL_COUNT, 0) + added.size());
      });
    }
  }

  /** Marks the claims as current, before the state is replicated. */
  void seal() {
    current.set(ClaimRecorder.seal(current.state(), limits));
  }
}
