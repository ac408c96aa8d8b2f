package dev.drover.raft;

import static dev.drover.raft.RecordingStateMachine.NEEDS_SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.raft.CrashImageRecorder.Crash;
import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the crash images of the member {@code a} during a scene, and restarts it from each. */
final class CrashScene {
  enum Kind {
    TAKEOVER,
    RECEIVED_SNAPSHOT,
    TRUNCATION,
    SNAPSHOT_AND_PURGE
  }

  private static final String UNCOMMITTED = "uncommitted";
  private static final String AFTER_CRASH = "after the crash";

  private final TestCluster cluster;
  private final TestNode member;
  private final TestNode partner;
  private final CrashImageRecorder recorder;

  /** The entries that were committed while the majority depended on the member. */
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();

  private CrashScene(TestCluster cluster, Path socket) throws IOException {
    this.cluster = cluster;
    this.member = cluster.nodes.get(0);
    this.partner = cluster.nodes.get(1);
    this.recorder = new CrashImageRecorder(member.folder, socket, acknowledged);
  }

  /** Takes the kind of the scene and an empty directory, and exits with 1 if an image fails. */
  public static void main(String[] arguments) {
    try (TestCluster cluster = TestCluster.of(Path.of(arguments[1]), 2)) {
      new CrashScene(cluster, Path.of(System.getenv("RECORDER_SOCKET")))
          .run(Kind.valueOf(arguments[0]));
    } catch (Exception | AssertionError e) {
      e.printStackTrace(System.out);
      System.exit(1);
    }
    System.exit(0);
  }

  private void run(Kind kind) throws Exception {
    switch (kind) {
      case TAKEOVER -> takeOver();
      case RECEIVED_SNAPSHOT -> receiveSnapshot();
      case TRUNCATION -> truncate();
      case SNAPSHOT_AND_PURGE -> purge();
    }
    commit("last");
    cluster.forEachInParallel(TestNode::stop);
    List<Crash> crashes = recorder.finish();
    assertThat(crashes.size()).as("recorded images").isGreaterThan(10);
    FolderImage partnerImage = FolderImage.of(partner.folder);

    // From here on, it does not matter who leads.
    cluster.nodes.forEach(node -> node.maxElectionTimeout = Duration.ofSeconds(1));
    for (Crash crash : crashes) {
      System.out.printf(
          "%d of %d: %s%n", crashes.indexOf(crash) + 1, crashes.size(), crash.moment());
      crash.image().restore(member.folder);
      partnerImage.restore(partner.folder);
      member.open();
      assertThat(storedEntries()).containsSubsequence(crash.acknowledged());
      rejoin();
      assertThat(member.stateMachine.entries())
          .containsSubsequence(crash.acknowledged())
          .doesNotContain(UNCOMMITTED)
          .containsOnlyOnce("first");
      assertThat(member.leadershipListener.failure()).isEmpty();
      cluster.forEachInParallel(TestNode::stop);
    }
    System.out.printf("%d images recovered%n", crashes.size());
  }

  private void takeOver() throws Exception {
    createCluster();
    restartWith(member, partner);
    commit("second");
    awaitEntry(member, "second");
    partner.stop();
    recorder.start();
    member.replica().continueAlone(partner.name(), false, Instant.EPOCH);
  }

  private void purge() throws Exception {
    createCluster();
    for (String entry : List.of("second", "third")) {
      restartWith(member, partner);
      commit(entry);
    }
    recorder.start();
    commit(NEEDS_SNAPSHOT);
    member.awaitPurge();
    commit(NEEDS_SNAPSHOT);
    Waiting.await().ignoreExceptions().until(() -> member.find("snapshot.1_0").isEmpty());
  }

  private void receiveSnapshot() throws Exception {
    TestNode third = cluster.add(false);
    createCluster();
    restartWith(partner, third);
    append("only in the snapshot");
    restartWith(partner, third);
    append(NEEDS_SNAPSHOT);
    partner.awaitPurge();
    third.awaitPurge();
    catchUpAndReplace(third);
    assertThat(member.stateMachine.restoreCount()).isPositive();
  }

  private void truncate() throws Exception {
    TestNode third = cluster.add(false);
    createCluster();
    cluster.forEachInParallel(node -> {
      if (node != member) {
        node.stop();
      }
    });
    var unused = member.append(UNCOMMITTED);
    Waiting.await().ignoreExceptions().until(() -> member.hasOnDisk(UNCOMMITTED));
    restartWith(partner, third);
    append("replacement");
    catchUpAndReplace(third);
    assertThat(member.hasOnDisk(UNCOMMITTED)).isFalse();
  }

  private void catchUpAndReplace(TestNode third) throws IOException {
    recorder.start();
    member.open();
    append("caught up");
    awaitEntry(member, "caught up");
    third.stop();
  }

  private void createCluster() throws IOException {
    cluster.nodes.forEach(node -> node.setPassive(node != member));
    // The member must still lead after it has stopped hearing from the others.
    member.maxElectionTimeout = Duration.ofSeconds(8);
    cluster.createCluster();
    commit("first");
    cluster.nodes.forEach(node -> awaitEntry(node, "first"));
  }

  /** Begins a new term, and so a new segment. */
  private void restartWith(TestNode one, TestNode other) throws IOException {
    cluster.forEachInParallel(TestNode::stop);
    cluster.nodes.forEach(node -> node.setPassive(false));
    one.open();
    other.open();
  }

  private void awaitEntry(TestNode node, String entry) {
    cluster.changeSignal.await(
        node.name() + " has `" + entry + "`", () -> node.stateMachine.entries().contains(entry));
  }

  private void commit(String entry) {
    append(entry);
    acknowledged.add(entry);
  }

  /** Repeats the append, because the leader can change on a busy machine. */
  private void append(String entry) {
    Waiting.await()
        .atMost(ChangeSignal.TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> cluster.leader().appendAndWait(entry));
  }

  /**
   * Returns what the member has before any other one runs: its state, and the entries of its log.
   */
  private List<String> storedEntries() throws IOException {
    Path snapshot = member.files().lastSnapshot().orElseThrow();
    String name = snapshot.getFileName().toString();
    List<String> entries = new ArrayList<>(member.stateMachine.entries());
    entries.addAll(member.entriesAfter(Long.parseLong(name.substring(name.indexOf('_') + 1))));
    return entries;
  }

  private void rejoin() throws IOException {
    if (member.replica().epoch() == 1) {
      partner.open();
    } else {
      partner.rejoinEmpty(member.replica().logIdentity());
      cluster.changeSignal.await("the survivor leads by itself", member::leads);
      Waiting.await()
          .atMost(ChangeSignal.TIMEOUT)
          .ignoreExceptions()
          .untilAsserted(
              () -> cluster.changeSignal.result(member.replica().addMember(partner.member)));
    }
    append(AFTER_CRASH);
    cluster.changeSignal.await(
        "both have the same state",
        () ->
            member.stateMachine.entries().contains(AFTER_CRASH)
                && member.stateMachine.entries().equals(partner.stateMachine.entries()));
  }
}
