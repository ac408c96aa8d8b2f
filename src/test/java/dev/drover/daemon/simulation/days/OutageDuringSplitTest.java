package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Interrupts the network of the fencing devices while the members of a split pair wait for their
 * turns. Sometimes only one of them notices that.
 */
@Tag(TestLevel.SWEEPS)
class OutageDuringSplitTest {
  private static final String SPLIT = "25s separate node1 node2 for 90s";
  private static final String OUTAGE = "%ss switch-outage node1 for %ds";

  /** Longer than a device takes to carry out a command of the member that is off. */
  private static final Duration AFTERMATH = Duration.ofSeconds(3);

  /** With this seed, the second member is active. */
  private static final int SEED = 3;

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 8, 11})
  void onlyTheBackupIsTurnedOff(int length) {
    for (int start = 26; start <= 36; start++) {
      String outage = OUTAGE.formatted(start, length);
      assertThat(findFencedMachines(SEED, SPLIT, outage)).as(outage).containsExactly("node1");
    }
  }

  /** Neither member runs anything, so the earlier choice stays. */
  @ParameterizedTest
  @CsvSource({"3, 26.1, 7", "6, 26.2, 7", "6, 26.3, 9"})
  void oneMemberSurvivesATie(int seed, double start, int length) {
    List<String> fenced =
        findFencedMachines(
            seed,
            "12s standby node1 for 600s",
            "12s standby node2 for 600s",
            SPLIT,
            OUTAGE.formatted(start, length));

    assertThat(fenced).hasSize(1);
  }

  private static List<String> findFencedMachines(int seed, String... steps) {
    try (SimulatedCluster cluster =
        new SimulatedCluster(ShippedCluster.DRBD.setup(seed), line -> {})) {
      cluster.boot();
      for (String step : steps) {
        cluster.faults.schedule(Step.parse(step));
      }
      cluster.time.runUntil(
          () -> !cluster.powerSwitch.fencedNodes.isEmpty(), Duration.ofMinutes(2));
      cluster.time.runFor(AFTERMATH);
      // A call that was killed at the end of its slot is repeated.
      return cluster.powerSwitch.fencedNodes.stream().distinct().toList();
    }
  }
}
