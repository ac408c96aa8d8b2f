package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.core.NodeListFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quiet cluster leaves its disks alone, and still gets past a hung one in the usual time. */
@Tag(TestLevel.SWEEPS)
class RestingDiskTest {
  private static final Duration UNTIL_DISKS_REST = Duration.ofMinutes(2);

  @Test
  void quietMembersAndWitnessSyncOnceAMinute() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.WITNESS)) {
      cluster.runFor(UNTIL_DISKS_REST);
      List<SimulatedMachine> machines = List.copyOf(cluster.simulation.machines());
      machines.forEach(machine -> machine.diskProbes = 0);

      cluster.runFor(Duration.ofMinutes(10));

      assertThat(machines).allSatisfy(machine -> assertThat(machine.diskProbes).isBetween(9, 10));
    }
  }

  @Test
  void quietClusterStillFindsAHungDisk() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.runFor(UNTIL_DISKS_REST);
      hangAfterProbe(cluster, "n2", "");

      cluster.runFor(Duration.ofSeconds(75));

      cluster.assertLogged("n1 continues without the vote of n2");
    }
  }

  /** With {@code all}, the disk also blocks the event loop. */
  @ParameterizedTest
  @CsvSource({"2, true, ''", "2, false, ''", "3, true, ''", "2, true, all", "3, true, all"})
  void diskThatHangsUnnoticedDelaysARecoveryNoLonger(int members, boolean isLeader, String extent) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members)) {
      cluster.runFor(UNTIL_DISKS_REST);
      hangAfterProbe(cluster, isLeader ? cluster.awaitLeader() : cluster.awaitFollower(), extent);
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(cluster.log()).doesNotContain("its disk hangs");

      cluster.begin(Kind.KILL_SERVICE, "n1", "web");
      cluster.await("a monitor fails", () -> cluster.isLogged("web on n1: monitor", "exit 7"));

      assertThat(timeUntilStart(cluster))
          .as(cluster::log)
          .isLessThanOrEqualTo(usualTime(members, isLeader, extent));
    }
  }

  /**
   * Returns the time of a recovery if the disk has not begun to rest, and hangs with the failure.
   */
  private static Duration usualTime(int members, boolean isLeader, String extent) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members)) {
      cluster.runFor(Duration.ofSeconds(15));
      hangAfterProbe(cluster, isLeader ? cluster.awaitLeader() : cluster.awaitFollower(), extent);
      cluster.begin(Kind.KILL_SERVICE, "n1", "web");
      return timeUntilStart(cluster);
    }
  }

  private static Duration timeUntilStart(ScriptedCluster cluster) {
    Duration begin = cluster.now();
    long starts = cluster.countCalls("start web");
    cluster.await("web starts again", () -> cluster.countCalls("start web") > starts);
    return cluster.now().minus(begin);
  }

  private static void hangAfterProbe(ScriptedCluster cluster, String node, String extent) {
    awaitProbe(cluster, node);
    // Without a recent fault, the simulation would test this one by a change, which wakes the disk.
    cluster.breakFencing().run();
    cluster.begin(Kind.HANG_DISK, node, extent);
  }

  /** The disk of n1 recovers before n1 has probed it long enough to report a problem. */
  @Test
  void stallOfSharedStorageThatOnlyOneMemberNoticesCostsNoVote() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.runFor(UNTIL_DISKS_REST);
      awaitProbe(cluster, "n2");
      cluster.runFor(Duration.ofSeconds(40));
      Runnable first = cluster.begin(Kind.HANG_DISK, "n1");
      Runnable second = cluster.begin(Kind.HANG_DISK, "n2");
      awaitProbe(cluster, "n2");

      cluster.runFor(Duration.ofSeconds(4));
      first.run();
      cluster.runFor(Duration.ofSeconds(8));
      second.run();

      cluster.assertFenced();
      assertThat(cluster.log()).doesNotContain("give up its vote");
    }
  }

  /** The member that runs the service would otherwise win the split, and could not continue. */
  @Test
  void memberWhoseDiskHangsUnnoticedDoesNotFenceItsPartner() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.runFor(UNTIL_DISKS_REST);
      awaitProbe(cluster, "n1");
      Runnable repair = cluster.breakFencing();
      cluster.begin(Kind.HANG_DISK, "n1");
      repair.run();
      cluster.runFor(Duration.ofSeconds(20));

      cluster.begin(Kind.PARTITION, "n1");

      cluster.awaitRunning("web", "n2");
      cluster.assertFenced("n1");
    }
  }

  /** The write would block the event loop, and so have the member fenced with its services. */
  @Test
  void listOfNodesIsNotWrittenToADiskThatHangsUnnoticed() throws IOException {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.SPARE_MACHINES)) {
      cluster.runFor(UNTIL_DISKS_REST);
      String member = cluster.awaitFollower();
      NodeListFile file = NodeListFile.in(cluster.machine(member).site.dataFolder());
      awaitProbe(cluster, member);
      Runnable repair = cluster.breakFencing();
      Runnable recover = cluster.begin(Kind.HANG_DISK, member);
      repair.run();
      cluster.runFor(Duration.ofSeconds(20));

      cluster.begin(Kind.CHANGE_NODES, "m1", "add");
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(file.read()).as(cluster::log).isEmpty();

      recover.run();
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(file.read().orElseThrow().names()).contains("m1");
    }
  }

  private static void awaitProbe(ScriptedCluster cluster, String node) {
    int probes = cluster.machine(node).diskProbes;
    cluster.await(node + " probes its disk", () -> cluster.machine(node).diskProbes > probes);
    cluster.runFor(Duration.ofMillis(100));
  }
}
