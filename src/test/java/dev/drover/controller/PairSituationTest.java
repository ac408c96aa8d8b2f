package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.PairSituation.Circumstance;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each verdict, and which circumstance prevails over which. */
class PairSituationTest {
  @ParameterizedTest
  @CsvSource({
    "'', FENCE_FIRST",
    "PARTNER_ANSWERS, FENCE_FIRST",
    "NO_FENCING, WAIT_NO_FENCING",
    "PARTNER_ISOLATED NO_FENCING, WAIT_ONLY_ISOLATED",
    "SAFE_TO_RUN_TWICE PARTNER_ISOLATED NO_FENCING, TAKE_OVER",
    "SAFE_TO_RUN_TWICE PARTNER_ANSWERS, WAIT_PARTNER_ANSWERS",
    "NO_NETWORK SAFE_TO_RUN_TWICE, WAIT_NO_NETWORK",
    "STATE_IN_DOUBT NO_NETWORK SAFE_TO_RUN_TWICE, WAIT_STATE_IN_DOUBT",
    "SHUTTING_DOWN STATE_IN_DOUBT SAFE_TO_RUN_TWICE, WAIT_SHUTTING_DOWN"
  })
  void givesVerdict(String circumstances, PairVerdict expected) {
    List<String> names = List.of(circumstances.split(" "));
    PairSituation situation = PairSituation.PARTNER_LOST;
    for (Circumstance each : Circumstance.values()) {
      situation = situation.with(each, names.contains(each.name()));
    }

    assertThat(situation.verdict()).isEqualTo(expected);
  }
}
