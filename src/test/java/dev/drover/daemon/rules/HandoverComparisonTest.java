package dev.drover.daemon.rules;

import static dev.drover.simulator.TestValidators.PLANNER;
import static dev.drover.simulator.TestValidators.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestValidators.Form;
import dev.drover.simulator.forecast.Forecaster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the preview of other rules for a validator with a handover. */
class HandoverComparisonTest {

  private static final String PAIR = Form.CITIZEN.file(5, 2);
  private static final String ADVANCING = "time-passes: 5s";
  private static final String HALTED = "chain: halts, time-passes: 1min";

  private static RulesChanges compare(TransitionPlanner newRules, String events)
      throws InputException {
    StepReport step = run(PAIR, events);
    return RulesComparison.compare(
        PLANNER,
        newRules,
        step.views().get(0).state(),
        new NodeLossRehearsal(List.of("a", "b"), List.of()),
        step.endTime());
  }

  @Test
  void outcomeOfALossIncludesTheStartAfterTheWait() throws InputException {
    StepReport step = run(PAIR, ADVANCING);
    ClusterState lost = LostNodeMarker.withMemberLost(step.views().get(0).state(), "a");
    assertThat(new Forecaster(PLANNER, lost, step.endTime(), 2).withoutObstacles().roles())
        .containsEntry("signer", Map.of("b", Role.STARTED));
  }

  @Test
  void haltIsNamedButDoesNotCountAgainstTheSameRules() throws InputException {
    RulesChanges changes = compare(PLANNER, HALTED);
    assertThat(changes.text()).contains("the same decisions", "if a fails: the chain is halted");
    assertThat(changes.isHarmful()).isFalse();
  }

  @Test
  void rulesThatMoveTheSignerAreHarmfulOnlyDuringAHalt() throws InputException {
    Configuration moved =
        ClusterFileReader.read(
                PAIR + "  - {locate: Peer, on: b, score: INFINITY}\n", "cluster.yaml")
            .configuration();
    TransitionPlanner moving =
        (state, now) -> PLANNER.plan(new ClusterState(moved, state.status()), now);
    RulesChanges advancing = compare(moving, ADVANCING);
    assertThat(advancing.isHarmful()).as(advancing.text()).isFalse();
    RulesChanges halted = compare(moving, HALTED);
    assertThat(halted.text()).contains("now: the chain is halted");
    assertThat(halted.isHarmful()).isTrue();
  }
}
