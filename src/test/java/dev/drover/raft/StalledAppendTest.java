package dev.drover.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.levels.TestLevel;
import dev.drover.raft.AppendException.NotLeaderAppendException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests an append that stalls inside Ratis, after the replica has checked its term. */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class StalledAppendTest {
  private static final String BEFORE_APPEND = "RaftServerImpl.appendTransaction";
  private static final String STALLED_ENTRY = "stalled entry";

  @TempDir Path root;

  private final CompletableFuture<Void> stalled = new CompletableFuture<>();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();

  @AfterEach
  void endStall() {
    resumed.complete(null);
    CodeInjectionForTesting.remove(BEFORE_APPEND);
  }

  @Test
  void leaderThatWasElectedAgainMeanwhileRejectsTheEntryAndKeepsLeading() throws Exception {
    CodeInjectionForTesting.put(BEFORE_APPEND, this::stall);
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode other = cluster.followers().get(0);
      EpochAndTerm formerTerm = leader.leadershipListener.epochAndTerm().orElseThrow();
      CompletableFuture<AppendResult> append =
          CompletableFuture.completedFuture(STALLED_ENTRY.getBytes(UTF_8))
              .thenComposeAsync(entry -> leader.replica().appendInTerm(formerTerm, entry));
      stalled.get(15, SECONDS);
      transferLeadership(cluster, leader, other);
      other.appendAndWait("one");
      transferLeadership(cluster, other, leader);
      EpochAndTerm term = leader.leadershipListener.epochAndTerm().orElseThrow();

      resumed.complete(null);

      ExecutionException failure =
          assertThrows(ExecutionException.class, () -> append.get(15, SECONDS));
      assertInstanceOf(NotLeaderAppendException.class, failure.getCause());
      leader.replica().appendInTerm(term, "two".getBytes(UTF_8)).get(15, SECONDS);
      other.awaitEntries(List.of("one", "two"));
    }
  }

  /** Ratis calls this for the appends of all tests in this process. */
  private boolean stall(Object server, Object client, Object... arguments) {
    RaftClientRequest request = (RaftClientRequest) arguments[0];
    if (request.getMessage().getContent().toStringUtf8().equals(STALLED_ENTRY)) {
      stalled.complete(null);
      resumed.orTimeout(60, SECONDS).join();
    }
    return true;
  }

  private static void transferLeadership(TestCluster cluster, TestNode from, TestNode to)
      throws Exception {
    from.replica().transferLeadership(Set.of(to.name())).get(15, SECONDS);
    from.awaitNotification("follows " + to.name());
    cluster.changeSignal.await(to.name() + " leads", to::leads);
  }
}
