package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.Story;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests short losses of contact in a pair with the settings of the quick start, whose fence agents
 * retry. The service runs on {@code n2}.
 */
@Tag(TestLevel.SWEEPS)
class SwitchOutageTest {
  private static final String WITHOUT_REACH = "";
  private static final String WITH_REACH = ", network-check";

  /** Plays a story in which the service must keep running, and returns the fenced machines. */
  private static List<String> play(int seed, String features, String steps) {
    Story story =
        Story.parse(
            "seed %d, members 2, workers 0, priority-delay, power-check, retrying-device%s\n25s protect n2 web\n%s"
                .formatted(seed, features, steps));
    List<String> trace = new ArrayList<>();
    try (SimulatedCluster cluster = new SimulatedCluster(story.setup(), trace::add)) {
      cluster.play(story.steps(), Duration.ZERO);
      return cluster.powerSwitch.fencedNodes;
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(story + String.join("\n", trace), e);
    }
  }

  private static String outage(double at, double seconds) {
    return String.format(Locale.ROOT, "%.1fs switch-outage n1 for %.1fs\n", at, seconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {WITHOUT_REACH, WITH_REACH})
  void nobodyIsFencedAfterAnOutageOfAnyLength(String features) {
    for (int seconds : List.of(3, 5, 10, 14, 15, 16, 17, 19, 21, 23, 30, 37, 45, 47, 60, 200)) {
      assertThat(play(seconds, features, outage(60, seconds))).as("%d s", seconds).isEmpty();
    }
  }

  /** The devices may answer in a gap that is too short for the members to connect. */
  @ParameterizedTest
  @ValueSource(strings = {WITHOUT_REACH, WITH_REACH})
  void activeMachineSurvivesASecondOutage(String features) {
    int seed = 0;
    for (double gap : List.of(0.5, 1.0, 2.0)) {
      for (int second : List.of(6, 17, 22, 40)) {
        String steps = outage(60, 18) + outage(78 + gap, second);
        assertThat(play(++seed, features, steps)).as(steps).doesNotContain("n2");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {WITHOUT_REACH, WITH_REACH})
  void activeMachineSurvivesIfItsPortComesUpLast(String features) {
    for (int seconds : List.of(12, 20, 60)) {
      String steps = outage(60, seconds) + "60s isolate n2 for %ds".formatted(seconds + 12);
      assertThat(play(seconds, features, steps)).as(steps).isEmpty();
    }
  }

  @Test
  void slowDeviceFencesNobodyAfterAnOutage() {
    for (int seconds : List.of(5, 20, 60)) {
      String steps = "50s device-is-slow n1 4 for 150s\n" + outage(60, seconds);
      assertThat(play(seconds, WITHOUT_REACH, steps)).as(steps).isEmpty();
    }
  }

  /** The backup leads alone, so it fences by the rules of a leader. */
  @Test
  void activeMachineWithoutAVoteSurvivesAnOutage() {
    for (int seconds : List.of(5, 16, 20, 60)) {
      String steps = "30s hang-disk n2 for 20s\n" + outage(55, seconds);
      assertThat(play(seconds, WITH_REACH, steps)).as(steps).isEmpty();
    }
  }

  /** Its disk works again at 50 s. It then restarts its daemon, and regains its vote. */
  @Test
  void activeMachineWithoutAVoteSurvivesAShortSplit() {
    int seed = 0;
    for (int at : List.of(45, 51, 55, 58, 60, 62)) {
      for (int seconds : List.of(4, 10, 12)) {
        String steps =
            "30s hang-disk n2 for 20s\n%ds partition n1 n1 for %ds".formatted(at, seconds);
        assertThat(play(++seed, WITHOUT_REACH, steps)).as(steps).doesNotContain("n2");
      }
    }
  }
}
