package dev.drover.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendException.UncertainAppendException;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(TestCluster.LOCK)
class TwoMemberClusterTest {
  @TempDir Path root;

  @Test
  void appendNeedsBothMembers() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode other = cluster.followers().get(0);
      leader.appendAndWait("one");
      other.awaitEntries(List.of("one"));
      other.stop();
      CompletableFuture<AppendResult> two = leader.append("two");
      ExecutionException end = assertThrows(ExecutionException.class, () -> two.get(10, SECONDS));
      // on a busy machine the leader may already have noticed that it is alone
      assertTrue(
          end.getCause() instanceof UncertainAppendException
              || end.getCause() instanceof NotLeaderAppendException,
          () -> "unexpected: " + end.getCause());
      leader.awaitNotification("follows null");
      assertEquals(List.of("one"), leader.stateMachine.entries());
    }
  }

  @Test
  void survivorContinuesAloneAndOtherMemberRejoinsEmpty() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode survivor = cluster.leader();
      TestNode fenced = cluster.followers().get(0);
      survivor.appendAndWait("one");
      EpochAndTerm before = survivor.leadershipListener.epochAndTerm().orElseThrow();
      fenced.stop();

      assertEquals(Optional.empty(), survivor.replica().continueAloneProblem());
      LogIdentity logIdentity = survivor.replica().continueAlone(fenced.member.name(), false);
      survivor.awaitNotification("leads 2");
      survivor.appendAndWait("two");
      assertEquals(2, logIdentity.epoch());
      assertEquals(Optional.of(logIdentity), new LogFolder(survivor.folder).readIdentity());
      assertTrue(survivor.leadershipListener.epochAndTerm().orElseThrow().compareTo(before) > 0);
      assertEquals(List.of(survivor.member), survivor.replica().members());
      assertEquals(List.of("one", "two"), survivor.stateMachine.entries());

      assertEquals(1, new LogFolder(fenced.folder).readIdentity().orElseThrow().epoch());
      new LogFolder(fenced.folder).delete();
      assertEquals(Optional.empty(), new LogFolder(fenced.folder).readIdentity());
      fenced.join(logIdentity);
      survivor.replica().addMember(fenced.member).get(10, SECONDS);
      fenced.awaitEntries(List.of("one", "two"));
      survivor.appendAndWait("three");
      fenced.awaitEntries(List.of("one", "two", "three"));
      assertEquals(2, survivor.replica().members().size());

      survivor.stop();
      assertEquals(Optional.empty(), fenced.replica().continueAloneProblem());
      assertEquals(3, fenced.replica().continueAlone(survivor.member.name(), false).epoch());
      fenced.awaitNotification("leads 3");
      fenced.appendAndWait("four");
      assertEquals(List.of("one", "two", "three", "four"), fenced.stateMachine.entries());
      assertFalse(survivor.isRunning());
    }
  }

  @Test
  void memberBootedAloneMayNotContinueAlone() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode one = cluster.leader();
      TestNode other = cluster.followers().get(0);
      one.appendAndWait("one");
      other.awaitEntries(List.of("one"));
      cluster.close();

      one.open();
      one.awaitNotification("follows null");
      assertEquals(
          Optional.of(
              "no contact with `"
                  + other.member.name()
                  + "` since this machine was booted; maybe it has continued alone before"),
          one.replica().continueAloneProblem());
      assertThrows(
          IllegalStateException.class,
          () -> one.replica().continueAlone(other.member.name(), false));
      assertEquals(1, one.replica().epoch());

      other.open();
      TestNode leader = cluster.leader();
      leader.appendAndWait("two");
      assertEquals(Optional.empty(), leader.replica().continueAloneProblem());
    }
  }

  @Test
  void continuesAloneOnlyAfterFencingOtherMember() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      cluster.leader().appendAndWait("both have it");
      RaftReplica leader = cluster.leader().replica();
      IllegalStateException failure =
          assertThrows(IllegalStateException.class, () -> leader.continueAlone("z", false));
      String peer = cluster.followers().get(0).member.name();
      assertEquals("`z` was fenced, expected `" + peer + "`", failure.getMessage());
      assertEquals(1, leader.epoch());
      cluster.leader().appendAndWait("still");
    }
  }

  @Test
  void followerContinuesAloneWithAllAcknowledgedEntries() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode fenced = cluster.leader();
      TestNode survivor = cluster.followers().get(0);
      AppendHistory history = new AppendHistory();
      for (int i = 0; i < 50; i++) {
        history.recordAcknowledged(fenced.appendAndWait("entry " + i).index(), "entry " + i);
      }
      fenced.stop();
      survivor.replica().continueAlone(fenced.member.name(), false);
      survivor.awaitNotification("leads 2");
      assertEquals(List.of(), history.findProblems(survivor.stateMachine.entries()));

      survivor.stop();
      survivor.open();
      survivor.awaitNotification("leads 2");
      assertEquals(List.of(), history.findProblems(survivor.stateMachine.appliedByIndex()));
    }
  }

  @Test
  void completesInterruptedLogSwitchOnOpen() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode survivor = cluster.leader();
      survivor.appendAndWait("one");
      LogIdentity before = survivor.replica().logIdentity();
      cluster.close();

      LogFolder logFolder = new LogFolder(survivor.folder);
      LogFolder.LogOrigin origin =
          new LogFolder.LogOrigin(
              before.afterFailover(survivor.member.name()), List.of(survivor.member), before.id());
      logFolder.writeOrigin(origin);
      assertEquals(2, new LogFolder(survivor.folder).readIdentity().orElseThrow().epoch());
      survivor.open();
      survivor.awaitNotification("leads 2");
      assertEquals(List.of("one"), survivor.stateMachine.entries());
      assertEquals(
          Optional.of(origin.logIdentity()), new LogFolder(survivor.folder).readIdentity());
      assertFalse(Files.exists(logFolder.groupFolder(before.id())), "the old log is deleted");
    }
  }

  @Test
  void removedMemberRejoinsEmpty() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode remaining = cluster.leader();
      TestNode leaving = cluster.followers().get(0);
      remaining.appendAndWait("one");
      remaining.replica().removeOther(leaving.member.name()).get(10, SECONDS);
      assertEquals(List.of(remaining.member), remaining.replica().members());
      leaving.stop();
      remaining.appendAndWait("two");
      assertEquals(1, remaining.replica().epoch());
      remaining.replica().removeOther(leaving.member.name()).get(10, SECONDS);

      new LogFolder(leaving.folder).delete();
      leaving.join(remaining.replica().logIdentity());
      remaining.replica().addMember(leaving.member).get(10, SECONDS);
      leaving.awaitEntries(List.of("one", "two"));
      assertEquals(2, remaining.replica().members().size());
    }
  }

  @Test
  void followerCannotRemoveOtherMember() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode follower = cluster.followers().get(0);
      CompletableFuture<Void> failure = follower.replica().removeOther(leader.member.name());
      ExecutionException end =
          assertThrows(ExecutionException.class, () -> failure.get(10, SECONDS));
      assertInstanceOf(IOException.class, end.getCause());
      leader.appendAndWait("still");
      assertEquals(2, leader.replica().members().size());
    }
  }

  @Test
  void rejoinedMemberVotesAndLeads() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode survivor = cluster.leader();
      TestNode fenced = cluster.followers().get(0);
      fenced.stop();
      LogIdentity logIdentity = survivor.replica().continueAlone(fenced.member.name(), false);
      survivor.awaitNotification("leads 2");
      new LogFolder(fenced.folder).delete();
      fenced.join(logIdentity);
      survivor.replica().addMember(fenced.member).get(10, SECONDS);
      survivor.replica().transferLeadership(Set.of(fenced.member.name())).get(10, SECONDS);
      fenced.awaitNotification("leads 2");
      fenced.appendAndWait("one");
      fenced.replica().transferLeadership(Set.of(survivor.member.name())).get(10, SECONDS);
      survivor.awaitNotification("leads 2");
      assertEquals(List.of("one"), survivor.stateMachine.entries());
    }
  }
}
