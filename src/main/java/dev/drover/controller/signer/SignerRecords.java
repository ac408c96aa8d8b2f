package dev.drover.controller.signer;

import dev.drover.controller.gate.ActivationLimits;
import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.model.Role;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.signer.ChainTimes;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerEnd;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.signer.SignerRecord.Presence;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.DatabaseMismatch;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the {@link SignerRecord}s from the claims and reports of the nodes. */
public final class SignerRecords {
  /** A node whose block is at most so much older than that of the signer is not behind. */
  private static final long MAX_LAG_MS = 10_000;

  private SignerRecords() {}

  /**
   * Returns a state in which the handover has just been turned on for each signer without a record.
   */
  public static ClusterState turnedOn(ClusterState state, Instant now) {
    ClusterState claimed = withClaims(state);
    ClockReadings clocks = ClockReadings.at(now);
    Map<String, SignerRecord> records = new TreeMap<>(state.status().memory().signerRecords());
    for (SignerConfig signer : SignerConfig.in(state.configuration())) {
      records.compute(
          signer.resource(),
          (name, record) ->
              record == null
                  ? turnOn(signer, claimed, clocks)
                  : upgrade(record, signer, claimed, clocks));
    }
    return state.withMemory(state.status().memory().withSigners(records));
  }

  /** A state from a file has only histories. */
  private static ClusterState withClaims(ClusterState state) {
    StatusDraft status = new StatusDraft(state);
    ClaimRecorder.adopt(status, state);
    return status.toState();
  }

  /** Creates the record of a signer whose handover has just been turned on. */
  public static SignerRecord turnOn(SignerConfig signer, ClusterState state, ClockReadings clocks) {
    SignerRecord record = createUnknown(signer, state, clocks);
    return state.status().nodes().stream()
        .filter(
            node -> runsForCluster(signer, node) && record.holdersBesides(node.name()).isEmpty())
        .findFirst()
        .map(node -> record.takenOverBy(node.name()))
        .orElse(record);
  }

  private static boolean runsForCluster(SignerConfig signer, NodeState node) {
    return signingClaims(signer, node).anyMatch(claim -> claim.evidence() == Claim.Evidence.RUNNING)
        && node.findHistory(signer.resource())
            .filter(history -> history.attributes().containsKey(ResourceHistory.FOREIGN_START))
            .isEmpty();
  }

  /** Creates the record of a signer whose past is unknown. */
  public static SignerRecord createUnknown(
      SignerConfig signer, ClusterState state, ClockReadings clocks) {
    SignerRecord record =
        new ChainTimesRecorder(signer, state, clocks.withoutQuietTime())
            .update(SignerRecord.unknownBefore(clocks.now()));
    record = withEndsWorkedOutAgain(record, clocks);
    for (NodeConfig node : state.configuration().nodes()) {
      if (!isAccounted(node.name(), state)) {
        record = record.withPresence(node.name(), Presence.UNACCOUNTED);
      }
    }
    return update(record, signer, state, clocks);
  }

  private static boolean isAccounted(String name, ClusterState state) {
    return state
        .status()
        .findNode(name)
        .filter(node ->
            node.belongsToCluster() || (node.wentOffline() && !node.hasLeftWithRunningResources()))
        .isPresent();
  }

  /**
   * Returns a record with the present clocks and blocks. A leader does not trust the ends in data
   * of release 0.7.0, which come from one clock.
   */
  private static SignerRecord withPresentTimes(
      SignerRecord before, SignerConfig signer, ClusterState state, ClockReadings clocks) {
    SignerRecord record = new ChainTimesRecorder(signer, state, clocks).update(before);
    if (before.times() == null && clocks.leader() != null) {
      record = withEndsWorkedOutAgain(record, clocks);
    }
    return upgrade(record, signer, state, clocks);
  }

  /** Lets each end be confirmed now, by the clock of any machine. */
  private static SignerRecord withEndsWorkedOutAgain(SignerRecord record, ClockReadings clocks) {
    ChainTimes times = record.chainTimes();
    SignerEnd end = times.endOn(times.findFastestClock().orElse(""), clocks);
    SignerRecord raised = record.withEndsNotBefore(end.time());
    return raised.equals(record) ? record : raised.withTimes(times.withEnd(end));
  }

  /**
   * Completes a record in data of release 0.6.0, which says nothing about reboots. Each node counts
   * as rebooted, unless the signer runs there.
   */
  private static SignerRecord upgrade(
      SignerRecord before, SignerConfig signer, ClusterState state, ClockReadings clocks) {
    if (before.reboots() != null) {
      return before;
    }
    SignerRecord record = before.withReboots(Map.of());
    for (NodeState node : state.status().nodes()) {
      if (!runsForCluster(signer, node)) {
        record = withReboot(record, node.name(), clocks);
      }
    }
    return record;
  }

  static SignerRecord withReboot(SignerRecord record, String node, ClockReadings clocks) {
    if (!record.mayHaveSigned(node)) {
      return record;
    }
    SignerEnd end = record.chainTimes().endOn(node, clocks);
    return record.withReboot(node, end.time()).withTimes(record.chainTimes().withEnd(end));
  }

  /** Ends the signer on a node, or a copy of its key, whose name begins with that of its node. */
  private static SignerRecord withEnd(SignerRecord record, String name, ClockReadings clocks) {
    SignerEnd end = record.chainTimes().endOn(name.replaceFirst("/.*", ""), clocks);
    return record.withEnd(name, end.time()).withTimes(record.chainTimes().withEnd(end));
  }

  /** Records for all signers that a node's machine is not known to have kept running. */
  public static void recordReboot(StatusDraft status, String node, ClockReadings clocks) {
    ClusterState state = status.toState();
    Map<String, SignerRecord> records = new TreeMap<>(state.status().memory().signerRecords());
    for (SignerConfig signer : SignerConfig.in(state.configuration())) {
      records.computeIfPresent(
          signer.resource(),
          (name, record) ->
              withReboot(withPresentTimes(record, signer, state, clocks), node, clocks));
    }
    status.updateMemory(memory -> memory.withSigners(records));
  }

  /** Records the claims that have begun or ended, and the blocks that the nodes hold. */
  public static SignerRecord update(
      SignerRecord before, SignerConfig signer, ClusterState state, ClockReadings clocks) {
    Set<String> names = new TreeSet<>(before.presences().keySet());
    state.status().nodes().forEach(node -> names.add(node.name()));
    Set<String> copies = findCopiesOfKey(signer, state);
    names.addAll(copies);
    SignerRecord record = withPresentTimes(before, signer, state, clocks);
    BlockReports reports = new BlockReports(signer, record.chainTimes());
    for (String name : names) {
      Presence earlier = before.presences().get(name);
      Presence present =
          copies.contains(name) ? Presence.CLAIMED : findPresence(signer, name, earlier, state);
      if (present != earlier) {
        record =
            present == null ? withEnd(record, name, clocks) : record.withPresence(name, present);
      }
    }
    for (NodeState node : state.status().nodes()) {
      record = record.withBlockTime(node.name(), findBlockTime(record, signer, node, reports));
    }
    for (String name : record.ends().keySet()) {
      if (isRemoved(name, state)) {
        record = record.withoutNode(name);
      }
    }
    record = withLaggingNodes(record, clocks.now());
    record = new FollowerTrials(signer, state, clocks.now()).update(record);
    // A signer that has kept running beside a foreign copy passes the handover without a restart.
    String owner = record.owner();
    return owner != null
            && record.presences().get(owner) == Presence.CLAIMED
            && record.hasNewBlock(owner, signer.marginMs())
        ? record.takenOverBy(owner)
        : record;
  }

  /** Notes since when nodes lack blocks that the node of the running signer has. */
  private static SignerRecord withLaggingNodes(SignerRecord record, long now) {
    String owner = record.owner();
    Map<String, Long> before = record.chainTimes().behindSince();
    Map<String, Long> behind = new TreeMap<>();
    if (owner != null && record.presences().get(owner) == Presence.CLAIMED) {
      long newest = record.blockTimes().getOrDefault(owner, 0L);
      record.blockTimes().entrySet().stream()
          .filter(block -> block.getValue() + MAX_LAG_MS < newest)
          .forEach(block -> behind.put(block.getKey(), before.getOrDefault(block.getKey(), now)));
    }
    return record.withTimes(record.chainTimes().withBehindSince(behind));
  }

  /**
   * Names the other clients that have the signer's key. Each has its own record of signatures, so
   * it counts like a further node that is removed at its end. That end then holds on its own node
   * too.
   */
  private static Set<String> findCopiesOfKey(SignerConfig signer, ClusterState state) {
    Stream<String> detected =
        SignerConflict.allIn(state.status().memory()).stream()
            .filter(conflict -> isCopyOfKey(conflict, signer, state))
            .map(conflict -> conflict.node() + "/" + conflict.resource());
    Stream<String> unmanaged =
        state.status().nodes().stream()
            .filter(node -> hasUnmanagedKey(signer, node, state))
            .map(node -> node.name() + "/" + signer.resource());
    return Stream.concat(detected, unmanaged).collect(Collectors.toSet());
  }

  private static boolean hasUnmanagedKey(SignerConfig signer, NodeState node, ClusterState state) {
    NameList marked = node.get(NodeFlag.UNMANAGED_KEYS);
    return marked != null
        && (node.belongsToCluster() || node.wasLost())
        && KeyEndpoint.in(state.configuration()).stream()
            .anyMatch(
                endpoint -> endpoint.signer().equals(signer) && marked.contains(endpoint.name()));
  }

  private static boolean isCopyOfKey(
      SignerConflict conflict, SignerConfig signer, ClusterState state) {
    List<String> names = conflict.namesIn(state.configuration());
    return switch (conflict.kind()) {
      case EXIT -> false;
      case STRAY_KEY -> names.contains(signer.resource());
      case FOLLOWER_KEY ->
          conflict.mayFollowerRun(state) && names.stream().anyMatch(signer::startsAsFollower);
    };
  }

  private static boolean isRemoved(String name, ClusterState state) {
    return state.configuration().findNode(name).isEmpty()
        && state.status().findNode(name).filter(NodeState::belongsToCluster).isEmpty();
  }

  private static @Nullable Presence findPresence(
      SignerConfig signer, String name, @Nullable Presence earlier, ClusterState state) {
    List<Claim> claims =
        state.status().findNode(name).stream()
            .flatMap(node ->
                Stream.concat(signingClaims(signer, node), formerClaims(signer, node, state)))
            .toList();
    if (claims.stream().anyMatch(claim -> claim.isPromoted() || claim.evidence().isObserved())
        || state
            .status()
            .findNode(name)
            .filter(node -> isDemotionUnfinished(signer, node, earlier))
            .isPresent()) {
      return Presence.CLAIMED;
    }
    if (claims.stream().anyMatch(claim -> claim.evidence().isManual())
        || mayBePromotedByHand(signer, name, state)) {
      return earlier == Presence.CLAIMED ? earlier : Presence.UNOBSERVED;
    }
    if (!claims.isEmpty()) {
      return earlier == null ? Presence.SUSPECTED : earlier;
    }
    return earlier == Presence.UNACCOUNTED && !isAccounted(name, state) ? earlier : null;
  }

  /**
   * A sick signer may have denied its role to a monitor. It ends only with its demotion or stop.
   */
  private static boolean isDemotionUnfinished(
      SignerConfig signer, NodeState node, @Nullable Presence earlier) {
    Claim claim = node.findClaim(signer.resource());
    if (signer.role() != Role.PROMOTED || claim == null) {
      return false;
    }
    boolean isDemoting =
        node.findHistory(signer.resource()).stream()
            .flatMap(history -> history.operations().stream())
            .anyMatch(operation -> operation.runningTask() == Task.DEMOTE);
    return isDemoting || (earlier == Presence.CLAIMED && claim.evidence() == Claim.Evidence.FAILED);
  }

  private static Stream<Claim> signingClaims(SignerConfig signer, NodeState node) {
    return node.claims(signer.resource()::equals).stream()
        .filter(claim ->
            signer.role() != Role.PROMOTED || claim.isPromoted() || claim.evidence().isManual());
  }

  /** Returns the claims of removed resources, if the signer may be their new name. */
  private static Stream<Claim> formerClaims(
      SignerConfig signer, NodeState node, ClusterState state) {
    return node.has(NodeFlag.CONFIGURED_AT_REMOVAL) && node.isNewSinceRemoval(signer.resource())
        ? node.claims(name -> isRemovedResource(name, state)).stream()
        : Stream.empty();
  }

  private static boolean isRemovedResource(String name, ClusterState state) {
    return !new ActivationLimits(state.configuration()).isConfigured(name);
  }

  /** An instance keeps its ordinary claim when its node leaves during a maintenance. */
  private static boolean mayBePromotedByHand(SignerConfig signer, String name, ClusterState state) {
    return state
        .status()
        .findNode(name)
        .filter(node -> !node.belongsToCluster() && node.isUnmanaged(signer.resource()))
        .filter(node -> node.findClaim(signer.resource()) != null)
        .isPresent();
  }

  /**
   * A block that permits the start outlasts the report, because the follower may have to make room.
   */
  private static @Nullable Long findBlockTime(
      SignerRecord record, SignerConfig signer, NodeState node, BlockReports reports) {
    Long reported = reports.findCurrent(node);
    if (reported != null) {
      return reports.isInFuture(node, reported) ? null : reported;
    }
    return node.belongsToCluster()
            && record.hasNewBlock(node.name(), signer.marginMs())
            && !DatabaseMismatch.showsOtherDatabase(signer, node)
        ? record.blockTimes().get(node.name())
        : null;
  }

  /** Lets a signer begin on the node on which it waits, unless it may still sign on another one. */
  public static void skipWait(StatusDraft status, HandoverWait wait) {
    status.updateMemory(memory -> {
      Map<String, SignerRecord> records = new TreeMap<>(memory.signerRecords());
      records.computeIfPresent(
          wait.resource(),
          (name, record) ->
              record.holdersBesides(wait.node()).isEmpty()
                  ? record.withSkippedOn(wait.node())
                  : record);
      return memory.withSigners(records);
    });
  }
}
