package dev.drover.rules.compiler;

import dev.drover.rules.source.StageNames;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows when the scheduler gives facts to the rules, and when it reads their conclusions. */
final class SchedulerFacts {
  /** The facts that the scheduler inserts after it has placed the resources. */
  static final Set<String> INSERTED_AFTER_PLACEMENT =
      Set.of("Placed", "ResultSinceStart", "StateUnknown", "UsesCapacity");

  /** The facts that the scheduler inserts after it knows which nodes are fenced. */
  static final Set<String> INSERTED_AFTER_FENCING =
      Set.of(
          "AwaitsProbe",
          "MatchingFencingLevel",
          "MigrationInCycle",
          "NeedsPrimary",
          "Obstructed",
          "Part");

  /**
   * The facts that the scheduler reads, by the last stage after which it does. Facts that no rule
   * reads may be missing for the last stage.
   */
  static final Map<String, Set<String>> LAST_READ_AFTER =
      Map.of(
          StageNames.ASSESS,
          Set.of(
              "ClassifiedResult",
              "CloneOptions",
              "FailureResponse",
              "InstanceNumberReleased",
              "RoleAfterOutcome",
              "RoleAfterResult",
              "TrustedHistory"),
          StageNames.FENCE,
          Set.of(
              "Active",
              "BannedFencingDevice",
              "Blocked",
              "ClusterManagement",
              "DisabledFencingDevice",
              "Failed",
              "FailureIgnored",
              "HealthColour",
              "HeldWithoutFencing",
              "InMaintenance",
              "LostWithGuestNode",
              "ManagementSuspended",
              "NeverReported",
              "NodeReturnAwaited",
              "NodeWarning",
              "Online",
              "PacemakerConflict",
              "RecoverForGuestNode",
              "RunsOn",
              "ShutdownLock",
              "ShutdownRequested",
              "Standby",
              "TargetRole",
              "UnfinishedMigration"),
          StageNames.PLACE,
          Set.of(
              "AvoidsNode",
              "Ban",
              "BanUntil",
              "Colocation",
              "ConfinedToNode",
              "DefaultNodeScore",
              "EmptiedOneByOne",
              "Frozen",
              "GroupColocation",
              "LeadingMember",
              "MemberNodeUnavailable",
              "MustNotBePlaced",
              "NodeCapacity",
              "NodeScoreForAllResources",
              "NonCritical",
              "PlacedWith",
              "PlacementStrategy",
              "Priority",
              "PromotionNotAllowed",
              "PromotionScoreOnNode",
              "RequiredCapacity",
              "RequiredMember",
              "ReservedNode",
              "RoleLimit",
              "ScoreOnAllNodes",
              "ScoreOnNode",
              "SeparatedFromNode",
              "Stays",
              "StickinessOnNode",
              "Usable",
              "UsableWhenConnected"),
          StageNames.EXECUTE,
          Set.of(
              "ClearFailCount",
              "ExclusiveDiscoveryNode",
              "ExemptFromProbing",
              "Fence",
              "FencingBlocked",
              "FencingDelay",
              "FencingRevoked",
              "InstanceScope",
              "Interrupted",
              "LeftAsIs",
              "LockedToNode",
              "ManuallyOperatedResource",
              "MustStop",
              "NodePending",
              "NodeToProbe",
              "NotProbedOn",
              "Pinned",
              "Precedes",
              "ProbesDisabledOnNode",
              "RecoveryTask",
              "RedoOperation",
              "Reload",
              "RescheduleRecurring",
              "RoleBlocked",
              "RoleDue",
              "ShutDownNode",
              "SkippableFencingDelay",
              "StopsBeforeUnfencing",
              "TakesRole",
              "Unavailable",
              "Unclean",
              "UnconditionalStop",
              "Unfence",
              "UnmanagedNode",
              "Unreachable"));

  /** The facts that exist only for the checks of {@code cluster verify}. */
  static final Set<String> ONLY_FOR_CHECKS =
      Set.of(
          "AdvisedTimeout",
          "AwaitsPromotion",
          "ConfiguredAgent",
          "DeviceForNode",
          "ExcludedNode",
          "Finding",
          "LocationCondition",
          "ManagementController",
          "MissingAgent",
          "ParameterMistake",
          "ReportedUnit",
          "Service",
          "StartsAtBoot",
          "Voters");

  private SchedulerFacts() {}

  /** Returns the last stage after which the scheduler reads a fact; empty if none is listed. */
  static Optional<String> lastReadAfter(String fact) {
    if (ONLY_FOR_CHECKS.contains(fact)) {
      return Optional.of(StageNames.VERIFY);
    }
    return LAST_READ_AFTER.entrySet().stream()
        .filter(entry -> entry.getValue().contains(fact))
        .map(Map.Entry::getKey)
        .findFirst();
  }
}
