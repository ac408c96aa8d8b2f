package dev.drover.raft.ratis;

import dev.drover.raft.AppendException;
import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendException.TooManyAppendsException;
import dev.drover.raft.AppendException.UncertainAppendException;
import dev.drover.raft.AppendResult;
import dev.drover.raft.RaftSettings;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.jspecify.annotations.Nullable;

/** Limits the number of pending appends, and remembers which of them reached the local log. */
final class PendingAppends {
  private final RaftSettings settings;
  private final Semaphore permits;
  private final Set<Long> callsInLog = ConcurrentHashMap.newKeySet();

  PendingAppends(RaftSettings settings) {
    this.settings = settings;
    this.permits = new Semaphore(settings.maxPendingAppends());
  }

  /** Records that an append is in the local log, so that it may be committed from now on. */
  void markInLog(long callId) {
    callsInLog.add(callId);
  }

  CompletableFuture<AppendResult> append(
      RatisServer ratisServer, RatisGroupView group, byte[] entry) {
    if (!permits.tryAcquire()) {
      return CompletableFuture.failedFuture(
          new TooManyAppendsException(settings.maxPendingAppends()));
    }
    long callId = ratisServer.nextCallId();
    CompletableFuture<RaftClientReply> replyFuture;
    try {
      replyFuture = ratisServer.append(group, callId, entry);
    } catch (IOException | RuntimeException e) {
      replyFuture = CompletableFuture.failedFuture(e);
    }
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    replyFuture.whenComplete(
        (reply, failure) -> {
          boolean mayBeCommitted = callsInLog.remove(callId);
          permits.release();
          if (failure == null && reply.isSuccess()) {
            result.complete(
                new AppendResult(
                    reply.getLogIndex(), reply.getMessage().getContent().toByteArray()));
          } else {
            Throwable cause = failure == null ? reply.getException() : failure;
            result.completeExceptionally(
                mayBeCommitted
                    ? new UncertainAppendException(String.valueOf(cause))
                    : toAppendException(cause));
          }
        });
    return result;
  }

  private AppendException toAppendException(@Nullable Throwable cause) {
    Throwable rootCause =
        cause instanceof CompletionException && cause.getCause() != null ? cause.getCause() : cause;
    if (rootCause instanceof ResourceUnavailableException) {
      return new TooManyAppendsException(settings.maxPendingAppends());
    }
    return rootCause instanceof org.apache.ratis.protocol.exceptions.NotLeaderException notLeader
            && notLeader.getSuggestedLeader() != null
        ? new NotLeaderAppendException(notLeader.getSuggestedLeader().getId().toString())
        : new NotLeaderAppendException(null);
  }
}
