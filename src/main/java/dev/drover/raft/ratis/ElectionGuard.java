package dev.drover.raft.ratis;

import dev.drover.raft.LogPosition;
import dev.drover.raft.engine.RaftNode;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Stands between Ratis and its transport, and fails the vote requests that the listener refuses. It
 * is a proxy because Ratis has no interceptor for the requests that it sends. It also passes
 * received snapshots to {@link SnapshotInstallation}.
 */
final class ElectionGuard implements InvocationHandler {
  static final String LISTENER_KEY = "drover.listener";

  private final Object target;
  private final RaftNode.Listener listener;

  ElectionGuard(Object target, RaftNode.Listener listener) {
    this.target = target;
    this.listener = listener;
  }

  static <T> T wrap(Class<T> type, T target, RaftNode.Listener listener) {
    ElectionGuard guard = new ElectionGuard(target, listener);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, guard));
  }

  static GrpcServicesImpl unwrap(RaftServerRpc transport) {
    return (GrpcServicesImpl) ((ElectionGuard) Proxy.getInvocationHandler(transport)).target;
  }

  @Override
  public Object invoke(Object proxy, Method method, Object @Nullable [] args) throws Throwable {
    Object request = args == null ? null : args[0];
    if (request instanceof AppendEntriesRequestProto append) {
      // Ratis caps the commit index of the request at what this member has been sent.
      long committed =
          append.getCommitInfosList().stream()
              .mapToLong(known -> known.getCommitIndex())
              .reduce(append.getLeaderCommit(), Math::max);
      listener.beforeAppend(
          ProtoUtils.toRaftGroupId(append.getServerRequest().getRaftGroupId()).getUuid(),
          new LogPosition(append.getLeaderTerm(), committed));
    } else if (request instanceof RequestVoteRequestProto vote) {
      var last = vote.getCandidateLastEntry();
      boolean isTooEarly = vote.getPreVote() && listener.elections().isAwaitingResult();
      if (isTooEarly || !listener.mayElect(new LogPosition(last.getTerm(), last.getIndex()))) {
        if (target instanceof RaftServerRpc) {
          // A sole voter that was adding the second wins unless that one rejects it.
          var rejection = RequestVoteReplyProto.newBuilder();
          rejection.getServerReplyBuilder().setReplyId(vote.getServerRequest().getReplyId());
          return rejection.build();
        }
        throw new IOException(
            isTooEarly ? "an election is in progress" : "the candidate may lack committed entries");
      }
    } else if (request instanceof InstallSnapshotRequestProto snapshot
        && target instanceof RaftServer server) {
      return SnapshotInstallation.receive(server, snapshot);
    }
    try {
      return method.invoke(target, args);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
