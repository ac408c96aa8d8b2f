package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a name in {@code --may-stop} is pointed out if it is that of no resource. */
@Tag(TestLevel.SWEEPS)
class UnknownExemptionTest extends SignerAndWebCluster {
  @Test
  void typoIsPointedOut() throws IOException {
    String command = apply(HEAD + DEVICE + SIGNER) + " --may-stop ";
    expect(1, command + "wbe", "`--may-stop` names `wbe`", "did you mean `web`?");
    expect(1, "resource disable web --no-outage --may-stop wbe", "did you mean `web`?");
    assertThat(expect(0, command + "web --wait=1min")).doesNotContain("`--may-stop` names");
    // A pipeline may repeat its command after the service has gone.
    expect(0, command + "web", "warning: `--may-stop` names `web`");
  }
}
