package dev.drover.daemon.noquorum;

import dev.drover.controller.ClaimEnforcer;
import dev.drover.controller.ClusterController;
import dev.drover.controller.gate.ActivationLimits;
import dev.drover.controller.transition.FormerStopOrder;
import dev.drover.model.status.Claim;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.protocol.NodeReport;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Corrects the state with which a node decides alone. That state lacks the starts and promotions of
 * a leader whose log did not arrive.
 */
final class UnrecordedStarts {
  private UnrecordedStarts() {}

  /** Has each service probed that the node has started, and that the state may misjudge. */
  static void probe(ClusterController controller, NodeReport report, Instant now) {
    String node = report.node();
    ActivationLimits limits = new ActivationLimits(controller.state().configuration());
    List<NodeState> nodes = controller.state().status().nodes();
    NodeState own = nodes.stream().filter(each -> each.name().equals(node)).findAny().orElse(null);
    if (own == null) {
      return;
    }
    List<Claim> all = Objects.requireNonNullElse(report.started(), List.of());
    // The state may lack a maintenance, in which people have started dependent services.
    for (ResourceHistory history : own.history()) {
      if (!all.isEmpty() && !history.mayBeActive()) {
        controller.changeStatusWithoutPlanning(
            status -> status.node(node).requestProbe(history.resource()), now);
      }
    }
    for (Claim started : all) {
      String resource = started.resource();
      Claim recorded = own.findClaim(resource);
      if (!limits.isConfigured(started.primitive())
          && own.findHistory(resource).filter(FormerStopOrder::isStoredIn).isEmpty()) {
        controller.changeStatus(
            status -> ClaimEnforcer.recordUnknown(status.node(node), own, started, all, now),
            "%s on %s: is not in this member's configuration".formatted(resource, node),
            now);
      } else if (recorded == null
          && own.findHistory(resource).filter(ResourceHistory::mayBeActive).isEmpty()) {
        // The leader had a single service stopped elsewhere before it started it here.
        List<NodeState> formerHosts =
            limits.maximum(started.primitive(), false, now) > 1
                ? List.of()
                : nodes.stream().filter(each -> each.findClaim(resource) != null).toList();
        controller.changeStatus(
            status -> moveClaim(status, started, formerHosts, status.node(node)),
            "%s on %s: may be active (this member's log lacks its start)".formatted(resource, node),
            now);
      } else if (recorded != null
          && !recorded.isPromoted()
          && limits.isPromotable(started.primitive(), now)) {
        controller.changeStatus(
            status -> status.node(node).requestProbe(resource),
            "%s on %s: is probed, because this member's log may lack a promotion"
                .formatted(resource, node),
            now);
      }
    }
  }

  private static void moveClaim(
      StatusDraft status, Claim claim, List<NodeState> formerHosts, NodeDraft own) {
    for (NodeState host : formerHosts) {
      NodeDraft former = status.node(host.name());
      former.releaseClaim(claim.resource());
      former.removeHistory(claim.resource());
    }
    own.addClaim(claim.with(claim.isPromoted(), Claim.Evidence.UNVERIFIED));
    own.removeHistory(claim.resource());
  }
}
