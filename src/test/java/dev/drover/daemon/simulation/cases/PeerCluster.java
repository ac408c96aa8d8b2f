package dev.drover.daemon.simulation.cases;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Starts a pair that monitors its readiness, with a peer on node1 and a citizen on node2. */
final class PeerCluster {
  static final String READY = "Every service can fail over";

  private static final GivenFile FILE = GivenFile.at("scenarios/handover/cluster.yaml");
  private static final Duration PAUSE = Duration.ofSeconds(20);

  private PeerCluster() {}

  static ScriptedCluster start(Setup.Feature... features) {
    Setup setup = Setup.of(1, FILE, Set.of(features));
    ScriptedCluster cluster = new ScriptedCluster(setup);
    cluster.simulation.monitorsReadiness = true;
    cluster.boot(setup.machineNames().toArray(String[]::new));
    cluster.awaitLeader();
    cluster.runFor(PAUSE);
    // The simulated fence agent lacks the parameters of a real one.
    cluster.succeed(
        "config-apply", Map.of("name", "cluster.yaml", "text", FILE.text(), "force", "yes"));
    cluster.awaitRunning("peer", "node1");
    cluster.runFor(PAUSE);
    return cluster;
  }

  /** Returns the status in one line. */
  static String status(ScriptedCluster cluster) {
    return cluster.succeed("status", Map.of("full", "yes")).replaceAll("\\s+", " ");
  }
}
