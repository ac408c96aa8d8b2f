package dev.drover.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.raft.log.LogFolder;
import dev.drover.virtual.VirtualTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests elections while a member has received only a part of its log. */
class IncompleteLogTest {
  private static final int RARE_SNAPSHOTS = 10_000;

  @TempDir Path root;

  @Test
  void memberWithANewAddressDoesNotLeadFromIt() throws Exception {
    try (TestCluster cluster = new ModelCluster(root, RARE_SNAPSHOTS, new VirtualTime(1))) {
      cluster.add(false);
      cluster.add(false);
      cluster.createCluster();
      TestNode first = cluster.leader();
      TestNode joined = cluster.followers().get(0);
      cluster.changeSignal.result(first.replica().removeOther(joined.name()));
      joined.rejoinEmpty(first.replica().logIdentity());
      cluster.changeSignal.result(first.replica().addMember(joined.member));
      cluster.changeSignal.result(first.replica().transferLeadership(Set.of(joined.name())));
      cluster.changeSignal.await("the joined member leads", joined::leads);
      cluster.changeSignal.result(joined.replica().removeOther(first.name()));
      cluster.forEachInParallel(TestNode::stop);
      // A later transfer that is interrupted at this point leaves the same entries.
      LogFolder folder = new LogFolder(joined.folder);
      folder.setCatchingUp(true);

      RaftMember readdressed =
          new RaftMember(joined.name(), "192.0.2.9", joined.member.port(), false);
      TestNode moved =
          new TestNode(readdressed, joined.folder, joined.tlsFiles, RARE_SNAPSHOTS, cluster);
      cluster.nodes.add(moved);
      moved.open();
      cluster.changeSignal.await("it leads or gives up", () -> moved.leads() || folder.isDropped());

      assertThat(moved.leadershipListener.epochAndTerms()).isEmpty();
    }
  }

  @Test
  void pairResumesTheInterruptedTransferOfADamagedLog() throws Exception {
    try (TestCluster cluster = new ModelCluster(root, RARE_SNAPSHOTS, new VirtualTime(1))) {
      cluster.add(false);
      cluster.add(false);
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode damaged = cluster.followers().get(0);
      cluster.changeSignal.result(leader.replica().removeOther(damaged.name()));
      damaged.stop();
      new LogFolder(damaged.folder).damagedLogs().setAside();
      damaged.join(leader.replica().logIdentity());
      cluster.changeSignal.result(leader.replica().addMember(damaged.member));
      cluster.forEachInParallel(TestNode::stop);

      cluster.forEachInParallel(TestNode::open);

      cluster.leader().appendAndWait("one");
      damaged.awaitEntries(List.of("one"));
    }
  }
}
