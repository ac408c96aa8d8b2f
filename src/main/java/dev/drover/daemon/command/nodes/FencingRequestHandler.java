package dev.drover.daemon.command.nodes;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.model.NodeKind;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.FenceNode;
import dev.drover.protocol.OperatorRequest.ShowFencingResult;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Has a node fenced for an operator, and reports the result. On the event loop only. */
public final class FencingRequestHandler {

  private final CommandDependencies dependencies;
  private final NodeProtocolVersions versions;
  private final NodeStopHandler nodeStops;

  public FencingRequestHandler(
      CommandDependencies dependencies, NodeProtocolVersions versions, NodeStopHandler nodeStops) {
    this.dependencies = dependencies;
    this.versions = versions;
    this.nodeStops = nodeStops;
  }

  /** Records the request, unless it would take effect only at some later time. */
  public void fence(FenceNode command, LeaderCommandContext request) {
    String node = command.node();
    NameCheck.checkNode(request.state().configuration(), node);
    String obstacle =
        versions
            .findRefusal(dependencies.context().site().memberNames())
            .orElseGet(() -> findObstacle(command, request));
    if (!obstacle.isEmpty()) {
      request.reject(node + " is not fenced: " + obstacle);
      return;
    }
    Instant now = dependencies.context().clock().instant();
    request.changeStatus(
        status -> RequestedFencing.add(status.node(node), request.requestedBy(), now),
        "%s: requested the fencing of %s".formatted(request.requestedBy(), node),
        now);
    request.respondOnceCommitted("");
  }

  private String findObstacle(FenceNode command, LeaderCommandContext request) {
    String node = command.node();
    ClusterAssessment assessment = decide(request.state()).assessment();
    NodeAssessment target = assessment.findNode(node).orElse(null);
    if (target == null || request.state().status().findNode(node).isEmpty()) {
      return "it has never joined the cluster";
    } else if (target.kind() == NodeKind.GUEST) {
      return "it is a guest node\nhint: restart the resource that hosts it";
    } else if (!target.online() && target.uncleanReason() == null) {
      return "it is offline already";
    } else if (!command.isForced() && !nodeStops.hasQuorumWithout(List.of(node), request)) {
      return "the cluster would have no quorum without it%s%nhint: use `--force` to fence it anyway"
          .formatted(nodeStops.describeMissingVotes(List.of(node)));
    }
    for (ClusterAssessment.NodeProblem problem : assessment.nodeProblems()) {
      RemedyKind remedy = problem.remedy();
      if (problem.id() == ProblemId.FENCING_DEVICE_MISSING
          && problem.nodes().contains(node)
          && remedy != null) {
        return "no usable device or watchdog can fence it\nhint: " + remedy.of(node).advice();
      }
    }
    StatusDraft requested = new StatusDraft(request.state());
    RequestedFencing.add(
        requested.node(node), request.requestedBy(), dependencies.context().clock().instant());
    return decide(requested.toState()).transition().executedActions().stream()
            .filter(action -> action.kind() == ExecutorKind.FENCE && node.equals(action.node()))
            .allMatch(FencingEffects::isUnfencing)
        ? "the rules do not allow it\nhint: fencing needs `fencing-enabled`, a device or watchdog, and a managed resource"
        : "";
  }

  private Decision decide(ClusterState state) {
    return dependencies
        .rules()
        .planner()
        .plan(state, dependencies.context().clock().instant())
        .decision();
  }

  /** Reports what is committed. */
  public void showResult(ShowFencingResult command, LeaderCommandContext request) {
    String name = command.node();
    var committed = dependencies.replicatedState().current();
    NodeState node =
        committed
            .state()
            .status()
            .findNode(name)
            .orElseThrow(() -> new IllegalArgumentException(name + " is not in the cluster"));
    Optional<FencingRecord> latest =
        committed.snapshot().fencingRecords().stream()
            .filter(record -> record.target().equals(name))
            .reduce((earlier, later) -> later);
    String reason = latest.map(FencingRecord::reason).orElse("");
    if (!node.has(NodeFlag.FENCING_REQUESTED)) {
      request.respondOnceCommitted(
          name + (node.shouldBeUp() ? " has rebooted" : " was fenced: " + reason));
    } else if (!node.attributes().containsKey(RequestedFencing.ATTRIBUTE)) {
      request.reject(
          latest.filter(record -> !record.succeeded()).isPresent()
              ? "fencing %s failed, and the request is withdrawn: %s".formatted(name, reason)
              : name + " was not fenced: the request was withdrawn, or the node has shut down");
    } else {
      request.respond(CommandResponse.unavailable("fencing has not ended"));
    }
  }
}
