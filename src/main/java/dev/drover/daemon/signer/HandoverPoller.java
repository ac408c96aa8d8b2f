package dev.drover.daemon.signer;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.ClockComparison;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.protocol.MemberRequest;
import java.time.Duration;
import java.time.Instant;

/**
 * Asks for what a handover needs, while this member leads: the clocks of the nodes, and the newest
 * block of the node on which a signer waits. The wait then does not depend on the interval of a
 * check. On the event loop only.
 */
public final class HandoverPoller {
  /** Gives a read in each second, even if a request is delayed a little. */
  private static final Duration INTERVAL = Duration.ofMillis(750);

  private final CommandDependencies dependencies;
  private final NodeContext context;
  private final ClockComparison clocks;

  public HandoverPoller(CommandDependencies dependencies, ClockComparison clocks) {
    this.clocks = clocks;
    this.dependencies = dependencies;
    this.context = dependencies.context();
  }

  /** Sends the requests from now on. */
  public void start() {
    context.loop().repeat(INTERVAL, this::sendRequests);
  }

  private void sendRequests() {
    ActiveLeader leader = dependencies.leadershipManager().activeLeader();
    clocks.poll(leader);
    if (leader == null) {
      return;
    }
    for (HandoverWait wait : leader.handoverWaits()) {
      if (isBlockDue(wait) && dependencies.membership().reachableNodes().contains(wait.node())) {
        SignerConfig.in(leader.state().configuration()).stream()
            .filter(signer -> signer.resource().equals(wait.resource()))
            .forEach(
                signer -> send(wait.node(), new MemberRequest.ReadBlockTime(signer.attribute())));
      }
    }
  }

  /** A wrong clock or block time can put an end years ahead. */
  private boolean isBlockDue(HandoverWait wait) {
    Instant now = context.clock().instant();
    Instant end = wait.endedAt();
    return end != null && end.isBefore(now.plus(HandoverWait.LIMIT)) && !wait.isOverdue(now);
  }

  private void send(String node, MemberRequest request) {
    dependencies
        .messaging()
        .pendingRequests()
        .send(node, request.sentFor(context.node()), response -> {});
  }
}
