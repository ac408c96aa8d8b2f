package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.days.ReadinessTrial.Result;
import dev.drover.daemon.simulation.days.ReadinessTrial.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares a sample of predictions with the truth: one for each cluster of {@link ReadinessSearch},
 * and one in which the disk of the only voter hangs.
 */
class ReadinessTrialsTest {
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3, 4, 5, 213})
  void predictionComesTrue(long seed) {
    Result result = ReadinessSearch.runTrial(seed, line -> {});
    assertThat(result.verdict())
        .as(result.description())
        .isIn(Verdict.RIGHTLY_CAN, Verdict.RIGHTLY_CANNOT);
  }
}
