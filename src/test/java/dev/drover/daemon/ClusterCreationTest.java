package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.levels.TestLevel;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LeadershipListener;
import dev.drover.raft.RaftMember;
import dev.drover.raft.RaftSettings;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.ratis.RatisEngine;
import dev.drover.raft.replica.LogStore;
import dev.drover.state.ClusterStateMachine;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Starts clusters whose members did not all take part when the log was created. */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class ClusterCreationTest {
  private static final LeadershipListener NO_LISTENER =
      new LeadershipListener() {
        @Override
        public void leadershipGained(EpochAndTerm epochAndTerm) {}

        @Override
        public void leaderChanged(@Nullable String leader) {}

        @Override
        public void failed(String reason) {}
      };

  @TempDir Path folder;

  private static LogStore store(TestCluster cluster, String name) throws IOException {
    SiteConfiguration site = cluster.site(name, PeerRole.MEMBER);
    ClusterStateMachine.ConfigurationReader reader =
        (file, text) -> {
          throw new IllegalArgumentException("nothing is configured");
        };
    return new LogStore(
        new RatisEngine(TlsCredentials.read(site.tls())),
        StartupLogSelection.replicaDependencies(
            () -> site, new ReplicatedState(reader, (entry, before) -> {}), NO_LISTENER, ""),
        warning -> {},
        log -> Optional.empty());
  }

  /** Ratis makes a leader step down after its process was paused for this time. */
  @Test
  void leaderSurvivesPausesUpToTheElectionTimeout() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a")) {
      SiteConfiguration site = cluster.site("a", PeerRole.MEMBER);
      Duration max = Duration.ofSeconds(8);
      SiteConfiguration patient =
          new SiteConfiguration(
              site.cluster(),
              site.node(),
              site.role(),
              site.dataFolder(),
              site.members(),
              site.tls(),
              site.heartbeat(),
              new SiteConfiguration.ElectionTimeout(Duration.ofSeconds(5), max),
              site.timeouts(),
              site.resourceAgents(),
              site.networkCheckAddresses(),
              site.watchdogDevice(),
              site.workerNodes(),
              null,
              SiteConfiguration.RecordingLimits.DEFAULT,
              null);
      RaftSettings settings =
          StartupLogSelection.replicaDependencies(
                  () -> patient, store(cluster, "a").dependencies().stateMachine(), NO_LISTENER, "")
              .settings();
      assertEquals(max, settings.electionPauseAfterStepDown());
    }
  }

  /**
   * Prepares the folders as if one member had created the cluster before the other one knew of it.
   */
  @Test
  void interruptedClusterCreationContinues() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b")) {
      LogIdentity first = LogIdentity.initial("ring");
      store(cluster, "a")
          .createCluster(
              first,
              List.of(
                  StartupLogSelection.raftMember(cluster.member("a")),
                  StartupLogSelection.raftMember(cluster.member("b"))))
          .close();
      store(cluster, "b").join(first).close();
      cluster.start("a", "b");
      cluster.waitUntil("a member leads", () -> !cluster.leader().isEmpty());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void memberRemovedFromSiteFilesLosesItsVote() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "c")) {
      cluster.start("a", "b", "c").awaitLeader();
      cluster.waitUntil("all members vote", cluster::allMembersVote);
      for (String name : List.of("a", "b", "c")) {
        cluster.powerOff(name);
      }
      cluster.members.removeIf(member -> member.name().equals("c"));
      cluster.start("a", "b").awaitLeader();
      cluster.waitUntil(
          "the log has three voters", () -> cluster.status().contains("(2 of 3 votes)"));
      assertTrue(
          cluster.status().contains("c has a vote, but is missing from the site file"),
          cluster::status);
      // On loopback, every machine answers.
      assertTrue(
          cluster.sendCommand("fence-confirm", Map.of("node", "c")).text().contains("is not off"));
      assertEquals(
          0, cluster.sendCommand("fence-confirm", Map.of("node", "c", "force", "")).exitCode());
      cluster.waitUntil(
          "the log has two voters", () -> cluster.status().contains("(2 of 2 votes)"));
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  @Test
  void busyPortAfterAnInterruptedSalvageAsksForNoOtherSalvage() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a")) {
      SiteConfiguration site = cluster.site("a", PeerRole.MEMBER);
      LogStore store = store(cluster, "a");
      RaftMember self = store.dependencies().self();
      store.folder().damagedLogs().setAside();
      store.createCluster(LogIdentity.initial(site.cluster()), List.of(self)).close();
      StartupLogSelection selection =
          new StartupLogSelection(
              () -> site, store, new DaemonLogger(new PrintWriter(Writer.nullWriter())));

      try (ServerSocket busy =
          new ServerSocket(self.port(), 1, InetAddress.getByName(self.host()))) {
        assertThatThrownBy(selection::openIfDecided)
            .hasMessageContaining(":" + busy.getLocalPort());
      }

      assertFalse(selection.needsSalvage());
    }
  }
}
