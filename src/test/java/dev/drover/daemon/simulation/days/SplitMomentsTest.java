package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Splits the quick start's pair during an event, while its devices act as late as the manual
 * permits. With {@code -Ddrover.exhaustive}, it does so at each 100 ms.
 */
class SplitMomentsTest {
  private static final ShippedCluster PAIR = ShippedCluster.QUICK_START;
  private static final long HANDOVER_MILLIS = PAIR.file().handoverTime().toMillis();
  private static final long EARLIEST_MILLIS = -1_500;
  private static final long EVENT_MILLIS = 6_000;

  /** Longer than a device takes to carry out a command of the member that is off. */
  private static final Duration AFTERMATH = Duration.ofSeconds(3);

  /** Where the service runs before the event. */
  enum Host {
    FIRST,
    SECOND,
    NONE
  }

  @ParameterizedTest
  @CsvSource({"CLEANUP, NONE, 0", "UPGRADE_ACTIVE, FIRST, 1000", "UPGRADE_ACTIVE, FIRST, -500"})
  void firstMemberSurvivesATieAndItsRestart(OrdinaryEvent event, Host host, long moment) {
    assertThat(findFencedMachines(event, host, moment)).containsExactly(nameOf(Host.SECOND));
  }

  /** The last column says from which moment of the event on the host must win the split. */
  @Tag(TestLevel.SWEEPS)
  @ParameterizedTest
  @CsvSource({
    "MOVE, FIRST,",
    "MOVE, SECOND,",
    "CRASH, FIRST,",
    "CRASH, SECOND,",
    "UPGRADE_ACTIVE, FIRST, -1500",
    "UPGRADE_ACTIVE, SECOND, -1500",
    "UPGRADE_ACTIVE, NONE,",
    "UPGRADE_BACKUP, FIRST, -1500",
    "UPGRADE_BACKUP, SECOND, -1500",
    "DAEMON_CRASH_ACTIVE, FIRST, 100",
    "DAEMON_CRASH_ACTIVE, SECOND, 100"
  })
  void exactlyOneMachineIsTurnedOff(OrdinaryEvent event, Host host, @Nullable Long winsFrom) {
    long length = EVENT_MILLIS + (event == OrdinaryEvent.MOVE ? HANDOVER_MILLIS : 0);
    long[] moments =
        Sweeps.IS_EXHAUSTIVE
            ? LongStream.iterate(EARLIEST_MILLIS, at -> at <= length, at -> at + 100).toArray()
            : new long[] {-500, 200, 500, 1_000, 3_000};
    List<String> failures = new ArrayList<>();
    for (long moment : moments) {
      List<String> fenced = findFencedMachines(event, host, moment);
      boolean mustWin = winsFrom != null && moment >= winsFrom;
      if (fenced.size() != 1 || (mustWin && fenced.contains(nameOf(host)))) {
        failures.add("a split at %d ms turns off %s".formatted(moment, fenced));
      }
    }
    assertThat(failures).isEmpty();
  }

  private static String nameOf(Host host) {
    return PAIR.file().nodeNames().get(host == Host.SECOND ? 1 : 0);
  }

  private List<String> findFencedMachines(OrdinaryEvent event, Host host, long moment) {
    Setup setup = Setup.of(6, PAIR.file(), Set.of(Feature.RETRYING_DEVICE, Feature.LATE_DEVICE));
    try (SimulatedCluster cluster = new SimulatedCluster(setup, line -> {})) {
      cluster.boot();
      cluster.setHost(nameOf(host));
      long start = 40_000 + HANDOVER_MILLIS;
      preparationFor(host).map(Step::parse).forEach(cluster.faults::schedule);
      event.steps(PAIR, start).forEach(cluster.faults::schedule);
      cluster.faults.schedule(
          Step.parse(
              "%ss separate %s %s for 300s"
                  .formatted((start + moment) / 1000.0, nameOf(Host.FIRST), nameOf(Host.SECOND))));

      cluster.time.runFor(Duration.ofMillis(start + EARLIEST_MILLIS));
      assertThat(cluster.machine(nameOf(host)).services.runs(PAIR.service.main()))
          .as("the service runs before the event")
          .isEqualTo(host != Host.NONE);
      cluster.time.runUntil(
          () -> !cluster.powerSwitch.fencedNodes.isEmpty(), Duration.ofMinutes(4));
      cluster.time.runFor(AFTERMATH);
      return cluster.powerSwitch.fencedNodes;
    }
  }

  private static Stream<String> preparationFor(Host host) {
    return host == Host.NONE
        ? PAIR.file().nodeNames().stream().map("12s standby %s for 600s"::formatted)
        : Stream.of(
            "12s move-and-clear host validator for %ds".formatted(12 + HANDOVER_MILLIS / 1000));
  }
}
