package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.yaml.ClusterFileReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the members of a pair fence at different times, whatever each believes. */
class FencingTurnsTest {
  private static FencingTurns turns(int delay, String deviceParameters) throws Exception {
    String file =
        """
        nodes: [a, b]
        options: {priority-fencing-delay: %ds}
        resources:
          - {primitive: off-a, agent: "stonith:fence_apc", parameters: {%s}}
          - {primitive: off-b, agent: "stonith:fence_apc"}
        """
            .formatted(delay, deviceParameters);
    return FencingTurns.of(
        ClusterFileReader.read(file, "cluster.yaml").configuration(),
        List.of("a", "b"),
        Instant.EPOCH);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 'pcmk_delay_max: 5s', 0",
    "2, '', 2",
    "10, '', 10",
    "15, '', 10",
    "30, '', 20",
    "15, 'pcmk_delay_base: 4s', 14",
    "15, 'pcmk_delay_max: 5s', 15",
    "15, 'delay: 6', 16"
  })
  void offsetFollowsTheDelays(int delay, String deviceParameters, int offset) throws Exception {
    assertThat(turns(delay, deviceParameters).offset()).hasSeconds(offset);
  }

  @ParameterizedTest
  @CsvSource({"true, 0, 0", "false, 0, 10", "false, 15, 15", "true, 15, 25"})
  void eachBeliefHasItsOwnTurn(boolean isFirst, int planned, int wait) throws Exception {
    assertThat(turns(15, "").waitOf(isFirst, Duration.ofSeconds(planned))).hasSeconds(wait);
  }

  @ParameterizedTest
  @CsvSource({"15, 15", "15, 25", "25, 15", "10, 60", "30, 10"})
  void turnsStayApartWhileTheDelayChanges(int before, int after) throws Exception {
    FencingTurns committed = turns(before, "");
    FencingTurns latest = turns(after, "");
    for (boolean isFirst : List.of(true, false)) {
      List<Duration> ofPartner = new ArrayList<>();
      for (FencingTurns known : List.of(committed, latest)) {
        for (Duration planned : List.of(Duration.ZERO, known.delay())) {
          ofPartner.add(known.waitOf(!isFirst, planned));
          ofPartner.add(latest.waitDuringChange(committed, !isFirst, planned));
        }
      }
      for (Duration planned : List.of(Duration.ZERO, committed.delay(), latest.delay())) {
        Duration own = latest.waitDuringChange(committed, isFirst, planned);
        assertThat(ofPartner).allMatch(other -> other.minus(own).abs().toSeconds() >= 10);
      }
    }
  }
}
