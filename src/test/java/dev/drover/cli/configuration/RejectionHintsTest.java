package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the hints of a rejection fit a change that was not made. */
@Tag(TestLevel.SWEEPS)
class RejectionHintsTest extends SignerAndWebCluster {
  @ParameterizedTest
  @CsvSource({
    "property set fencing-enabled=false, `fencing-enabled=true` avoids this",
    "property set no-quorum-policy=ignore, leaving out `no-quorum-policy` avoids this",
    "resource meta web requires=nothing, `requires=fencing` avoids this"
  })
  void noHintUndoesTheRejectedChange(String command, String hint) {
    assertThat(expect(1, command, "nothing was changed", hint))
        .doesNotContain("run `drover", "enable fencing");
  }
}
