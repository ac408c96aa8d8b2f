package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.PowerSwitch;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Splits pairs whose device takes between one and three times some time for each command, and
 * compares the slots with the turns and settings of the starters of 0.7.0.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag(TestLevel.SWEEPS)
class VaryingDeviceTest {
  private static final int SPLITS = Sweeps.IS_EXHAUSTIVE ? 40 : 4;
  private static final int MAX_MEASUREMENTS = 12;
  private static final int MAX_MINUTES = 4;

  private static final String FORMER_STARTER =
      FencingSlotsTest.FILE
          .replace(
              "fencing-action: reboot",
              "priority-fencing-delay: 15s, priority-fencing-power-check: true")
          .replace("operations:", "options: {priority: 10}, operations:");

  private enum Schedule {
    FORMER_STARTER,
    UNMEASURED_SLOTS,
    MEASURED_SLOTS
  }

  private enum Outcome {
    ACTIVE_SURVIVES,
    IDLE_SURVIVES,
    BOTH_OFF,
    NOBODY_OFF
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 1_000, 2_000, 3_000, 4_000})
  void bothMachinesAreOffNoMoreOftenThanWithTheFormerStarter(int shortestMillis) {
    Map<Outcome, Integer> former = countOutcomes(Schedule.FORMER_STARTER, shortestMillis);

    for (Schedule schedule : List.of(Schedule.UNMEASURED_SLOTS, Schedule.MEASURED_SLOTS)) {
      Map<Outcome, Integer> outcomes = countOutcomes(schedule, shortestMillis);
      assertThat(outcomes).as("%s", schedule).doesNotContainKey(Outcome.NOBODY_OFF);
      assertThat(outcomes.getOrDefault(Outcome.BOTH_OFF, 0))
          .as("%s: %s, and formerly %s", schedule, outcomes, former)
          .isLessThanOrEqualTo(former.getOrDefault(Outcome.BOTH_OFF, 0));
      assertThat(outcomes.getOrDefault(Outcome.ACTIVE_SURVIVES, 0))
          .as("%s: %s", schedule, outcomes)
          .isGreaterThanOrEqualTo(SPLITS * 3 / 4);
    }
  }

  private static Map<Outcome, Integer> countOutcomes(Schedule schedule, int shortestMillis) {
    Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
    IntStream.range(0, SPLITS)
        .forEach(seed -> counts.merge(split(schedule, shortestMillis, seed), 1, Integer::sum));
    if (Boolean.getBoolean("drover.trace")) {
      System.out.printf("%d ms, %s: %s%n", shortestMillis, schedule, counts);
    }
    return counts;
  }

  private static Outcome split(Schedule schedule, int shortestMillis, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    String active = seed % 2 == 0 ? "n1" : "n2";
    try (ScriptedCluster cluster = new ScriptedCluster(setup(schedule))) {
      PowerSwitch device = cluster.simulation.powerSwitch;
      device.commandTime =
          () -> Duration.ofMillis(random.nextLong(shortestMillis, 3L * shortestMillis));
      String file = schedule == Schedule.FORMER_STARTER ? FORMER_STARTER : FencingSlotsTest.FILE;
      cluster.start(file.replace("on: n1", "on: " + active));
      if (schedule == Schedule.MEASURED_SLOTS) {
        cluster.awaitStatus("stonith fence");
        measureDevice(cluster);
      }
      cluster.runFor(Duration.ofMinutes(1).plusMillis(random.nextLong(1_000)));
      assertThat(cluster.isRunning("web", active)).as(cluster::log).isTrue();
      device.fencedNodes.clear();
      device.leavesOff = true;

      cluster.begin(Kind.SEPARATE, "n1", "n2");
      for (int i = 0; i < MAX_MINUTES && device.fencedNodes.isEmpty(); i++) {
        cluster.runFor(Duration.ofMinutes(1));
      }
      // The device may have accepted a command of the other member too.
      cluster.runFor(Duration.ofSeconds(20));

      return outcome(device.fencedNodes, active);
    }
  }

  private static Setup setup(Schedule schedule) {
    return schedule == Schedule.FORMER_STARTER
        ? Setup.of(2, 0, Feature.NETWORK_CHECK, Feature.RETRYING_DEVICE, Feature.TURNS)
        : Setup.of(2, 0, Feature.NETWORK_CHECK, Feature.RETRYING_DEVICE);
  }

  /** A fencing does not count if the query before it has timed out. */
  private static void measureDevice(ScriptedCluster cluster) {
    for (int i = 0; i < MAX_MEASUREMENTS && cluster.status().contains("stonith fence"); i++) {
      String node = cluster.status().contains("stonith fence n1") ? "n1" : "n2";
      cluster.succeed("fence-node", Map.of("node", node));
      cluster.runFor(Duration.ofMinutes(2));
      cluster.awaitAllOnline();
    }
    assertThat(cluster.status()).as(cluster::log).doesNotContain("stonith fence");
  }

  private static Outcome outcome(List<String> fencedNodes, String active) {
    long count = fencedNodes.stream().distinct().count();
    if (count == 1) {
      return fencedNodes.contains(active) ? Outcome.IDLE_SURVIVES : Outcome.ACTIVE_SURVIVES;
    }
    return count == 0 ? Outcome.NOBODY_OFF : Outcome.BOTH_OFF;
  }
}
