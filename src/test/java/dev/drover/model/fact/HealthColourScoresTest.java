package dev.drover.model.fact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.Score;
import org.junit.jupiter.api.Test;

/** Tests which colour is shown for the value of a health attribute. */
class HealthColourScoresTest {
  @Test
  void greenStaysGreenIfRedHasTheSameScore() {
    HealthColourScores scores = new HealthColourScores(Score.ZERO, Score.ZERO, Score.ZERO);

    assertThat(scores.isRed("green")).isFalse();
    assertThat(scores.isRed("red")).isTrue();
    assertThat(scores.isRed("-1")).isTrue();
  }
}
