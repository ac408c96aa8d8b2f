package dev.drover.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.raft.log.LogFolder;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a log which was received only in part helps to elect no leader that lacks entries. */
class CatchUpTargetTest {
  private static final int RARE_SNAPSHOTS = 10_000;

  private final VirtualTime time = new VirtualTime(1);
  private TestCluster cluster;
  private TestNode first;
  private TestNode joined;
  private LogFolder folder;
  private long committedIndex;

  @BeforeEach
  void joinWithoutALog(@TempDir Path root) throws Exception {
    cluster = new ModelCluster(root, RARE_SNAPSHOTS, time);
    cluster.add(false);
    cluster.add(false);
    cluster.createCluster();
    first = cluster.leader();
    joined = cluster.followers().get(0);
    folder = new LogFolder(joined.folder);
    cluster.changeSignal.result(first.replica().removeOther(joined.name()));
    committedIndex = first.appendAndWait("one").index();
    joined.rejoinEmpty(first.replica().logIdentity());
    cluster.changeSignal.result(first.replica().addMember(joined.member));
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  /** Makes the logs only the beginning of the one whose transfer had begun. */
  private void raiseTarget() throws IOException {
    folder.writeCatchUpTarget(
        new LogPosition(folder.readCatchUpTarget().term(), committedIndex + 100));
  }

  @Test
  void commitOfTheLeaderIsStoredAsTheTarget() throws Exception {
    assertThat(folder.readCatchUpTarget().index()).isEqualTo(committedIndex);
  }

  @Test
  void logsThatEndBeforeTheTargetElectNobody() throws Exception {
    cluster.forEachInParallel(TestNode::stop);
    raiseTarget();

    cluster.forEachInParallel(TestNode::open);
    time.runFor(Duration.ofMinutes(1));

    assertThat(cluster.nodes).noneMatch(TestNode::leads);
  }

  @Test
  void logThatEndsBeforeTheTargetIsIncompleteAlthoughItHasAVote() throws Exception {
    joined.stop();
    raiseTarget();

    joined.open();
    first.appendAndWait("two");
    joined.awaitEntries(List.of("one", "two"));

    assertThat(joined.replica().recordCompletion()).isFalse();
  }
}
