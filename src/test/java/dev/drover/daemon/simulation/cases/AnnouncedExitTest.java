package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.protocol.ClusterMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the other nodes do not take an orderly exit of a daemon for a crash. */
class AnnouncedExitTest {
  @Test
  void announcementArrivesWhicheverLinkHasJustFailed() {
    for (String link : List.of("0", "1")) {
      try (ScriptedCluster cluster = ScriptedCluster.started(3, Feature.TWO_LINKS)) {
        String member = cluster.awaitFollower();

        cluster.begin(Kind.CUT_LINK, member, link);
        cluster.begin(Kind.RESTART_SLOWLY, member, "30");

        cluster.assertFenced();
      }
    }
  }

  @Test
  void quickRestartsOfAWorkerAreNoCrashLoop() {
    Setup setup = Setup.of(1, 1);
    try (ScriptedCluster cluster = new ScriptedCluster(setup).start(setup.configuration())) {
      for (int restarts = 1; restarts <= 4; restarts++) {
        cluster.restart("w1");
        cluster.runFor(Duration.ofSeconds(2));
      }

      cluster.assertFenced();
    }
  }

  @Test
  void memberThatDropsItsLogAnnouncesItsExit() {
    try (ScriptedCluster cluster =
        ScriptedCluster.started(2, Feature.SAFE_TWICE, Feature.NETWORK_CHECK)) {
      Runnable heal = cluster.begin(Kind.SEPARATE, "n1", "n2");
      cluster.awaitRunning("web", "n2");
      List<ClusterMessage> messages = new ArrayList<>();
      cluster.simulation.network.messageFilter = messages::add;

      heal.run();
      cluster.awaitLog("drops its log and restarts");
      cluster.runFor(Duration.ofSeconds(1));

      assertThat(messages)
          .anyMatch(message ->
              message instanceof ClusterMessage.MemberHealth health && health.isExitPlanned());
    }
  }
}
