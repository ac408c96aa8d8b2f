package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.Refusal;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the operations that the safety gate refuses, and the nodes for which it would. */
final class SafetyGateProblems {
  private final ClusterState state;
  private final List<NodeState> nodes;
  private final Configuration configuration;
  private final List<ResourceAssessment> resources;

  SafetyGateProblems(ClusterObservation observation) {
    state = observation.state();
    nodes = state.status().nodes();
    configuration = state.configuration();
    resources = observation.decision().assessment().resources();
  }

  List<ClusterProblem> find() {
    List<ClusterProblem> problems = new ArrayList<>();
    for (NodeState node : nodes) {
      Refusal.of(node).forEach(refusal -> problems.add(describe(node.name(), refusal)));
      if (state.awaitsLostMember(node)) {
        problems.add(
            ClusterProblem.error(
                ProblemId.NODE_UNFENCED,
                node.name(),
                "%s is lost, and fencing is disabled: its services may still run there, so they start nowhere else"
                    .formatted(node.name()),
                RemedyKind.RETURN_OR_CONFIRM.of(node.name())));
      } else if (node.isTakeoverWithheld()) {
        problems.add(
            ClusterProblem.error(
                ProblemId.REACH_LOST,
                node.name(),
                "%1$s is lost, but the leader does not take over until one of its `reach` addresses answers"
                    .formatted(node.name()),
                RemedyKind.RECONNECT_OR_CONFIRM.of(node.name())));
      }
      if (node.has(NodeFlag.ONLY_ISOLATED) && node.hasLeftWithRunningResources()) {
        problems.add(
            ClusterProblem.error(
                ProblemId.NODE_UNFENCED,
                node.name(),
                "fencing has cut %s off from its storage or a network, but not its power: its signer may still sign, so that starts nowhere else"
                    .formatted(node.name()),
                RemedyKind.RETURN_OR_CONFIRM.of(node.name())));
      }
      if (node.has(NodeFlag.SPLIT_INDEX) && !node.belongsToCluster()) {
        problems.add(
            ClusterProblem.warning(
                ProblemId.NODE_UNFENCED,
                node.name(),
                "%s was lost and not fenced, so services may run there too. If it has continued alone, the changes on one member are lost when they meet again"
                    .formatted(node.name()),
                RemedyKind.RETURN_OR_CONFIRM.of(node.name())));
      }
      if (node.wentOffline()
          && node
              .claims(
                  name -> configuration.findResource(name).isPresent() && !node.isUnmanaged(name))
              .stream()
              .anyMatch(claim -> claim.evidence().isManual())
          && !node.hasLeftWithRunningResources()) {
        problems.add(
            ClusterProblem.warning(
                ProblemId.NODE_UNFENCED,
                node.name(),
                "%s was shut down while services were not managed, so they may have been started there by hand. It is fenced before one of them starts elsewhere"
                    .formatted(node.name()),
                RemedyKind.RETURN_OR_CONFIRM.of(node.name())));
      }
    }
    return problems;
  }

  private ClusterProblem describe(String node, Refusal refusal) {
    String resource = InstanceName.primitiveOf(refusal.resource());
    boolean isPromotion = refusal.task() == Task.PROMOTE;
    if (refusal.lacksEligibility(node, configuration)) {
      return ClusterProblem.error(
          ProblemId.GATE_REFUSAL,
          resource,
          "%s is not promoted on %s: the safety gate refuses that, because %2$s is not eligible (`%s`) and may lack the latest data. The cluster's rules lack the one that considers this"
              .formatted(resource, node, IneligibilityAttribute.of(resource)),
          RemedyKind.RETURN_PRIMARY
              .of(resource)
              .followedBy(RemedyKind.ACCEPT_LOST_DATA.of(node, resource)));
    }
    if (refusal.awaitsHandover()) {
      return ClusterProblem.error(
          ProblemId.GATE_REFUSAL,
          resource,
          "%s is not %s on %s: the safety gate refuses that, because its handover is not complete. The cluster's rules lack or override those of the handover, so its follower may not run there"
              .formatted(resource, isPromotion ? "promoted" : "started", node),
          RemedyKind.RESTORE_SAFETY_RULE.of());
    }
    String text =
        "%s is not %s on %s: the safety gate refuses that, because it may be %s on %s"
            .formatted(
                resource,
                isPromotion ? "promoted" : "started",
                node,
                isPromotion ? "promoted" : "active",
                ProblemText.join(refusal.holders()));
    for (NodeState holder : nodes) {
      if (refusal.holders().contains(holder.name()) && !holder.belongsToCluster()) {

        return ClusterProblem.error(
            ProblemId.GATE_REFUSAL, resource, text, RemedyKind.RETURN_OR_CONFIRM.of(holder.name()));
      }
    }

    Optional<String> formerName = findFormerName(resource, refusal);
    if (formerName.isPresent()) {
      return ClusterProblem.error(
          ProblemId.GATE_REFUSAL,
          resource,
          text + " under the former name " + formerName.get(),
          RemedyKind.RELEASE_FORMER_CLAIM.of(formerName.get()));
    }
    return ClusterProblem.error(
        ProblemId.GATE_REFUSAL, resource, text, RemedyKind.RELEASE_CLAIM.of(resource));
  }

  /** Returns a removed resource that has failed, if the refused one has no claim of its own. */
  private Optional<String> findFormerName(String resource, Refusal refusal) {
    List<NodeState> holders =
        nodes.stream().filter(node -> refusal.holders().contains(node.name())).toList();
    if (holders.stream().anyMatch(node -> !node.claims(resource::equals).isEmpty())) {
      return Optional.empty();
    }
    return holders.stream()
        .flatMap(node -> node.claims(this::isRemoved).stream())
        .filter(claim -> claim.evidence() == Claim.Evidence.FAILED)
        .map(Claim::primitive)
        .findFirst();
  }

  private boolean isRemoved(String primitive) {
    return resources.stream()
        .filter(ResourceAssessment::removed)
        .flatMap(ResourceAssessment::primitives)
        .anyMatch(removed -> removed.baseName().equals(primitive));
  }
}
