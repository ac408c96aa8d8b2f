package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a restart ends no stop but its own. */
@Tag(TestLevel.SWEEPS)
class StopsDuringRestartTest extends SignerAndWebCluster {
  private static final String RESTART = "resource restart signer --wait=1min";

  @ParameterizedTest
  @CsvSource({"before 1, 65", "after 1, 1", "before 2, 1"})
  void colleaguesStopOutlastsTheRestart(String moment, int exitCode) throws Exception {
    cluster.addOperator("otto", OperatorRole.OPERATE);
    String output =
        runInterleaved(RESTART, moment, () -> expectOf("otto", 0, "resource disable signer"));
    assertThat(nodesOf("signer")).isEmpty();
    assertThat(output).startsWith(exitCode + " ").contains("`drover resource enable signer`");
    expect(0, "status", "signer is disabled: set by otto");
  }

  @Test
  void restartNamesTheStopOfAGroup() throws IOException {
    expect(0, apply(GROUPED) + " --wait=1min");
    assertThat(runInterleaved(RESTART, "after 1", () -> expect(0, "resource disable all")))
        .startsWith("1 ")
        .contains("signer was not started again, because all is disabled");
    expect(0, "resource enable all");
    assertThat(nodesOf("signer")).hasSize(1);
  }

  @Test
  void unrelatedChangeDoesNotFailTheRestart() {
    assertThat(runInterleaved(RESTART, "before 1", () -> expect(0, "resource disable web")))
        .startsWith("0 ")
        .contains("signer runs on");
  }

  @Test
  void stopOfTheRestartDoesNotLetAMemberOutOfADisabledGroup() throws IOException {
    expect(0, apply(GROUPED) + " --wait=1min");
    String output =
        runInterleaved(
            RESTART,
            "after 1",
            () -> {
              expect(0, "resource disable all");
              cluster.run("ann", List.of(apply(FILE).split(" ")));
            });
    assertThat(nodesOf("signer")).as(output).isEmpty();
  }
}
