package dev.drover.analysis.readiness;

import dev.drover.analysis.readiness.DeviceResults.BrokenDevice;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.FaultPrediction.Trigger;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.OutageFinder;
import dev.drover.simulator.signer.StalledHandover;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains why a service is down at the end of a simulation, and finds the remedy. */
final class OutageCauses {
  /** The search for a remedy takes further decisions, so only the first services get one. */
  private static final int MAX_SEARCHES = 10;

  private final DeviceResults devices;
  private final ClusterAssessment present;
  private final Map<List<String>, Optional<Remedy>> remedies = new HashMap<>();

  OutageCauses(DeviceResults devices, ClusterAssessment present) {
    this.present = present;
    this.devices = devices;
  }

  /** Returns why the cluster does not manage a service on its node; empty if it does. */
  static Optional<ClusterProblem> findUnmanaged(
      ClusterAssessment assessment, String service, String node, Trigger trigger) {
    if (trigger != Trigger.SERVICE_FAILURE && isOnlyNodeInMaintenance(assessment, node)) {
      // Such a node is still fenced when it is lost, and its services fail over.
      return Optional.empty();
    }
    return assessment.resources().stream()
        .filter(root -> root.id().equals(service))
        .flatMap(ResourceAssessment::primitives)
        .filter(part -> part.activeOn().contains(node) && !part.managed() && !part.blocked())
        .findFirst()
        .map(part -> explainUnmanaged(assessment, part.baseName(), node));
  }

  private static boolean isOnlyNodeInMaintenance(ClusterAssessment assessment, String node) {
    return assessment.management() != ManagementMode.MAINTENANCE
        && assessment.findNode(node).filter(NodeAssessment::maintenance).isPresent();
  }

  private static ClusterProblem explainUnmanaged(
      ClusterAssessment assessment, String primitive, String node) {

    if (assessment.management() == ManagementMode.MAINTENANCE) {
      return ClusterProblem.warning(
          ProblemId.CLUSTER_MAINTENANCE,
          ClusterProblem.CLUSTER,
          "the whole cluster is in maintenance",
          RemedyKind.END_CLUSTER_MAINTENANCE.of());
    }
    return isOnlyNodeInMaintenance(assessment, node)
        ? ClusterProblem.warning(
            ProblemId.NODE_MAINTENANCE,
            node,
            node + " is in maintenance",
            RemedyKind.END_NODE_MAINTENANCE.of(node))
        : ClusterProblem.warning(
            ProblemId.RESOURCE_UNMANAGED,
            primitive,
            primitive + " is not managed",
            RemedyKind.ASK_WHY.of(primitive));
  }

  /** Returns why a node is still not fenced at the end of a simulation; empty if all are. */
  Optional<ClusterProblem> findUnfencedNode(Forecast result) {
    return result.finalView().stream()
        .flatMap(view -> view.assessment().uncleanNodes().stream())
        .findFirst()
        .map(this::explainUnfenced);
  }

  private ClusterProblem explainUnfenced(String node) {
    List<BrokenDevice> broken = devices.findBroken(node);
    return broken.isEmpty()
        ? ClusterProblem.warning(
            ProblemId.FENCING_DEVICE_MISSING,
            node,
            "no device or watchdog can fence " + node,
            RemedyKind.CONFIGURE_DEVICE.of(node))
        : broken.get(0).toObstacle(node);
  }

  /**
   * Explains an effect by which a service stays down.
   *
   * @param node the node of the imagined fault
   */
  ClusterProblem explain(Effect effect, Forecast result, Trigger trigger, String node) {
    String service = effect.service();
    Optional<StalledHandover> handover = result.findStalledHandover(service);
    if (handover.isPresent()) {
      return explain(handover.get());
    }
    Optional<ClusterProblem> blocked =
        findBlocked(present, service).map(OutageCauses::explainBlocked);
    if (blocked.isPresent()) {
      return blocked.get();
    }
    if (trigger == Trigger.SERVICE_FAILURE && !result.fencedNodes().contains(node)) {
      return explainImaginedFailure(effect, result, node);
    }
    String cause = OutageFinder.causeOf(effect, result);
    return ClusterProblem.warning(
        ProblemId.NO_PLACE,
        service,
        cause,
        searchRemedy(service, cause, result, node).orElse(RemedyKind.REMOVE_CAUSE.of(service)));
  }

  private static Optional<ResourceAssessment> findBlocked(
      ClusterAssessment assessment, String service) {
    return assessment.primitivesNamed(service).stream()
        .filter(part -> part.blocked() && part.failed())
        .findFirst();
  }

  private static ClusterProblem explainBlocked(ResourceAssessment part) {
    String name = part.baseName();
    return ClusterProblem.warning(
        ProblemId.RESOURCE_BLOCKED,
        name,
        name + " is blocked after a failure",
        Remedy.forBlocked(name, part.activeOn(), false));
  }

  /** The failure has not happened, so it is neither stated as a fact nor to be repaired. */
  private ClusterProblem explainImaginedFailure(Effect effect, Forecast result, String node) {
    String service = effect.service();
    Optional<String> blocked =
        result
            .finalView()
            .flatMap(view -> findBlocked(view.assessment(), service))
            .map(ResourceAssessment::baseName);
    if (blocked.isPresent()) {
      return ClusterProblem.warning(
          ProblemId.NO_RECOVERY,
          blocked.get(),
          "with `on-fail: block`, the cluster would leave %s to an operator"
              .formatted(blocked.get()),
          RemedyKind.REVIEW_FAILURE_RESPONSE.of(blocked.get()));
    }
    String cause = "the cluster would then find that " + OutageFinder.causeOf(effect, result);
    return ClusterProblem.warning(
        ProblemId.NO_RECOVERY,
        service,
        cause,
        searchRemedy(service, cause, result, node)
            .orElse(RemedyKind.REVIEW_FAILURE_RESPONSE.of(service)));
  }

  private Optional<Remedy> searchRemedy(
      String service, String cause, Forecast result, String node) {
    List<String> key = List.of(service, cause);
    if (!remedies.containsKey(key) && remedies.size() < MAX_SEARCHES) {
      remedies.put(key, findRemedy(service, result.explanation(), node));
    }
    return remedies.getOrDefault(key, Optional.empty());
  }

  private static ClusterProblem explain(StalledHandover handover) {
    Remedy remedy =
        handover.isChainHalted()
            ? RemedyKind.AWAIT_CHAIN.of()
            : RemedyKind.REPAIR_FOLLOWER.of(handover.node());
    return ClusterProblem.warning(
        ProblemId.HANDOVER_STALLED, handover.node(), handover.cause(), remedy);
  }

  /** The advice of an explanation is left out, because it may concern the imagined fault. */
  private static Optional<Remedy> findRemedy(
      String service, DecisionExplanation explanation, String faultyNode) {
    return explanation.explain(service).stream()
        .flatMap(found -> found.changes().stream())
        .filter(together -> together.stream().allMatch(each -> isSafeToRemove(each, faultyNode)))
        .flatMap(together -> toRemedy(together).stream())
        .findFirst();
  }

  private static boolean isSafeToRemove(StateReference reference, String faultyNode) {
    return switch (reference.kind()) {
      case FAILURES -> !reference.name().equals(faultyNode);
      case CONSTRAINT -> true;
      case NODE_ATTRIBUTE, RESOURCE_OPTION, CLUSTER_OPTION ->
          StateReferenceCommands.isTemporarySetting(reference);
      case NODE, QUORUM, TICKET, PROMOTION_SCORE, UTILIZATION -> false;
    };
  }

  /** Returns the steps for some changes; empty if any of them has none. */
  private static Optional<Remedy> toRemedy(List<StateReference> changes) {
    List<Optional<Remedy>> steps =
        changes.stream().map(StateReferenceCommands::remedyFor).distinct().toList();
    return steps.contains(Optional.<Remedy>empty())
        ? Optional.empty()
        : steps.stream().flatMap(Optional::stream).reduce(Remedy::followedBy);
  }
}
