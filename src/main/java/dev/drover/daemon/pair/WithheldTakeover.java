package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Removes {@link NodeFlag#TAKEOVER_WITHHELD} once the leader has a network again, and the other
 * member has had the time to reconnect. The flag stays if the configuration permits no takeover. On
 * the event loop only.
 *
 * <p>While the flag is set, the leader may still stop a service that is ordered after one on the
 * lost member.
 */
final class WithheldTakeover {
  private final NodeContext context;
  private final LeadershipManager leadershipManager;
  private final NetworkCheck networkCheck;

  /** Identifies the present wait for the network; null if there is none. */
  private @Nullable Object presentWait;

  WithheldTakeover(
      NodeContext context, LeadershipManager leadershipManager, NetworkCheck networkCheck) {
    this.context = context;
    this.leadershipManager = leadershipManager;
    this.networkCheck = networkCheck;
  }

  /** Begins or ends the wait for the network. Called once a second. */
  void check() {
    if (findLostMember().isEmpty()) {
      presentWait = null;
    } else if (presentWait == null) {
      Object wait = new Object();
      presentWait = wait;
      networkCheck.runAfterOutage(() -> wait.equals(presentWait), () -> takeOver(wait));
    }
  }

  private Optional<String> findLostMember() {
    return Optional.ofNullable(leadershipManager.activeLeader()).stream()
        .map(ActiveLeader::state)
        .filter(state -> SafeToRunTwice.permitsTakeover(state.configuration()))
        .flatMap(state -> state.status().nodes().stream())
        .filter(NodeState::isTakeoverWithheld)
        .map(NodeState::name)
        .findFirst();
  }

  private void takeOver(Object wait) {
    if (!wait.equals(presentWait)) {
      return;
    }
    presentWait = null;
    ActiveLeader leader = leadershipManager.activeLeader();
    String member = findLostMember().orElse(null);
    if (leader != null && member != null) {
      leader
          .clusterController()
          .changeStatus(
              status -> status.node(member).remove(NodeFlag.TAKEOVER_WITHHELD),
              "%s: still lost, although %s has a network again".formatted(member, context.node()),
              context.clock().instant());
    }
  }
}
