package dev.drover.simulator.signer;

import static dev.drover.simulator.TestValidators.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestValidators.Form;
import dev.drover.simulator.reader.ScenarioReader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that "never signed twice" follows the votes, whatever the cluster believes. */
class DoubleVoteCheckTest {

  private static final String CONFLICT = "signer voted on both a and b";

  private static @Nullable String conflictAfter(String cluster, String... steps)
      throws InputException {
    StepReport last = run(cluster, steps);
    assertThat(last.errors()).isEmpty();
    return last.expectationResults().get(0).actual();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CITIZEN | lags: {node: b, by: 10s}, time-passes: 12s | loses-power: a",
        "CITIZEN | chain: halts | standby: a",
        "CITIZEN | standby: b, time-passes: 10s | unstandby: b, standby: a",
        "ROLES | lags: {node: b, by: 10s} | standby: a",
        "FOLLOWERS | lags: {node: b} | loses-power: a",
        "FOLLOWERS | chain: halts, fails: {resource: signer, operation: start, on: b} | standby: a"
      })
  void takeoverSignsTwiceOnlyWithoutTheHandover(Form form, String before, String fault)
      throws InputException {
    assertThat(conflictAfter(form.file(0, 2), before, fault)).startsWith(CONFLICT);
    assertThat(conflictAfter(form.file(5, 2), before, fault)).isNull();
  }

  @Test
  void takeoverAfterANewBlockAndRestartInPlaceNeedNoHandover() throws InputException {
    String cluster = Form.CITIZEN.file(0, 2);
    assertThat(conflictAfter(cluster, "loses-power: a")).isNull();
    assertThat(
            conflictAfter(cluster, "chain: halts, fails: {resource: signer, operation: monitor}"))
        .isNull();
  }

  @Test
  void checkThatReportsTheClockDefeatsTheHandover() throws InputException {
    long micros = ScenarioReader.DEFAULT_START_TIME.plusSeconds(40).toEpochMilli() * 1000;
    String report = "check: {name: block, on: b, value: " + micros + "}";
    assertThat(
            conflictAfter(
                Form.FOLLOWERS.file(5, 2),
                "chain: halts, standby: a, time-passes: 40s",
                report + ", time-passes: 5s"))
        .startsWith(CONFLICT);
  }

  @Test
  void operatorWhoEndsTheWaitDuringAHaltSignsTwice() throws InputException {
    String cluster = Form.CITIZEN.file(5, 2);
    assertThat(conflictAfter(cluster, "chain: halts, loses-power: a", "wait-skipped: Peer"))
        .startsWith(CONFLICT);
    assertThat(run(cluster, "wait-skipped: Peer").errors())
        .containsExactly("Peer waits for no block, so no wait can be ended");
  }
}
