package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Between;
import dev.drover.explanation.reason.Reason.Cited;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.FailedAttempts;
import dev.drover.explanation.reason.Reason.NeedsFencing;
import dev.drover.explanation.reason.Reason.NoUsableDevice;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.NodeKind;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.FencingTargetOptions.FencingCoverage;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.AnyManagedResource;
import dev.drover.model.fact.CanBeFenced;
import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.FencingAvailable;
import dev.drover.model.fact.LacksTicket;
import dev.drover.model.fact.LeftToPacemaker;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.QuorumPolicy;
import dev.drover.model.fact.RevocableFencing;
import dev.drover.model.fact.Unclean;
import dev.drover.model.fact.Voters;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.NodeFlag;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why a node has to be fenced, why that does not happen, and what an operator can do. */
final class FencingExplainer {
  private final ExplanationContext context;

  FencingExplainer(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the fencing that an action waits for; empty if it waits for none. */
  Optional<Reason> findAwaited(Action action) {
    return context.findAwaitedFencing(action).map(node -> explain(node, true));
  }

  /**
   * Explains an unclean node.
   *
   * @param isAwaited whether an action waits for its fencing
   */
  Reason explain(NodeAssessment node, boolean isAwaited) {
    int failures =
        context.reportOf(node).map(report -> report.get(NodeFlag.FENCING_FAILURES, 0)).orElse(0);
    List<String> devices = findUsableDevices(node);
    List<Remedy> remedies = new ArrayList<>();
    @Nullable Reason obstacle = null;
    // A restart of its container fences a guest node.
    if (node.kind() != NodeKind.GUEST && !context.isFenced(node)) {
      obstacle = findObstacle(node);
    } else if (node.kind() != NodeKind.GUEST
        && devices.isEmpty()
        && policy().watchdogTimeout().isZero()) {
      obstacle = new NoUsableDevice(explainMissingDevice(node));
      remedies.add(RemedyKind.CONFIGURE_DEVICE.of(node.name()));
    } else if (node.kind() != NodeKind.GUEST && failures > 0) {
      obstacle = new FailedAttempts(devices, context.fencingErrors.getOrDefault(node.name(), ""));
      devices.stream()
          .limit(1)
          .forEach(device -> remedies.add(RemedyKind.REPAIR_DEVICE.of(device)));
    }
    if (obstacle != null) {
      remedies.addAll(findConfirmation(node));
    }
    return new Cited(
        new NeedsFencing(
            node.name(),
            isAwaited,
            findCause(node),
            String.valueOf(node.uncleanReason()),
            failures,
            obstacle),
        context.obstacles.findStates(node),
        node.online() ? List.of() : List.of(new StateReference(Kind.NODE, node.name(), "")),
        remedies);
  }

  /**
   * Returns how an operator can replace the fencing of a node. A confirmation restores quorum only
   * in a pair.
   */
  List<Remedy> findConfirmation(NodeAssessment node) {
    Remedy confirm = RemedyKind.CONFIRM_FENCING.of(node.name());
    Voters voters = StatedWitnesses.votersOf(context.trace.state().configuration());
    boolean needsQuorum =
        !context.decision.assessment().quorate()
            && context
                .factsAbout("no-quorum-policy", ClusterOption.class, ClusterOption::name)
                .noneMatch(option -> option.value().equals("ignore"));
    if (!needsQuorum || (voters.isPair() && !voters.assumed())) {
      return List.of(confirm);
    }
    Remedy restore = RemedyKind.RESTORE_QUORUM.of(findMissingMember().orElse(node.name()));
    return voters.isPair() ? List.of(restore, confirm) : List.of(restore);
  }

  private Optional<String> findMissingMember() {
    return context.decision.assessment().nodes().stream()
        .filter(node -> node.kind() == NodeKind.MEMBER && !node.online())
        .map(NodeAssessment::name)
        .findFirst();
  }

  private ExecutionPolicy policy() {
    return context.decision.executionPolicy();
  }

  /** Returns why an unclean node has to be fenced. */
  Reason findCause(NodeAssessment node) {
    String reported = String.valueOf(node.uncleanReason());
    List<Unclean> facts =
        context
            .factsAbout(node.id(), Unclean.class, Unclean::node)
            .filter(fact -> fact.reason().equals(reported))
            .toList();
    if (!node.hasReported() && node.kind() == NodeKind.MEMBER) {
      return context.byOption(Condition.NEVER_JOINED, "startup-fencing");
    }
    if (facts.stream()
        .anyMatch(
            fact -> context.conclusions.sources(fact, QuorumPolicy.class).findAny().isPresent())) {
      return context.byOption(Condition.NO_QUORUM, "no-quorum-policy");
    }
    return facts.stream()
        .flatMap(fact ->
            Stream.concat(
                context.facts.findFailureOnNode(fact, OnFail.FENCE).stream(),
                context
                    .conclusions
                    .sources(fact, LacksTicket.class)
                    .map(ticket ->
                        Relation.RAN_WITHOUT_TICKET.of(ticket.resource(), ticket.ticket()))))
        .findFirst()
        .orElse(new Reason.Reported(node.name(), reported));
  }

  /** Returns the option or mode because of which the transition does not fence a node. */
  Reason findObstacle(NodeAssessment node) {
    ConclusionIndex conclusions = context.conclusions;
    if (isDisabled()) {
      return Condition.FENCING_DISABLED;
    } else if (conclusions.facts(FencingAvailable.class).isEmpty()) {
      return Condition.NO_FENCING_DEVICE;
    } else if (!conclusions.facts(LeftToPacemaker.class).isEmpty()) {
      return Condition.LEFT_TO_PACEMAKER;
    } else if (context.decision.assessment().management() == ManagementMode.MAINTENANCE) {
      return Condition.CLUSTER_IN_MAINTENANCE;
    } else if (node.uncleanReason() == null && node.maintenance()) {
      return Topic.MAINTENANCE.of(node.name());
    } else if (!context.decision.assessment().quorate()
        && conclusions.lacks(node.id(), CanBeFenced.class, CanBeFenced::node)) {
      return context.byOption(Condition.NO_QUORUM, "no-quorum-policy");
    } else if (conclusions.facts(AnyManagedResource.class).isEmpty()) {
      return Condition.NOTHING_MANAGED;
    } else if (!conclusions.lacks(node.id(), RevocableFencing.class, RevocableFencing::node)) {
      return Condition.CONNECTION_RESTORED;
    }
    return node.uncleanReason() == null ? Condition.NOTHING_WAS_ACTIVE : Condition.NO_FENCING_RULE;
  }

  /** Returns whether the configuration disables fencing. */
  boolean isDisabled() {
    return context
        .factsAbout("fencing-enabled", ClusterOption.class, ClusterOption::name)
        .noneMatch(option -> option.value().equals("true"));
  }

  private List<FencingTargetOptions> devices() {
    return FencingTargetOptions.allOf(context.trace.state().configuration());
  }

  private List<String> findListingDevices(NodeAssessment node) {
    return devices().stream()
        .filter(device -> device.mayFence(node.name()))
        .map(FencingTargetOptions::id)
        .toList();
  }

  private List<List<String>> findLevels(NodeAssessment node) {
    return policy()
        .fencingLevels()
        .getOrDefault(
            node.name(),
            FencingTopologyBuilder.build(context.trace.state(), context.trace.now())
                .levelsFor(node.name()));
  }

  /** Returns the devices that an online member may use for a node. */
  private List<String> findUsableDevices(NodeAssessment node) {
    List<String> others =
        context.decision.assessment().nodes().stream()
            .filter(each -> each.kind() == NodeKind.MEMBER && each.online() && !each.equals(node))
            .map(NodeAssessment::name)
            .toList();
    List<String> executors = others.isEmpty() ? List.of(node.name()) : others;
    var excluded =
        executors.stream()
            .map(member -> policy().deviceAccess().excludedDevices(member, node.name()))
            .toList();
    List<String> usable = new ArrayList<>(findListingDevices(node));
    usable.removeIf(device -> excluded.stream().allMatch(each -> each.contains(device)));
    List<List<String>> levels = findLevels(node);
    List<String> tried =
        levels.isEmpty()
            ? usable
            : levels.stream().filter(usable::containsAll).flatMap(List::stream).distinct().toList();
    Set<String> observers = FencingCoverage.of(context.trace.state().configuration()).observers();
    return tried.stream().filter(device -> !observers.contains(device)).toList();
  }

  private List<Reason> explainMissingDevice(NodeAssessment node) {
    List<String> listing = findListingDevices(node);
    List<String> inLevels = findLevels(node).stream().flatMap(List::stream).distinct().toList();
    List<Reason> reasons = new ArrayList<>();
    for (FencingTargetOptions device : devices()) {
      String id = device.id();
      if (!inLevels.isEmpty() && !inLevels.contains(id)) {
        continue;
      }
      if (!listing.contains(id)) {
        if (listing.isEmpty() || !inLevels.isEmpty()) {
          reasons.add(
              new Between(
                  device.hostMap().isEmpty() ? Relation.HOST_LIST : Relation.HOST_MAP,
                  device.hosts().stream().sorted().toList(),
                  id));
        }
      } else if (policy().deviceAccess().disabled().contains(id)) {
        reasons.add(Topic.DEVICE_DISABLED.of(id));
      } else if (device.kind().onlyObserves()) {
        reasons.add(Topic.DEVICE_OBSERVES.of(id));
      } else if (inLevels.isEmpty()
          || policy().deviceAccess().bannedByNode().values().stream()
              .anyMatch(banned -> banned.contains(id))) {
        reasons.add(Topic.DEVICE_BANNED.of(id));
      }
    }
    return reasons.isEmpty() ? List.of(Condition.DEVICES_MISSING) : reasons;
  }

  /** Returns that a node has not been unfenced despite an attempt; otherwise empty. */
  Optional<Reason> findFailedUnfencing(String node) {
    return context
        .nodeNamed(node)
        .flatMap(context::reportOf)
        .filter(report -> report.get(NodeFlag.UNFENCING_FAILURES, 0) > 0)
        .map(report -> Topic.UNFENCING_FAILED.of(node));
  }
}
