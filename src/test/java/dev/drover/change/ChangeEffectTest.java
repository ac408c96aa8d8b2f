package dev.drover.change;

import static dev.drover.simulator.TestValidators.SCHEDULER;
import static dev.drover.simulator.TestValidators.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestValidators.Form;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that previews of changes look past a handover. */
class ChangeEffectTest {

  private static final String PAIR = Form.CITIZEN.file(5, 2);
  private static final String MOVED = PAIR + "  - {locate: Peer, on: b, score: INFINITY}\n";

  private static ClusterState read(String file) throws InputException {
    return ClusterFileReader.read(file, "cluster.yaml");
  }

  private static ChangePreview preview(String file, String events) throws InputException {
    StepReport step = run(PAIR, events);
    ClusterState changed =
        new ClusterState(read(file).configuration(), step.views().get(0).state().status());
    return ChangeEffect.of(SCHEDULER::decide, changed, step.endTime()).toPreview(List.of());
  }

  @Test
  void followerThatStopsAfterTheWaitIsDisturbed() throws InputException {
    ChangePreview preview = preview(MOVED, "time-passes: 5s");
    assertThat(preview.disturbed()).containsExactlyInAnyOrder("address", "signer", "citizen");
    assertThat(preview.warnings()).isEmpty();
    assertThat(
            new DisturbanceCheck(Set.of("Peer", "address", "signer"))
                .check(SCHEDULER::decide, read(PAIR), read(MOVED), Instant.EPOCH)
                .orElseThrow()
                .text())
        .contains("`citizen` would stop or move");
  }

  @Test
  void harmlessEditOfAFileIsSafe() throws InputException {
    ClusterState edited = read(PAIR.replace("score: 50", "score: 60"));
    assertThat(
            new DisturbanceCheck(Set.of())
                .check(SCHEDULER::decide, read(PAIR), edited, Instant.EPOCH))
        .isEmpty();
  }

  @Test
  void onlyAChangeThatNeedsAHandoverWarnsOfAHalt() throws InputException {
    String halt = "chain: halts, time-passes: 1min";
    assertThat(preview(MOVED, halt).warnings())
        .containsExactly(
            "warning: the chain is halted, and signer may sign on b only after a new block");
    assertThat(preview(PAIR, halt).warnings()).isEmpty();
  }

  @Test
  void clusterIsBusyUntilTheWaitIsOverdue() throws InputException {
    assertThat(preview(PAIR, "chain: halts, loses-power: a").hasActions()).isTrue();
    assertThat(preview(PAIR, "chain: halts, loses-power: a, time-passes: 2min").hasActions())
        .isFalse();
  }
}
