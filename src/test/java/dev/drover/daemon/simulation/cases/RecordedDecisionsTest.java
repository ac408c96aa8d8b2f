package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.DaemonProcess;
import dev.drover.daemon.simulation.RecordingCheck;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.levels.TestLevel;
import dev.drover.recording.Decider;
import dev.drover.recording.RecordedRules;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingList;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that each member records what it decides, and that its disk never delays it. */
@Tag(TestLevel.SWEEPS)
class RecordedDecisionsTest {
  private static List<String> actions(ScriptedCluster cluster, String node, Decider decider) {
    return new RecordingCheck(cluster.simulation)
        .checkAll().stream()
            .filter(recording ->
                recording.summary().node().equals(node) && recording.summary().decider() == decider)
            .flatMap(recording -> recording.plan().actions().stream())
            .toList();
  }

  private static RecordingList list(ScriptedCluster cluster, String member) throws Exception {
    String text =
        cluster.sendTo(member, "recording-list", Map.of("member", member, "since", "0")).text();
    return RecordingFormat.decodeBase64(text, member, RecordingList.class);
  }

  @Test
  void survivorRecordsItsFencingOnceBeforeItLeads() {
    try (ScriptedCluster cluster =
        ScriptedCluster.started(2, Setup.Feature.RECORDINGS, Setup.Feature.PROMOTABLE)) {
      Runnable repair = cluster.breakFencing();
      cluster.cutPower("n1");
      cluster.awaitLog("fencing n1 failed", 3);
      cluster.awaitLog("fencing n1 failed", 5);
      repair.run();
      cluster.awaitRunning("web", "n2");
      cluster.runFor(RecordingCheck.WRITE_TIME);

      assertThat(actions(cluster, "n2", Decider.SURVIVOR))
          .filteredOn("fence n1 (reboot)"::equals)
          .hasSizeBetween(1, 4);
      assertThat(actions(cluster, "n2", Decider.LEADER)).contains("start web on n2");
    }
  }

  @Test
  void memberWithoutQuorumRecordsItsStopsAndListsThemWithoutLeader() throws Exception {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.RECORDINGS)) {
      cluster.cutPower("n2");
      cluster.cutPower("n3");
      cluster.awaitCall("stop web n1");

      assertThat(actions(cluster, "n1", Decider.WITHOUT_QUORUM)).contains("stop web on n1");
      assertThat(list(cluster, "n1").recordings())
          .anyMatch(summary ->
              summary.decider() == Decider.WITHOUT_QUORUM && summary.subjects().contains("web"));
    }
  }

  @Test
  void memberThatShutsDownAloneRecordsItsStops() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.RECORDINGS)) {
      cluster.breakFencing();
      cluster.cutPower("n2");
      cluster.shutDown("n1");

      assertThat(actions(cluster, "n1", Decider.SHUTTING_DOWN_ALONE)).contains("stop web on n1");
    }
  }

  @Test
  void recordingGivesWayToTheRecoveryButIsListedAtOnce() throws Exception {
    try (ScriptedCluster cluster = ScriptedCluster.started(1, Setup.Feature.RECORDINGS)) {
      cluster.runFor(Duration.ofSeconds(5));
      int before = list(cluster, "n1").recordings().size();

      cluster.machine("n1").services.kill("web");
      cluster.awaitLog("web on n1: stop requested");

      assertThat(actions(cluster, "n1", Decider.LEADER)).doesNotContain("stop web on n1");
      assertThat(list(cluster, "n1").recordings()).hasSizeGreaterThan(before);
    }
  }

  @Test
  void hungDiskDelaysNothingAndItsLossesAreListed() throws Exception {
    try (ScriptedCluster cluster = ScriptedCluster.started(1, Setup.Feature.RECORDINGS)) {
      DaemonProcess process = Objects.requireNonNull(cluster.machine("n1").process());
      process.threads.pauseThread("recorder");
      for (int round = 0; round < 40; round++) {
        cluster.sendTo("n1", "cleanup", Map.of("resource", "web"));
        cluster.runFor(Duration.ofSeconds(1));
      }

      assertThat(list(cluster, "n1").gaps())
          .extracting(RecordingList.Gap::text)
          .satisfiesExactly(
              lost ->
                  assertThat(lost)
                      .contains("n1 could not record", "32 recordings are waiting for the disk"),
              waiting -> assertThat(waiting).contains("n1 may lack its latest decisions"));
      assertThat(cluster.countLogLines("decisions are not recorded")).isEqualTo(1);
      process.threads.resume();
      cluster.awaitLog("decisions are recorded again");
    }
  }

  @Test
  void recordingNamesTheRulesThatHaveReplacedAFailingPolicy() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 0, Setup.Feature.RECORDINGS))) {
      AtomicBoolean fails = new AtomicBoolean();
      RuleLoader builtIn = cluster.simulation.ruleLoader;
      cluster.simulation.ruleLoader =
          folder ->
              !Files.exists(folder.resolve("3-score/own.drl"))
                  ? builtIn.load(folder)
                  : (state, now) -> {
                    if (fails.get()) {
                      throw new IllegalArgumentException("broken");
                    }
                    return SimulatedCluster.SCHEDULER.decideWithAgentCalls(state, now);
                  };
      Map<String, String> policy = Map.of("3-score/own.drl", "// stands for a policy");
      cluster.start(cluster.configuration()).succeed("policy-apply", policy);

      assertThat(rulesOfNextDecision(cluster)).isEqualTo(new RecordedRules(policy).version());
      fails.set(true);
      cluster.succeed("status", Map.of());
      assertThat(rulesOfNextDecision(cluster)).isNull();
    }
  }

  private static @Nullable String rulesOfNextDecision(ScriptedCluster cluster) {
    cluster.succeed("cleanup", Map.of("resource", "web"));
    cluster.awaitIdle();
    cluster.runFor(RecordingCheck.WRITE_TIME);
    List<Recording> all = new RecordingCheck(cluster.simulation).checkAll();
    return all.get(all.size() - 1).ownRules();
  }
}
