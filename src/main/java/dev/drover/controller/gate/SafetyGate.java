package dev.drover.controller.gate;

import dev.drover.model.config.OperationOptions;
import dev.drover.model.fact.OnFail;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeFlags;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.state.PlannedOperation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses each start, promotion or live migration that could make a service active on more nodes
 * than configured. It reads claims and the configuration, and no operation history. Conclusions of
 * the rules matter only where the user has waived fencing or suspended management.
 */
public final class SafetyGate {
  private SafetyGate() {}

  /**
   * A node on which the service may be active.
   *
   * @param claim null if the state cannot know what runs on the node
   */
  public record Holder(String node, @Nullable Claim claim) {}

  /**
   * Returns the nodes that keep an operation from starting; empty if it may start.
   *
   * @param ownServices what a node had started when it lost its quorum; null for a leader
   */
  public static List<Holder> findHolders(
      PlannedOperation operation,
      ClusterState state,
      ClusterAssessment assessment,
      ActivationLimits limits,
      @Nullable Set<String> ownServices,
      Instant now) {
    Claim wanted = ClaimRecorder.claimOf(operation);
    String target = ClaimRecorder.activatedNode(operation);
    if (wanted == null || target == null || operation.entry().task() == Task.MIGRATE_FROM) {
      return List.of();
    }
    List<Holder> holders = new ArrayList<>();
    boolean isInstanceTaken = false;
    // Without quorum, the state may be outdated. But no leader starts what this node has not
    // stopped.
    boolean isOutdated =
        ownServices != null && (wanted.isPromoted() || !ownServices.contains(wanted.resource()));
    // A clone is listed on all nodes if a single instance is unmanaged.
    boolean isUnmanaged =
        limits.maximum(wanted.primitive(), false, now) == 1
            && state.status().nodes().stream()
                .anyMatch(
                    node -> node.name().equals(target) && node.isUnmanaged(wanted.primitive()));
    for (NodeState node : state.status().nodes()) {
      // A configuration may have arrived at the very moment of a takeover without fencing.
      if (node.has(NodeFlag.SPLIT_INDEX) && limits.mustNeverRunTwice(wanted.primitive())) {
        return List.of(new Holder(node.name(), null));
      }
      boolean isInvolved = node.name().equals(target) || node.name().equals(operation.node());
      boolean isUnknown =
          (isOutdated && node.wasLost())
              || (isUnmanaged && node.isUnmanaged(wanted.primitive()))
              || (!operation.entry().task().isMigration()
                  && isSilentGuest(node, wanted, state, assessment));
      for (Holder holder :
          holdersOn(node, wanted, operation.entry().task().isMigration(), isUnknown, limits)) {
        Claim claim = holder.claim();
        boolean isSameInstance = claim != null && claim.resource().equals(wanted.resource());
        boolean isOtherInstance =
            claim != null && !isSameInstance && claim.primitive().equals(wanted.primitive());
        boolean isBlocked = claim != null && hasBlockedRemoval(claim, node, limits);
        if ((!isInvolved || isOtherInstance || isBlocked)
            && !isWaived(node, wanted, assessment, limits, now)) {
          holders.add(holder);
          // Each numbered instance of a unique clone runs once.
          isInstanceTaken |= isSameInstance && !wanted.resource().equals(wanted.primitive());
          // Any instance of a new clone could start beside the blocked service.
          isInstanceTaken |= isBlocked;
        }
      }
    }
    return !holders.isEmpty()
            && (isInstanceTaken
                || holders.size() >= limits.maximum(wanted.primitive(), wanted.isPromoted(), now))
        ? holders
        : List.of();
  }

  /** Whether lost changes may have started a service in a guest node, which nothing has fenced. */
  private static boolean isSilentGuest(
      NodeState node, Claim wanted, ClusterState state, ClusterAssessment assessment) {
    return LostChanges.isUnaccounted(node)
        && assessment.nodes().stream().noneMatch(any -> wanted.resource().equals(any.container()))
        && assessment
            .findNode(node.name())
            .map(NodeAssessment::container)
            .filter(machine -> LostChanges.mayRunAnywhere(machine, state))
            .isPresent();
  }

  private static List<Holder> holdersOn(
      NodeState node,
      Claim wanted,
      boolean isMigration,
      boolean isUnknown,
      ActivationLimits limits) {
    List<Holder> holders = new ArrayList<>();
    String primitive = wanted.primitive();
    for (Claim claim : node.claims(name -> name.equals(primitive) || !limits.isConfigured(name))) {
      boolean isSameService =
          claim.primitive().equals(primitive)
              || isRenamed(claim, wanted, node)
              || (hasBlockedRemoval(claim, node, limits) && node.isNewSinceRemoval(primitive))
              || (isBeyondProbes(claim, primitive, node) && node.isNewSinceRemoval(primitive));
      // A node that is still in maintenance is left to people, and a migration adds no copy.
      boolean isLeftToPeople =
          claim.evidence() == Claim.Evidence.UNATTENDED && node.isUnmanaged(primitive);
      boolean counts =
          claim.evidence().isManual()
              ? !isMigration && !isLeftToPeople
              : claim.isPromoted() || !wanted.isPromoted();
      if (isSameService && counts) {
        holders.add(new Holder(node.name(), claim));
      }
    }

    boolean isNew =
        !node.get(NodeFlag.CONFIGURED_AT_SHUTDOWN, NameList.ALL).contains(primitive)
            && !limits.isBundlePart(primitive);
    return holders.isEmpty() && (isUnknown || (isNew && node.hasLeftWithRunningResources()))
        ? List.of(new Holder(node.name(), null))
        : holders;
  }

  /**
   * Whether no probe can show on a node if a new resource with other settings is the claimed
   * service.
   */
  private static boolean isBeyondProbes(Claim claim, String primitive, NodeState node) {
    boolean isKeptByMaintenance =
        node.isUnmanaged(primitive) && node.has(NodeFlag.CONFIGURED_AT_REMOVAL);
    return node.wasLost()
        || isKeptByMaintenance
        || (claim.evidence().isManual() && !node.belongsToCluster());
  }

  /** Whether the claim of a removed resource may be for the same service as another one. */
  static boolean isRenamed(Claim removed, Claim other, NodeFlags node) {
    return removed.isSameService(other) && node.isNewSinceRemoval(other.primitive());
  }

  /**
   * Whether a removed resource has failed to stop, and no fencing follows because it was to block.
   * Any new resource may be that service with other settings, which no probe would find.
   */
  private static boolean hasBlockedRemoval(Claim claim, NodeState node, ActivationLimits limits) {
    return claim.evidence() == Claim.Evidence.FAILED
        && !limits.isConfigured(claim.primitive())
        && node.findHistory(claim.resource()).filter(SafetyGate::blocksAfterFailedStop).isPresent();
  }

  private static boolean blocksAfterFailedStop(ResourceHistory history) {
    String response =
        FormerSettings.of(history).optionsOf(Task.STOP).getOrDefault(OperationOptions.ON_FAIL, "");
    return OnFail.parse(response).filter(OnFail.BLOCK::equals).isPresent()
        && history.latestOperation().filter(last -> last.operation() == Task.STOP).isPresent();
  }

  /** Whether a claim on a node does not count, because nothing will ever release it. */
  public static boolean isWaived(
      NodeState node,
      Claim claim,
      ClusterAssessment assessment,
      ActivationLimits limits,
      Instant now) {
    NodeAssessment assessed = assessment.findNode(node.name()).orElse(null);
    if (assessed == null) {
      return true;
    }
    boolean isOfflineOrUnclean = !assessed.online() || assessed.uncleanReason() != null;
    return isOfflineOrUnclean
        && !node.hasLeftWithRunningResources()
        && !node.isTakeoverWithheld()
        && limits.waivesFencing(claim.primitive(), now);
  }
}
