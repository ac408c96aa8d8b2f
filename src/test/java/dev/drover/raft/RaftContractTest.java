package dev.drover.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.DurableFiles;
import dev.drover.levels.TestLevel;
import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendException.UncertainAppendException;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogIdentity;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the same cases against Ratis and against the model that replaces it in the simulated
 * cluster. Where they differ, the model is wrong.
 */
@ParameterizedClass(name = "{0}")
@MethodSource("engines")
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class RaftContractTest {
  private static final int MODEL_SEEDS = 3;
  private static final int RARE_SNAPSHOTS = 10_000;

  /** Enough for an election, and for a leader to reach a member that has returned. */
  private static final Duration OBSERVATION_TIME = TestNode.TOLERATED_STALL.plusSeconds(1);

  @FunctionalInterface
  interface Engine {
    TestCluster newCluster(Path root, int entriesPerSnapshot) throws Exception;
  }

  @Parameter Engine engine;
  @TempDir Path root;
  private TestCluster cluster;

  static Stream<Named<Engine>> engines() {
    return Stream.concat(
        Stream.of(Named.<Engine>of("Ratis", TestCluster::new)),
        LongStream.rangeClosed(1, MODEL_SEEDS)
            .mapToObj(seed ->
                Named.<Engine>of(
                    "model, seed " + seed,
                    (root, entries) -> new ModelCluster(root, entries, new VirtualTime(seed)))));
  }

  private void addMembers(int count, int entriesPerSnapshot) throws Exception {
    cluster = engine.newCluster(root, entriesPerSnapshot);
    for (int i = 0; i < count; i++) {
      cluster.add(false);
    }
  }

  /** Creates a cluster, and returns its leader. */
  private TestNode start(int count) throws Exception {
    addMembers(count, RARE_SNAPSHOTS);
    cluster.createCluster();
    return cluster.leader();
  }

  private TestNode startWithRelays(int count) throws Exception {
    addMembers(count, RARE_SNAPSHOTS);
    cluster.addRelays();
    cluster.createCluster();
    return cluster.leader();
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private <T> T result(CompletableFuture<T> future) throws Exception {
    return cluster.changeSignal.result(future);
  }

  private <T extends Throwable> T assertFails(Class<T> type, CompletableFuture<?> future) {
    return assertInstanceOf(
        type, assertThrows(ExecutionException.class, () -> result(future)).getCause());
  }

  private void assertNever(String description, BooleanSupplier condition) {
    cluster.changeSignal.assertNever(description, OBSERVATION_TIME, condition);
  }

  private void awaitLeadership(TestNode node) {
    cluster.changeSignal.await(node.name() + " leads", node::leads);
  }

  private static EpochAndTerm term(TestNode leader) {
    return leader.leadershipListener.epochAndTerm().orElseThrow();
  }

  @Test
  void keepsAcknowledgedEntriesWhenLeaderStops() throws Exception {
    start(3);
    AppendHistory history = new AppendHistory();
    for (int round = 0; round < 2; round++) {
      TestNode leader = cluster.leader();
      EpochAndTerm before = term(leader);
      List<CompletableFuture<Void>> acknowledged = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        String entry = "entry " + round + "-" + i;
        acknowledged.add(
            leader.append(entry).thenAccept(at -> history.recordAcknowledged(at.index(), entry)));
      }
      result(acknowledged.get(49));
      leader.stop();
      leader.open();
      assertTrue(term(cluster.leader()).compareTo(before) > 0, "a later term");
    }

    TestNode leader = cluster.leader();
    history.recordAcknowledged(leader.appendAndWait("last").index(), "last");

    assertTrue(history.size() > 100, "acknowledged: " + history.size());
    for (TestNode node : cluster.nodes) {
      node.awaitEntries(leader.stateMachine.entries());
      assertEquals(List.of(), history.findProblems(node.stateMachine.entries()), node.name());
    }
  }

  @Test
  void followerRejectsAppendUntilLeadershipIsTransferred() throws Exception {
    TestNode leader = start(3);
    TestNode follower = cluster.followers().get(1);

    NotLeaderAppendException rejection =
        assertFails(NotLeaderAppendException.class, follower.append("no"));
    assertEquals(leader.name(), rejection.leader());
    assertEquals("the leader is `" + leader.name() + "`", rejection.getMessage());
    assertEquals(leader.name(), follower.replica().leader());
    assertEquals(List.of(), follower.stateMachine.entries());

    leader.appendAndWait("one");
    result(leader.replica().transferLeadership(Set.of(follower.name())));

    leader.awaitNotification("follows " + follower.name());
    assertEquals(follower, cluster.leader());
    follower.appendAndWait("two");
    leader.awaitEntries(List.of("one", "two"));
  }

  @Test
  void leaderThatIsElectedAgainRejectsEntryOfItsFormerTerm() throws Exception {
    TestNode leader = start(2);
    TestNode other = cluster.followers().get(0);
    EpochAndTerm formerTerm = term(leader);
    leader.appendAndWait("one");
    result(leader.replica().transferLeadership(Set.of(other.name())));
    leader.awaitNotification("follows " + other.name());
    awaitLeadership(other);
    other.appendAndWait("two");
    result(other.replica().transferLeadership(Set.of(leader.name())));
    awaitLeadership(leader);

    assertFails(
        NotLeaderAppendException.class,
        leader.replica().appendInTerm(formerTerm, "outdated".getBytes(UTF_8)));
    result(leader.replica().appendInTerm(term(leader), "three".getBytes(UTF_8)));

    other.awaitEntries(List.of("one", "two", "three"));
  }

  @Test
  void leaderWithoutSuccessorStepsDownWhenItResigns() throws Exception {
    TestNode leader = start(3);
    leader.appendAndWait("one");

    result(leader.replica().resign(Set.of()));

    leader.awaitNotification("follows null");
    assertFails(NotLeaderAppendException.class, leader.append("no"));
    cluster.leader().appendAndWait("two");
    leader.awaitEntries(List.of("one", "two"));
  }

  @Test
  void staleLeaderStepsDownAndLosesItsUncertainEntry() throws Exception {
    TestNode stale = startWithRelays(3);
    long index = stale.appendAndWait("one").index();
    EpochAndTerm staleTerm = term(stale);
    List<TestNode> others = cluster.followers();

    cluster.isolate(stale);
    CompletableFuture<AppendResult> uncertain = stale.append("lost");

    assertTrue(stale.replica().isLeader(stale.name(), staleTerm), "it has not noticed yet");
    stale.awaitNotification("follows null");
    assertFails(UncertainAppendException.class, uncertain);
    assertFails(NotLeaderAppendException.class, stale.append("no"));
    assertEquals(List.of("lost"), stale.entriesAfter(index));
    assertEquals(
        Optional.of(
            "the members are [a, b, c], expected `%s` and one other; a larger cluster needs a majority"
                .formatted(stale.name())),
        stale.replica().continueAloneProblem());

    cluster.leader().appendAndWait("two");
    for (TestNode other : others) {
      assertFalse(other.replica().isLeader(stale.name(), staleTerm), other.name());
    }
    cluster.endIsolation();
    stale.awaitEntries(List.of("one", "two"));
    assertEquals(List.of("two"), stale.entriesAfter(index));
  }

  @Test
  void uncertainAppendOfPairIsCommittedWhenBothMeetAgain() throws Exception {
    TestNode leader = startWithRelays(2);
    TestNode other = cluster.followers().get(0);
    leader.appendAndWait("one");
    other.awaitEntries(List.of("one"));

    cluster.isolate(other);

    assertFails(UncertainAppendException.class, leader.append("two"));
    leader.awaitNotification("follows null");
    assertEquals(List.of("one"), leader.stateMachine.entries());
    cluster.endIsolation();
    other.awaitEntries(List.of("one", "two"));
    leader.awaitEntries(List.of("one", "two"));
  }

  @Test
  void memberThatAppliesLateLeadsOnlyAfterItHasAppliedAll() throws Exception {
    TestNode leader = start(2);
    TestNode late = cluster.followers().get(0);

    Runnable resume = cluster.pauseApplying(late);
    try {
      long index = leader.appendAndWait("one").index();
      assertEquals(List.of("one"), leader.stateMachine.entries());
      assertEquals(List.of("one"), late.entriesAfter(index - 1));

      var unused = leader.replica().transferLeadership(Set.of(late.name()));
      leader.awaitNotification("follows " + late.name());
      assertNever("it leads without the entry", late::leads);
      assertEquals(List.of(), late.stateMachine.entries());
    } finally {
      resume.run();
    }

    awaitLeadership(late);
    assertEquals(List.of("one"), late.stateMachine.entries());
  }

  @Test
  void restartedMemberAppliesNothingBeyondItsSnapshot() throws Exception {
    addMembers(2, 10);
    cluster.createCluster();
    TestNode member = cluster.leader();
    List<String> entries = new ArrayList<>();
    List<Long> indexes = new ArrayList<>();
    for (int i = 0; i < 14; i++) {
      entries.add("entry " + i);
      indexes.add(member.appendAndWait("entry " + i).index());
    }
    cluster.forEachInParallel(TestNode::stop);

    member.open();

    assertNever("an entry is applied", () -> !member.stateMachine.appliedByIndex().isEmpty());
    int restored = member.stateMachine.entries().size();
    assertTrue(restored > 0 && restored < entries.size(), "restored: " + restored);
    assertEquals(entries.subList(0, restored), member.stateMachine.entries());
    assertEquals(
        entries.subList(restored, entries.size()), member.entriesAfter(indexes.get(restored - 1)));
  }

  @Test
  void memberWithEmptyLogDoesNotVote() throws Exception {
    TestNode leader = start(3);
    List<TestNode> followers = cluster.followers();
    TestNode wiped = followers.get(0);
    TestNode remaining = followers.get(1);
    leader.appendAndWait("one");
    remaining.awaitEntries(List.of("one"));
    wiped.stop();
    leader.stop();
    remaining.awaitNotification("follows null");

    wiped.rejoinEmpty(remaining.replica().logIdentity());

    assertNever("a member leads", () -> remaining.leads() || wiped.leads());
    assertEquals(List.of(), wiped.replica().members());
  }

  /** Ratis may also send the log unasked, depending on the timing. The model never does. */
  @Test
  void memberWithEmptyLogCatchesUpWhenItIsAddedAgain() throws Exception {
    TestNode leader = start(3);
    TestNode wiped = cluster.followers().get(0);
    leader.appendAndWait("one");
    wiped.awaitEntries(List.of("one"));

    wiped.rejoinEmpty(leader.replica().logIdentity());
    leader.appendAndWait("two");

    result(leader.replica().addMember(wiped.member));
    wiped.awaitEntries(List.of("one", "two"));
    assertEquals(3, leader.replica().members().size());
  }

  @Test
  void witnessVotesAndNeverLeads() throws Exception {
    addMembers(2, RARE_SNAPSHOTS);
    TestNode witness = cluster.add(true);
    cluster.createCluster();
    TestNode leader = cluster.leader();
    assertFalse(leader.member.isWitness());
    leader.appendAndWait("one");

    leader.stop();

    TestNode next = cluster.leader();
    assertTrue(next != witness && next != leader, "the other member leads");
    next.appendAndWait("two");
    witness.awaitEntries(List.of("one", "two"));
    assertEquals(List.of(), witness.leadershipListener.epochAndTerms());
    assertFails(NotLeaderAppendException.class, witness.append("no"));
  }

  @Test
  void witnessWithLongestLogYieldsLeadership() throws Exception {
    addMembers(2, RARE_SNAPSHOTS);
    TestNode witness = cluster.add(true);
    cluster.createCluster();
    TestNode leader = cluster.leader();
    TestNode behind = cluster.followers().get(0);
    behind.stop();
    leader.appendAndWait("only the witness has it too");
    leader.stop();

    behind.open();

    awaitLeadership(behind);
    behind.appendAndWait("two");
    assertEquals(List.of("only the witness has it too", "two"), behind.stateMachine.entries());
    assertEquals(List.of(), witness.leadershipListener.epochAndTerms());
  }

  /** One founding member starts only after the other one has appended an entry and stopped. */
  @Test
  void foundingMemberWithoutEntriesLeadsWithWitness() throws Exception {
    addMembers(2, RARE_SNAPSHOTS);
    TestNode witness = cluster.add(true);
    TestNode first = cluster.nodes.get(0);
    TestNode late = cluster.nodes.get(1);
    first.createCluster(cluster.members());
    witness.createCluster(cluster.members());
    awaitLeadership(first);
    first.appendAndWait("one");
    first.stop();

    late.createCluster(cluster.members());

    awaitLeadership(late);
    late.appendAndWait("two");
    assertEquals(List.of("one", "two"), late.stateMachine.entries());
  }

  @Test
  void removalOfOneOfThreeLeavesPair() throws Exception {
    TestNode leader = start(3);
    TestNode removed = cluster.followers().get(0);
    assertEquals(
        "cannot remove `%s`: the members are [a, b, c], expected it and `%s`"
            .formatted(removed.name(), leader.name()),
        assertFails(IllegalStateException.class, leader.replica().removeOther(removed.name()))
            .getMessage());
    assertEquals(3, leader.replica().members().size());
    removed.stop();

    result(leader.replica().remove(removed.name()));

    assertThat(leader.replica().members()).doesNotContain(removed.member);
    assertTrue(leader.replica().isTwoMemberCluster());
    leader.appendAndWait("one");
  }

  @Test
  void removedMemberOfPairKnowsItAndRejoinsEmpty() throws Exception {
    TestNode remaining = start(2);
    TestNode leaving = cluster.followers().get(0);
    remaining.appendAndWait("one");
    assertFails(IOException.class, leaving.replica().removeOther(remaining.name()));
    assertEquals(2, remaining.replica().members().size());

    result(remaining.replica().removeOther(leaving.name()));

    assertEquals(List.of(remaining.member), remaining.replica().members());
    assertEquals(
        Optional.of("`" + leaving.name() + "` was removed from the members"),
        leaving.replica().continueAloneProblem());
    cluster.changeSignal.await(
        "its log closes", () -> leaving.leadershipListener.failure().isPresent());
    leaving.stop();
    leaving.open();
    assertNever("its log closes again", () -> leaving.leadershipListener.failure().isPresent());
    leaving.stop();
    remaining.appendAndWait("two");
    assertEquals(1, remaining.replica().epoch());
    result(remaining.replica().removeOther(leaving.name()));

    leaving.rejoinEmpty(remaining.replica().logIdentity());
    result(remaining.replica().addMember(leaving.member));
    leaving.awaitEntries(List.of("one", "two"));
    assertEquals(2, remaining.replica().members().size());
  }

  @Test
  void joinedMemberLeadsAloneOnlyAfterItHasCaughtUp() throws Exception {
    TestNode first = start(2);
    TestNode joined = cluster.followers().get(0);
    LogFolder folder = new LogFolder(joined.folder);
    result(first.replica().removeOther(joined.name()));
    joined.stop();
    joined.rejoinEmpty(first.replica().logIdentity());
    assertTrue(folder.isCatchingUp());
    result(first.replica().addMember(joined.member));
    first.appendAndWait("one");
    joined.awaitEntries(List.of("one"));
    assertTrue(joined.replica().isComplete());
    result(first.replica().transferLeadership(Set.of(joined.name())));
    awaitLeadership(joined);
    result(joined.replica().removeOther(first.name()));
    LogIdentity log = joined.replica().logIdentity();
    first.stop();
    joined.stop();
    assertTrue(joined.store().hasLedAlone(log));
    assertFalse(first.store().hasLedAlone(log));
    joined.open();
    awaitLeadership(joined);

    // A later transfer that is interrupted at this point leaves the same entries.
    joined.stop();
    folder.setCatchingUp(true);
    joined.open();

    cluster.changeSignal.await(
        "it gives up", () -> joined.leadershipListener.failure().isPresent());
    assertTrue(folder.isDropped());

    // The same holds for a witness that has taken the name of this member.
    joined.stop();
    folder.unmarkDropped();
    RaftMember self =
        new RaftMember(joined.name(), joined.member.host(), joined.member.port(), true);
    TestNode witness =
        new TestNode(
            self,
            joined.folder,
            cluster.issueFiles(
                new PeerIdentity(TestCluster.CLUSTER_NAME, PeerRole.WITNESS, self.name())),
            RARE_SNAPSHOTS,
            cluster);
    cluster.nodes.add(witness);
    witness.open();
    cluster.changeSignal.await("the witness gives up", folder::isDropped);
  }

  @Test
  void memberThatCatchesUpElectsOnlyLogsThatReachItsTarget() throws Exception {
    TestNode first = start(2);
    TestNode joined = cluster.followers().get(0);
    LogFolder folder = new LogFolder(joined.folder);
    result(first.replica().removeOther(joined.name()));
    long index = first.appendAndWait("one").index();
    LogPosition target = new LogPosition(term(first).term(), index);
    joined.rejoinEmpty(first.replica().logIdentity());
    result(first.replica().addMember(joined.member));
    assertEquals(target, folder.readCatchUpTarget());
    cluster.forEachInParallel(TestNode::stop);

    // Both logs are now only the beginning of a longer one.
    folder.writeCatchUpTarget(new LogPosition(target.term(), index + 100));
    cluster.forEachInParallel(TestNode::open);
    assertNever("a member leads", () -> first.leads() || joined.leads());

    joined.stop();
    folder.writeCatchUpTarget(target);
    joined.open();
    cluster.leader().appendAndWait("two");
    joined.awaitEntries(List.of("one", "two"));
    assertTrue(folder.isCatchingUp());

    // The marker of an earlier release is empty.
    cluster.forEachInParallel(TestNode::stop);
    Files.write(joined.folder.resolve("catching-up"), new byte[0]);
    cluster.forEachInParallel(TestNode::open);
    cluster.leader().appendAndWait("three");
    joined.awaitEntries(List.of("one", "two", "three"));
    assertTrue(joined.replica().recordCompletion());
  }

  @Test
  void memberThatReplacesADamagedLogKeepsItsTermAndVotesOnlyWhenItHasCaughtUp() throws Exception {
    TestNode first = start(3);
    TestNode damaged = cluster.followers().get(0);
    TestNode third = cluster.followers().get(1);
    LogFolder folder = new LogFolder(damaged.folder);
    LogIdentity identity = first.replica().logIdentity();
    first.appendAndWait("one");
    damaged.awaitEntries(List.of("one"));
    cluster.forEachInParallel(TestNode::stop);
    EpochAndTerm known = damaged.store().readLatestTerm().orElseThrow();
    folder.damagedLogs().setAside();
    damaged.join(identity);
    damaged.stop();
    assertEquals(known, damaged.store().readLatestTerm().orElseThrow());

    // The transfer is interrupted before the last entry.
    cluster.forEachInParallel(TestNode::open);
    TestNode leader = cluster.leader();
    result(leader.replica().addMember(damaged.member));
    damaged.awaitEntries(List.of("one"));
    damaged.stop();
    long index = leader.appendAndWait("two").index();
    folder.writeCatchUpTarget(new LogPosition(term(leader).term(), index));
    cluster.forEachInParallel(TestNode::stop);
    first.open();
    damaged.open();
    assertNever("a member leads", () -> first.leads() || damaged.leads());

    third.open();
    cluster.leader().appendAndWait("three");
    damaged.awaitEntries(List.of("one", "two", "three"));

    // The entries count although a new process has not applied them yet.
    cluster.forEachInParallel(TestNode::stop);
    first.open();
    damaged.open();
    cluster.changeSignal.await("a member leads", () -> first.leads() || damaged.leads());
  }

  @Test
  void survivorContinuesAloneAndOtherMemberRejoinsEmpty() throws Exception {
    TestNode survivor = start(2);
    TestNode fenced = cluster.followers().get(0);
    survivor.appendAndWait("one");
    EpochAndTerm before = term(survivor);
    fenced.stop();

    assertEquals(Optional.empty(), survivor.replica().continueAloneProblem());
    LogIdentity logIdentity = survivor.replica().continueAlone(fenced.name(), false, Instant.EPOCH);
    survivor.awaitNotification("leads 2");
    survivor.appendAndWait("two");

    assertEquals(2, logIdentity.epoch());
    assertEquals(Optional.of(logIdentity), new LogFolder(survivor.folder).readIdentity());
    assertTrue(term(survivor).compareTo(before) > 0);
    assertEquals(List.of(survivor.member), survivor.replica().members());
    assertEquals(List.of("one", "two"), survivor.stateMachine.entries());
    assertEquals(1, new LogFolder(fenced.folder).readIdentity().orElseThrow().epoch());

    fenced.rejoinEmpty(logIdentity);
    result(survivor.replica().addMember(fenced.member));
    fenced.awaitEntries(List.of("one", "two"));
    assertEquals(2, survivor.replica().members().size());

    // The member that has rejoined leads, votes, and continues alone in its turn.
    result(survivor.replica().transferLeadership(Set.of(fenced.name())));
    fenced.awaitNotification("leads 2");
    fenced.appendAndWait("three");
    result(fenced.replica().transferLeadership(Set.of(survivor.name())));
    survivor.awaitNotification("leads 2");
    assertEquals(List.of("one", "two", "three"), survivor.stateMachine.entries());
    survivor.stop();
    assertEquals(Optional.empty(), fenced.replica().continueAloneProblem());
    assertEquals(3, fenced.replica().continueAlone(survivor.name(), false, Instant.EPOCH).epoch());
    fenced.awaitNotification("leads 3");
    fenced.appendAndWait("four");
    assertEquals(List.of("one", "two", "three", "four"), fenced.stateMachine.entries());
  }

  @Test
  void onlyVoterAcceptsALossRightAfterItHasOpenedItsLog() throws Exception {
    TestNode survivor = start(2);
    TestNode other = cluster.followers().get(0);
    survivor.appendAndWait("one");
    other.stop();
    survivor.replica().continueAlone(other.name(), false, Instant.EPOCH);
    survivor.awaitNotification("leads 2");
    survivor.appendAndWait("two");
    survivor.stop();

    survivor.open();
    assertEquals(1000, survivor.replica().continueAlone(other.name(), true, Instant.EPOCH).epoch());

    survivor.awaitNotification("leads 1000");
    survivor.appendAndWait("three");
    assertEquals(List.of("one", "two", "three"), survivor.stateMachine.entries());
  }

  @Test
  void continuesAloneOnlyAfterContactAndFencingOfOtherMember() throws Exception {
    TestNode one = start(2);
    TestNode other = cluster.followers().get(0);
    one.appendAndWait("one");
    other.awaitEntries(List.of("one"));
    assertEquals(
        "`z` was fenced, expected `" + other.name() + "`",
        assertThrows(
                IllegalStateException.class,
                () -> one.replica().continueAlone("z", false, Instant.EPOCH))
            .getMessage());
    one.appendAndWait("still");
    cluster.forEachInParallel(TestNode::stop);

    one.open();
    one.awaitNotification("follows null");

    assertEquals(
        Optional.of(
            "no contact with `%s` since this machine booted, so it may have continued alone before"
                .formatted(other.name())),
        one.replica().continueAloneProblem());
    assertThrows(
        IllegalStateException.class,
        () -> one.replica().continueAlone(other.name(), false, Instant.EPOCH));
    assertEquals(1, one.replica().epoch());

    other.open();
    TestNode leader = cluster.leader();
    leader.appendAndWait("two");
    assertEquals(Optional.empty(), leader.replica().continueAloneProblem());
  }

  @Test
  void followerContinuesAloneWithAllAcknowledgedEntries() throws Exception {
    TestNode fenced = start(2);
    TestNode survivor = cluster.followers().get(0);
    AppendHistory history = new AppendHistory();
    for (int i = 0; i < 50; i++) {
      history.recordAcknowledged(fenced.appendAndWait("entry " + i).index(), "entry " + i);
    }
    fenced.stop();

    survivor.replica().continueAlone(fenced.name(), false, Instant.EPOCH);

    survivor.awaitNotification("leads 2");
    assertEquals(List.of(), history.findProblems(survivor.stateMachine.entries()));
    survivor.stop();
    survivor.open();
    survivor.awaitNotification("leads 2");
    assertEquals(List.of(), history.findProblems(survivor.stateMachine.appliedByIndex()));
  }

  @Test
  void droppedLogSurvivesEveryInterruptionAndAnEmptyReplacement() throws Exception {
    TestNode survivor = start(2);
    survivor.appendAndWait("one");
    cluster.forEachInParallel(TestNode::stop);
    LogFolder present = new LogFolder(survivor.folder);
    LogFolder previous = present.previous();
    LogFolder.LogOrigin origin = present.readOrigin().orElseThrow();
    LogIdentity later = origin.logIdentity().afterLossyFailover("other", Instant.EPOCH);
    LogFolder.LogOrigin restored =
        new LogFolder.LogOrigin(later, List.of(survivor.member), origin.storedGroup());

    // The move to `previous` is interrupted after the origin is written.
    present.markDropped();
    previous.writeOrigin(origin);
    survivor.store().keepDroppedLog();
    // It is interrupted after the entries are moved.
    present.markDropped();
    Files.copy(previous.folder().resolve("lineage"), present.folder().resolve("lineage"));
    survivor.store().keepDroppedLog();
    // The move back is interrupted at the same two points.
    present.markDropped();
    present.writeOrigin(restored);
    survivor.store().keepDroppedLog();
    present.markDropped();
    present.writeOrigin(restored);
    DurableFiles.replace(previous.groupsFolder(), present.groupsFolder());
    survivor.join(later);
    survivor.stop();

    survivor.continueFromPreviousLog(1);

    survivor.awaitNotification("leads 2000");
    assertEquals(List.of("one"), survivor.stateMachine.entries());
    assertFalse(previous.hasLog());
  }

  @Test
  void completesInterruptedLogSwitchOnOpen() throws Exception {
    TestNode survivor = start(2);
    survivor.appendAndWait("one");
    LogIdentity before = survivor.replica().logIdentity();
    cluster.forEachInParallel(TestNode::stop);
    LogFolder logFolder = new LogFolder(survivor.folder);
    LogFolder.LogOrigin origin =
        new LogFolder.LogOrigin(
            before.afterFailover(survivor.name()), List.of(survivor.member), before.id());
    logFolder.writeOrigin(origin);
    assertEquals(2, logFolder.readIdentity().orElseThrow().epoch());

    survivor.open();

    survivor.awaitNotification("leads 2");
    assertEquals(List.of("one"), survivor.stateMachine.entries());
    assertEquals(Optional.of(origin.logIdentity()), logFolder.readIdentity());
    assertFalse(Files.exists(logFolder.groupFolder(before.id())), "the old log is deleted");
  }
}
