package dev.drover.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs real daemons with slow disks and a busy processor; only with {@code -Ddrover.lab}. */
@Tag(TestLevel.LAB)
@Timeout(40 * 60)
class BusyMachinesLabTest {
  private static void assertSucceeds(String program, String... arguments) throws Exception {
    assumeTrue(System.getProperty("drover.lab") != null, "not asked for with -Ddrover.lab");

    Result result = LabProgram.run(Map.of(), program, arguments);

    LabProgram.skipIfLabCannotRun(result);
    assertThat(result.exitCode()).as(result.output()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"slow-syncs-600, 3", "slow-syncs-2000, 3", "slow-syncs-pair, 2"})
  void leaderFollowsDespiteSlowSyncs(String scenario, String nodes) throws Exception {
    assertSucceeds(
        "run", "--stack", "drover", "--nodes", nodes, "--scenario", scenario, "--runs", "3");
  }

  @Test
  void restartUnderLoadFencesNobody() throws Exception {
    assertSucceeds("validator-pair", "--busy");
  }
}
