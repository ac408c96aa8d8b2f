package dev.drover.daemon.command.nodes;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.leader.EligibilityKeeper;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.membership.VoterReachability;
import dev.drover.daemon.pair.PowerOffConfirmation;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.ConfirmPoweredOff;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles an operator's confirmation that a node is off while this member leads. On the event loop
 * only.
 */
public final class FencingConfirmationHandler {

  private final NodeContext context;
  private final OpenLog log;
  private final VoterReachability voters;
  private final ReachableNodes reachableNodes;
  private final FencingService fencingService;
  private final EligibilityKeeper eligibility;

  public FencingConfirmationHandler(
      NodeContext context,
      OpenLog log,
      VoterReachability voters,
      ReachableNodes reachableNodes,
      FencingService fencingService,
      EligibilityKeeper eligibility) {
    this.context = context;
    this.log = log;
    this.voters = voters;
    this.reachableNodes = reachableNodes;
    this.fencingService = fencingService;
    this.eligibility = eligibility;
  }

  /** Marks the node as down. A member that no site file names any more also loses its vote. */
  public void confirm(ConfirmPoweredOff command, LeaderCommandContext request) {
    String node = command.node();
    boolean isUnlistedVoter = voters.isUnlistedVoter(node);
    boolean isConfigured = request.state().configuration().findNode(node).isPresent();
    boolean isNode = !isUnlistedVoter || isConfigured;
    if (isNode) {
      NameCheck.checkNode(request.state().configuration(), node);
      PowerOffConfirmation.requireUnreachable(node, reachableNodes);
    }
    if (command.isLossAccepted()) {
      eligibility.lossAccepted();
    }
    if (isNode) {
      markDown(node, request);
    }
    Consumer<String> finish =
        isUnlistedVoter ? text -> removeVote(node, text, request) : request::respondOnceCommitted;
    if (command.isLossAccepted()) {
      eligibility.explainVoiding(finish);
    } else {
      finish.accept("");
    }
  }

  private void markDown(String node, LeaderCommandContext request) {
    String by = request.requestedBy();
    fencingService.confirmNodeOff(node, by);
    request
        .leader()
        .recordFencing(
            new FencingRecord(
                node, "off", true, by, "confirmed by an operator", context.currentTimeMillis()));
    request
        .leader()
        .clusterController()
        .nodeConfirmedOff(
            node,
            status -> FencingEffects.markDown(status.node(node)),
            EventLine.command(by, by + " confirms that " + node + " is down"),
            true,
            context.clock().instant());
  }

  private void removeVote(String node, String note, LeaderCommandContext request) {
    var unused =
        Objects.requireNonNull(log.replica())
            .remove(node)
            .whenComplete((done, problem) ->
                context.loop().execute(() -> request.respond(response(node, note, problem))));
  }

  private static CommandResponse response(String node, String note, @Nullable Throwable problem) {
    return problem == null
        ? CommandResponse.ok((node + " no longer has a vote\n" + note).strip())
        : CommandResponse.unavailable(node + " keeps its vote: " + problem.getMessage());
  }
}
