package dev.drover.daemon.signer;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.protocol.Capability;
import dev.drover.protocol.MemberRequest;
import java.time.Duration;

/**
 * Has the node on which a signer waits read its newest block, while this member leads. A handover
 * then does not wait for the interval of a check. On the event loop only.
 */
public final class AwaitedBlockPoller {
  /** Gives a read in each second, even if a request is delayed a little. */
  private static final Duration INTERVAL = Duration.ofMillis(750);

  private final CommandDependencies dependencies;
  private final NodeContext context;

  public AwaitedBlockPoller(CommandDependencies dependencies) {
    this.dependencies = dependencies;
    this.context = dependencies.context();
  }

  /** Sends the requests from now on. */
  public void start() {
    context.loop().repeat(INTERVAL, this::sendRequests);
  }

  private void sendRequests() {
    ActiveLeader leader = dependencies.leadershipManager().activeLeader();
    if (leader == null) {
      return;
    }
    for (HandoverWait wait : leader.handoverWaits()) {
      if (wait.endedAt() != null
          && !wait.isOverdue(context.clock().instant())
          && canAsk(wait.node())) {
        SignerConfig.in(leader.state().configuration()).stream()
            .filter(signer -> signer.resource().equals(wait.resource()))
            .forEach(
                signer -> send(wait.node(), new MemberRequest.ReadBlockTime(signer.attribute())));
      }
    }
  }

  private boolean canAsk(String node) {
    return dependencies.membership().reachableNodes().contains(node)
        && dependencies
            .messaging()
            .protocolVersions()
            .isUnderstoodBy(node, Capability.EXTRA_BLOCK_READS);
  }

  private void send(String node, MemberRequest request) {
    dependencies
        .messaging()
        .pendingRequests()
        .send(node, request.sentFor(context.node()), response -> {});
  }
}
