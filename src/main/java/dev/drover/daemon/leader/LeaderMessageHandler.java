package dev.drover.daemon.leader;

import dev.drover.daemon.messaging.MessageHandlers;
import dev.drover.protocol.ClusterMessage;

/** Passes messages for the leader on if this member leads. On the event loop only. */
public final class LeaderMessageHandler {

  private final LeadershipManager leadershipManager;
  private final LeadershipTransfer leadershipTransfer;

  public LeaderMessageHandler(
      LeadershipManager leadershipManager, LeadershipTransfer leadershipTransfer) {
    this.leadershipManager = leadershipManager;
    this.leadershipTransfer = leadershipTransfer;
  }

  /** Registers a handler for each type of message that only a leader handles. */
  public void registerWith(MessageHandlers handlers) {
    register(
        handlers,
        ClusterMessage.NodeReportMessage.class,
        (leader, from, message) -> leader.reported(message.report()));
    register(
        handlers,
        ClusterMessage.OperationResultMessage.class,
        (leader, from, message) -> leader.resultReceived(from, message.report()));
    register(
        handlers,
        ClusterMessage.LeaseRequest.class,
        (leader, from, message) -> leader.leaseRequested(message));
    register(
        handlers,
        ClusterMessage.ShutdownRequest.class,
        (leader, from, message) -> leadershipTransfer.shutdownRequested(leader, message.node()));
    register(
        handlers, ClusterMessage.FencingResultMessage.class, LeaderMessageHandler::fencingEnded);
  }

  @FunctionalInterface
  private interface Handler<M extends ClusterMessage> {
    void handle(ActiveLeader leader, String from, M message);
  }

  private <M extends ClusterMessage> void register(
      MessageHandlers handlers, Class<M> type, Handler<M> handler) {
    handlers.register(
        type,
        (from, connection, message) -> {
          ActiveLeader leader = leadershipManager.activeLeader();
          if (leader != null) {
            handler.handle(leader, from.name(), message);
          }
        });
  }

  private static void fencingEnded(
      ActiveLeader leader, String from, ClusterMessage.FencingResultMessage message) {
    if (message.assignment().token().isSameTerm(leader.token())) {
      leader.devicesEnded(message);
    }
    // A leader that restarted in the same term does not know the fencing that it requested before.
    leader.fencedForPreviousLeader(from, message);
  }
}
