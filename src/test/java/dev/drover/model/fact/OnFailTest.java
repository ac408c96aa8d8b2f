package dev.drover.model.fact;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnFailTest {
  @ParameterizedTest
  @CsvSource({
    "ignore, IGNORE",
    "nothing, IGNORE",
    "block, BLOCK",
    "stop, STOP",
    "demote, DEMOTE",
    "restart, RESTART",
    "migrate, BAN",
    "Standby, STANDBY",
    "FENCE, FENCE",
    "restart-container, RESTART_CONTAINER"
  })
  void readsValueOfOption(String text, OnFail expected) {
    assertThat(OnFail.parse(text)).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({"''", "ban", "reset-remote", "restart_container"})
  void rejectsOtherText(String text) {
    assertThat(OnFail.parse(text)).isEmpty();
  }

  @Test
  void exactlyOneOfTwoDifferentResponsesPrevails() {
    for (OnFail one : OnFail.values()) {
      for (OnFail other : OnFail.values()) {
        assertThat(one.overrules(other) != other.overrules(one))
            .as("%s and %s", one, other)
            .isEqualTo(one != other);
      }
    }
  }

  @Test
  void nothingOverrulesFencingAndOnlyFencingOverrulesBlock() {
    assertThat(OnFail.values()).noneMatch(response -> response.overrules(OnFail.FENCE));
    assertThat(OnFail.values())
        .filteredOn(response -> response.overrules(OnFail.BLOCK))
        .containsExactly(OnFail.FENCE);
  }

  @ParameterizedTest
  @CsvSource({"BAN", "RESTART", "STANDBY", "STOP"})
  void stopOfResourceDoesNotReplaceWiderRecovery(OnFail response) {
    assertThat(OnFail.RESTART_CONTAINER.overrules(response)).isTrue();
    assertThat(OnFail.RESET_REMOTE.overrules(response)).isTrue();
    assertThat(response.overrules(OnFail.DEMOTE)).isTrue();
  }

  @Test
  void responsesThatRuleSomethingOutOutlastRecovery() {
    assertThat(OnFail.values())
        .filteredOn(OnFail::isLasting)
        .containsExactlyInAnyOrder(OnFail.BAN, OnFail.FENCE, OnFail.STANDBY, OnFail.STOP);
  }
}
