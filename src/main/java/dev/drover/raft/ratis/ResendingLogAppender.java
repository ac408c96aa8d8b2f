package dev.drover.raft.ratis;

import dev.drover.raft.engine.RaftNode;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log to one follower, and sends entries again if the response to them was lost.
 *
 * <p>Ratis by itself continues after the last entry that it has sent. The follower has this entry,
 * but its responses to heartbeats do not say so. So the entry would be committed only together with
 * the next one. A new leader waits for its first entry and appends no other, so it would wait
 * forever.
 */
final class ResendingLogAppender extends GrpcLogAppender {
  private static final long NONE = -1;

  /** The entries that were sent and may not be acknowledged. */
  private long firstSentIndex = NONE;

  private long lastSentIndex = NONE;

  private @Nullable Timestamp lastSentAt;

  private ResendingLogAppender(
      RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
    super(leader, state, follower);
  }

  @Override
  public GrpcServicesImpl getServerRpc() {
    return ElectionGuard.unwrap(getServer().getRaftServer().getServerRpc());
  }

  /** Ratis calls this before each request, while it holds its lock. */
  @Override
  public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (isResponseLost()) {
      long resendIndex = Math.max(firstSentIndex, getFollower().getMatchIndex() + 1);
      getFollower().setNextIndex(Math.min(resendIndex, getFollower().getNextIndex()));
    }
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
    if (request != null && request.getEntriesCount() > 0) {
      long firstIndex = request.getEntries(0).getIndex();
      firstSentIndex = isAcknowledged() ? firstIndex : Math.min(firstSentIndex, firstIndex);
      lastSentIndex = request.getEntries(request.getEntriesCount() - 1).getIndex();
      lastSentAt = Timestamp.currentTime();
    }
    return request;
  }

  private boolean isAcknowledged() {
    return lastSentIndex <= getFollower().getMatchIndex();
  }

  /**
   * Checks whether the follower has responded to a later heartbeat, and no response to the entries
   * is pending.
   */
  private boolean isResponseLost() {
    return lastSentAt != null
        && !isAcknowledged()
        && !hasPendingDataRequests()
        && getHeartbeatWaitTimeMs() <= 0
        && getFollower().getLastRespondedAppendEntriesSendTime().compareTo(lastSentAt) > 0;
  }

  /** Makes Ratis use this appender and the guard. Ratis creates the type from its class name. */
  static final class ResendingRpcType implements RpcType {
    @Override
    public String name() {
      return ResendingRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return new GrpcFactory(parameters) {
        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
          var listener = parameters.getNonNull(ElectionGuard.LISTENER_KEY, RaftNode.Listener.class);
          RaftServer guarded = ElectionGuard.wrap(RaftServer.class, server, listener);
          GrpcServices transport =
              RatisProperties.withVoteTimeout(
                  server.getProperties(), () -> super.newRaftServerRpc(guarded));
          return ElectionGuard.wrap(GrpcServices.class, transport, listener);
        }

        @Override
        public LogAppender newLogAppender(
            RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
          return new ResendingLogAppender(leader, state, follower);
        }
      };
    }
  }
}
