package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.Polling;
import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what one member of a pair tells its operator while it cannot fence the other one. */
class LeaderlessPairReportsTest {
  /** Starts a pair with {@code web} on {@code n1}, and turns a member off. */
  private static ScriptedCluster withUnfenced(String member, String addition) {
    Setup setup = Setup.of(2, 0);
    ScriptedCluster cluster =
        new ScriptedCluster(setup)
            .start(new ClusterFile(setup).edit("prefer=n1").text() + addition);
    cluster.breakFencing();
    cluster.cutPower(member);
    cluster.awaitLog("fencing " + member + " failed");
    return cluster;
  }

  @Test
  void whyNamesTheFailedFencing() {
    try (ScriptedCluster cluster = withUnfenced("n1", "")) {
      for (String subject : List.of("n1", "web")) {
        assertThat(cluster.succeed("why", Map.of("subject", subject, "as", "brief")))
            .contains("the switch is broken", "drover stonith confirm --it-is-off n1");
      }
    }
  }

  @Test
  void statusBlamesTheDeviceForAServiceThatWaits() {
    try (ScriptedCluster cluster = withUnfenced("n1", "")) {
      String status = cluster.sendTo("n2", "status", Map.of()).text();

      assertThat(status.lines().filter(line -> line.contains("web may still run")))
          .isNotEmpty()
          .allSatisfy(
              line -> assertThat(line).contains("the switch is broken").doesNotContain("quorum"));
    }
  }

  @Test
  void whyCountsTheAttemptsAndNeverGivesUp() {
    try (ScriptedCluster cluster = withUnfenced("n1", "")) {
      for (int attempts = 2; attempts <= 12; attempts++) {
        cluster.awaitLog("fencing n1 failed", attempts);
      }

      assertThat(cluster.succeed("why", Map.of("subject", "n1", "as", "brief")))
          .contains("12 attempts", "keeps trying");
    }
  }

  @Test
  void statusShowsFailureSinceTheLoss() {
    try (ScriptedCluster cluster = withUnfenced("n2", "")) {
      cluster.machine("n1").services.kill("web");
      cluster.awaitRunning("web", "n1");
      cluster.runFor(Duration.ofSeconds(2));

      assertThat(cluster.status()).contains("web failed on n1").doesNotContain("maintenance");
    }
  }

  @Test
  @Tag(TestLevel.REAL)
  void failedFencingCallsTheAlert(@TempDir Path folder) throws Exception {
    Path agent = folder.resolve("page");
    Files.writeString(
        agent, "#!/bin/sh\ntouch \"$0-$CRM_alert_kind-$CRM_alert_node-$CRM_alert_rc\"\n");
    // Alert agents may run as another user.
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));

    try (ScriptedCluster cluster =
        withUnfenced(
            "n1", "\nalerts: [{alert: page, path: %s, select: [fencing]}]\n".formatted(agent))) {
      assertThat(
              Polling.await(
                  Duration.ofSeconds(30), () -> Files.exists(folder.resolve("page-fencing-n1-1"))))
          .as("the alert was called")
          .isTrue();
      assertThat(cluster.isRunning("web", "n2")).isFalse();
    }
  }
}
