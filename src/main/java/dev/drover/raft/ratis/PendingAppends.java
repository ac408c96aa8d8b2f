package dev.drover.raft.ratis;

import dev.drover.raft.AppendException;
import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendException.TooManyAppendsException;
import dev.drover.raft.AppendException.UncertainAppendException;
import dev.drover.raft.AppendResult;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.RaftSettings;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.jspecify.annotations.Nullable;

/** Limits the number of pending appends, and remembers which of them reached the local log. */
final class PendingAppends {
  private final RaftSettings settings;
  private final Semaphore permits;
  private final Set<Long> callsInLog = ConcurrentHashMap.newKeySet();

  /** The checks of the appends that require a term, by call id. */
  private final Map<Long, BooleanSupplier> termChecks = new ConcurrentHashMap<>();

  PendingAppends(RaftSettings settings) {
    this.settings = settings;
    this.permits = new Semaphore(settings.maxPendingAppends());
  }

  /**
   * Records that an append enters the local log, so that it may be committed from now on.
   *
   * @return false if the append must be rejected, because its term has ended
   */
  boolean admit(long callId) {
    BooleanSupplier isInTerm = termChecks.get(callId);
    if (isInTerm != null && !isInTerm.getAsBoolean()) {
      return false;
    }
    callsInLog.add(callId);
    return true;
  }

  CompletableFuture<AppendResult> append(
      RatisServer ratisServer,
      RatisGroupView group,
      byte[] entry,
      @Nullable EpochAndTerm requiredTerm) {
    if (!permits.tryAcquire()) {
      return CompletableFuture.failedFuture(
          new TooManyAppendsException(settings.maxPendingAppends()));
    }
    long callId = ratisServer.nextCallId();
    if (requiredTerm != null) {
      termChecks.put(callId, () -> group.ownTerm().equals(Optional.of(requiredTerm)));
    }
    CompletableFuture<RaftClientReply> replyFuture;
    try {
      replyFuture = ratisServer.append(group, callId, entry);
    } catch (IOException | RuntimeException e) {
      replyFuture = CompletableFuture.failedFuture(e);
    }
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    replyFuture.whenComplete((reply, failure) -> {
      boolean mayBeCommitted = callsInLog.remove(callId);
      termChecks.remove(callId);
      permits.release();
      if (failure == null && reply.isSuccess()) {
        result.complete(
            new AppendResult(reply.getLogIndex(), reply.getMessage().getContent().toByteArray()));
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
