package dev.drover.simulator.signer.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestValidators;
import dev.drover.simulator.TestValidators.Form;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests predictions that know a chain only from the status of a cluster. */
class ObservedChainTest {

  private static Forecast rehearsePowerLoss(StepReport step) {
    return new Forecaster(TestValidators.PLANNER, step.views().get(0).state(), step.endTime(), 2)
        .run(List.of(new NodeEvent.LosesPower("a")), List.of("a"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chain: halts, time-passes: 1min | the chain is halted",
        "lags: {node: b, by: 100s}, time-passes: 2min, chain: halts, time-passes: 1min | the chain is halted",
        "lags: {node: b}, time-passes: 1min | b does not follow the chain",
        "reports: {node: b, name: block-time} | b does not follow the chain",
        "lags: {node: b, by: 6min}, time-passes: 7min | b is more than 5 minutes behind",
        "check: {name: block, on: b, value: 1867225600000000}, time-passes: 15s | no check there reports a valid one"
      })
  void namesWhyTheBackupWouldNotTakeOver(String events, String cause) throws InputException {
    StepReport step = TestValidators.run(Form.FOLLOWERS.file(5, 10), events);
    assertThat(rehearsePowerLoss(step).findStalledHandover("signer").orElseThrow().cause())
        .contains(cause);
  }

  @Test
  void longMarginCostsNoDecisionForEachOfItsBlocks() throws InputException {
    StepReport step = TestValidators.run(Form.FOLLOWERS.file(5, 2));
    Configuration slow =
        ClusterFileReader.read(Form.FOLLOWERS.file(396, 2), "cluster.yaml").configuration();
    AtomicInteger decisions = new AtomicInteger();
    TransitionPlanner counting =
        (state, now) -> {
          decisions.incrementAndGet();
          return TestValidators.PLANNER.plan(state, now);
        };
    Forecast result =
        new Forecaster(
                counting,
                new ClusterState(slow, step.views().get(0).state().status()),
                step.endTime(),
                2)
            .run(List.of(new NodeEvent.LosesPower("a")), List.of("a"));
    assertThat(result.effectOn(slow.findResource("signer").orElseThrow()).nodes())
        .containsExactly("b");
    assertThat(decisions).hasValueLessThan(30);
  }

  @ParameterizedTest
  @CsvSource({"5, 0", "5, 40", "396, 0"})
  void predictedTimeIncludesTheMarginAndTheLag(int margin, int lag) throws InputException {
    StepReport step =
        TestValidators.run(
            Form.FOLLOWERS.file(margin, 10),
            "lags: {node: b, by: " + lag + "s}, time-passes: 1min");
    Duration time =
        rehearsePowerLoss(step)
            .recoveryTimeOf(step.configuration().findResource("signer").orElseThrow());
    // Fencing, a block, an interval of the check and the start take 15 s.
    assertThat(time.minusSeconds(margin + lag)).isBetween(Duration.ZERO, Duration.ofSeconds(15));
  }
}
