package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.DaemonProcess;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that n2 never has its vote in a log that n1 has left with that vote. */
@Tag(TestLevel.SWEEPS)
class VotePromiseTest {
  private static final String GRANT = "n2: this member gives up its vote";

  @Test
  void grantIsHandledBeforeTheNextConnectionOfItsSender() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.PRIORITY_DELAY)) {
      AtomicBoolean isPaused = new AtomicBoolean();
      // The network asks this filter just before it delivers the grant.
      cluster.simulation.network.cuts.add((from, to, link) -> {
        if (!isPaused.get() && cluster.isLogged(GRANT)) {
          isPaused.set(true);
          cluster.machine("n1").pause(DaemonProcess.EVENT_LOOP, Duration.ofSeconds(8));
        }
        return false;
      });
      Runnable unblock = cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.await("the grant waits in n1", isPaused::get);
      cluster.runFor(Duration.ofMillis(100));

      cluster.machine("n2").powerOff();
      cluster.boot("n2");
      unblock.run();

      cluster.await("n2 is connected", () -> isConnected(cluster));
      assertFalse(cluster.isLogged("n1 continues without the vote"), cluster::log);
      cluster.await(
          "n2 is a member again",
          () -> {
            assertFalse(hasOpenedFirstLog(cluster), cluster::log);
            return cluster.isLogged("n2 is a member");
          });
      cluster.assertLogged(GRANT, "n1 continues without the vote of n2", "n1 leads, epoch 2");
    }
  }

  private static boolean isConnected(ScriptedCluster cluster) {
    DaemonProcess process = cluster.machine("n2").process();
    return process != null && !process.connections.isEmpty();
  }

  private static boolean hasOpenedFirstLog(ScriptedCluster cluster) {
    return cluster
        .machine("n2")
        .member()
        .map(ClusterMember::replica)
        .filter(replica -> replica.epoch() == 1)
        .isPresent();
  }

  @Test
  void memberThatHasLostItsLogNeverReleasesAPromise() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.PRIORITY_DELAY)) {
      Runnable unblock = cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.awaitLog("n1 leads, epoch 2");

      cluster.machine("n1").wipeDisk();
      unblock.run();

      cluster.assertFenced();
      assertFalse(cluster.isLogged("has not taken the vote"), cluster::log);
      assertFalse(cluster.isLogged("n2 leads, epoch 2"), cluster::log);
      String status = cluster.sendTo("n2", "status", Map.of()).text();
      assertTrue(status.contains("--accept-data-loss n1"), status);
    }
  }
}
