package dev.drover.raft.ratis;

import dev.drover.format.DaemonThreads;
import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendResult;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.RaftMember;
import dev.drover.raft.RaftSettings;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.engine.RaftNode;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.ratis.RatisStateMachine.IndexedStateMachine;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One member's open log in Ratis. Requests that wait for other members run in their own threads.
 */
final class RatisNode implements RaftNode {
  /** Far more than closing a group takes on a working disk. */
  private static final Duration GROUP_CLOSE_TIMEOUT = Duration.ofSeconds(30);

  private final RaftSettings settings;
  private final LogFolder folder;
  private final Listener listener;
  private final PendingAppends pendingAppends;
  private final RatisServer server;
  private final ReplicationLinkFailover linkFailover;
  private final CommitMarkWriter commitMark;
  private final ExecutorService requestThreads;
  private volatile @Nullable RatisGroupView group;

  @FunctionalInterface
  private interface BlockingRequest {
    void send(RatisGroupView openGroup) throws IOException;
  }

  RatisNode(
      ReplicaDependencies dependencies,
      TlsCredentials credentials,
      LogFolder folder,
      LogOrigin origin,
      Listener listener)
      throws IOException {
    this.settings = dependencies.settings();
    this.folder = folder;
    this.listener = listener;
    this.pendingAppends = new PendingAppends(settings);
    IndexedStateMachine stateMachine = new IndexedStateMachine(dependencies.stateMachine());
    this.server =
        new RatisServer(
            dependencies,
            credentials,
            folder,
            origin,
            listener,
            () -> new RatisStateMachine(stateMachine, listener, pendingAppends::admit));
    this.group = server.group(origin.logIdentity());
    this.linkFailover =
        new ReplicationLinkFailover(dependencies, server, this::group, listener.elections());
    this.commitMark = new CommitMarkWriter(dependencies.self().name(), folder, this::group);
    this.requestThreads =
        Executors.newCachedThreadPool(
            DaemonThreads.named("raft-changes-" + dependencies.self().name()));
  }

  @Override
  public @Nullable RatisGroupView group() {
    return group;
  }

  @Override
  public CompletableFuture<AppendResult> append(byte[] entry, @Nullable EpochAndTerm requiredTerm) {
    RatisGroupView openGroup = group;
    return openGroup == null
        ? CompletableFuture.failedFuture(new NotLeaderAppendException(null))
        : pendingAppends.append(server, openGroup, entry, requiredTerm);
  }

  @Override
  public CompletableFuture<Void> setVoters(List<RaftMember> voters) {
    return send(group, openGroup -> server.setMembers(openGroup, voters));
  }

  @Override
  public CompletableFuture<Void> transferLeadership(RaftMember successor) {
    long timeout = listener.elections().roundTime().toMillis();
    return send(group, openGroup -> server.transferLeadership(openGroup, successor, timeout));
  }

  @Override
  public CompletableFuture<Void> stepDown() {
    long timeout = settings.maxElectionTimeout().toMillis();
    return send(group, openGroup -> server.transferLeadership(openGroup, null, timeout));
  }

  private CompletableFuture<Void> send(
      @Nullable RatisGroupView openGroup, BlockingRequest request) {
    if (openGroup == null) {
      return CompletableFuture.failedFuture(new IOException("the log is closed"));
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    try {
      requestThreads.execute(() -> {
        try {
          request.send(openGroup);
          done.complete(null);
        } catch (IOException | RuntimeException e) {
          done.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      done.completeExceptionally(new IOException("the log is closed", e));
    }
    return done;
  }

  @Override
  public void continueAsCopy(LogOrigin origin) throws IOException {
    RatisGroupView previous = Objects.requireNonNull(group);
    group = null;
    listener.leaderChanged();
    CompletableFuture<Void> closed = send(previous, server::closeGroup);
    // From here on the old group acknowledges nothing, and Ratis needs about 1 s for the rest.
    CompletableFuture.anyOf(previous.stateMachine().closed(), closed)
        .orTimeout(GROUP_CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
    group = server.addSingleMemberGroup(SurvivorLog.copyLog(folder, origin, closed));
    var unused = closed.thenRun(() -> SurvivorLog.deleteOldLog(folder, previous.logIdentity()));
  }

  @Override
  public List<String> missingListenAddresses() {
    return server.missingListenAddresses();
  }

  @Override
  public void close() throws IOException {
    commitMark.close();
    group = null;
    linkFailover.close();
    requestThreads.shutdown();
    server.close();
  }
}
