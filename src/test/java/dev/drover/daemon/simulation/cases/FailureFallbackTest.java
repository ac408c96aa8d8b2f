package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.scheduler.Scheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs daemons with a policy that concludes no response to a failure. */
@Tag(TestLevel.SWEEPS)
class FailureFallbackTest {
  private static final Scheduler RULES =
      SchedulerLoader.create(Path.of("src/test/resources/policies/no-failure-response"));

  private static ScriptedCluster start(String operations) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0));
    cluster.simulation.scheduler = RULES;
    return cluster.start(cluster.configuration().replace("{monitor: 10s}", operations));
  }

  @Test
  void deadServiceRestartsWithoutFencing() {
    try (ScriptedCluster cluster = start("{monitor: {interval: 10s, on-fail: fence}}")) {
      cluster.begin(Kind.KILL_SERVICE, "n1", "web");
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(cluster.isRunning("web", "n1")).withFailMessage(cluster::log).isTrue();
      cluster.assertFenced();
      String gap = "no rule concludes `FailureResponse` for the failed monitor of web";
      assertThat(cluster.status()).containsIgnoringWhitespaces(gap);
      assertThat(cluster.succeed("why", Map.of("subject", "web"))).contains(gap);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"fence", "ignore"})
  void failedStopBlocksAndNothingStartsElsewhere(String onFail) {
    try (ScriptedCluster cluster = start("{monitor: 10s, stop: {on-fail: %s}}".formatted(onFail))) {
      long starts = cluster.countCalls("start web");
      cluster.begin(Kind.AGENT_FAILS, "n1", "stop");
      cluster.begin(Kind.STANDBY, "n1");
      cluster.runFor(Duration.ofMinutes(1));

      assertThat(cluster.countCalls("start web")).withFailMessage(cluster::log).isEqualTo(starts);
      cluster.assertFenced();
      assertThat(cluster.status()).containsIgnoringWhitespaces("falls back on blocking");
    }
  }
}
