package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.Story;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code priority-fencing-power-check} with two members. The service runs on {@code n2}, so
 * {@code n1} delays its fencing for 15 s. With a witness, a leader assigns the fencing.
 */
@Tag(TestLevel.SWEEPS)
class PowerCheckFailoverTest {
  private static final long FAULT_MILLIS = 60_000;
  private static final long DELAY_MILLIS = 15_000;
  private static final String POWER_LOSS = "60s power-loss n2 for 60s";

  /** The machines that were fenced, and the time from the fault to the next start of web. */
  private record Outcome(List<String> fencedNodes, long failoverMillis) {}

  private static Outcome play(String features, String... steps) {
    Story story =
        Story.parse(
            "seed 1, members 2, workers 0, priority-delay%s\n%s"
                .formatted(features, String.join("\n", steps)));
    try (SimulatedCluster cluster = new SimulatedCluster(story.setup(), line -> {})) {
      List<Long> timesOnSurvivor = new ArrayList<>();
      cluster.time.after(Duration.ofMillis(FAULT_MILLIS - 1), cluster.agentCalls::clear);
      cluster.time.every(
          Duration.ofMillis(100),
          () -> {
            if (cluster.time.millis() > FAULT_MILLIS
                && cluster.agentCalls.contains("start web n1")) {
              timesOnSurvivor.add(cluster.time.millis() - FAULT_MILLIS);
            }
          });
      cluster.play(story.steps(), Duration.ZERO);
      return new Outcome(
          cluster.powerSwitch.fencedNodes, timesOnSurvivor.isEmpty() ? -1 : timesOnSurvivor.get(0));
    }
  }

  @Test
  void clusterWithAWitnessFailsOverSoonerAfterAPowerLoss() {
    Outcome without = play(", witness", POWER_LOSS);
    Outcome with = play(", witness, power-check", POWER_LOSS);
    assertTrue(without.failoverMillis() > DELAY_MILLIS, without.toString());
    assertTrue(without.failoverMillis() < 22_000, without.toString());
    assertTrue(with.failoverMillis() > 0 && with.failoverMillis() < 10_000, with.toString());
    assertEquals(List.of("n2"), with.fencedNodes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", device-delay"})
  void pairFailsOverAtOnceAfterAPowerLoss(String features) {
    Outcome outcome = play(", power-check" + features, POWER_LOSS);
    assertTrue(
        outcome.failoverMillis() > 0 && outcome.failoverMillis() < 10_000, outcome.toString());
  }

  @Test
  void clusterWithAWitnessKeepsTheDelayOfTheDevice() {
    Outcome outcome = play(", witness, power-check, device-delay", POWER_LOSS);
    assertTrue(
        outcome.failoverMillis() > 25_000 && outcome.failoverMillis() < 35_000, outcome.toString());
  }

  @Test
  void nodeWithTheServiceStillWinsASplit() {
    assertEquals(new Outcome(List.of("n1"), -1), play(", power-check", "60s partition n1 for 60s"));
  }

  @Test
  void waitsTheFullDelayIfTheLostNodeHasPower() {
    Outcome outcome = play(", power-check", "60s isolate n2 for 60s");
    assertEquals(List.of("n2"), outcome.fencedNodes());
    assertTrue(outcome.failoverMillis() > DELAY_MILLIS, outcome.toString());
  }

  @Test
  void takesOverAsSoonAsTheDeviceReportsThePowerAgain() {
    Outcome outcome = play("", POWER_LOSS, "60s device-fails n1 for 25.7s");
    assertEquals(List.of("n2"), outcome.fencedNodes());
    assertTrue(
        outcome.failoverMillis() > 25_700 && outcome.failoverMillis() < 36_000, outcome.toString());
  }

  @Test
  void queryThatHangsEndsSoonAfterTheDeviceWorksAgain() {
    Outcome outcome = play("", POWER_LOSS, "60s device-hangs n1 for 25.7s");
    assertEquals(List.of("n2"), outcome.fencedNodes());
    assertTrue(outcome.failoverMillis() < 46_000, outcome.toString());
  }
}
