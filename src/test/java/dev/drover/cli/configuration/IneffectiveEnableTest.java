package dev.drover.cli.configuration;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code resource enable --wait} fails if something that it names stays disabled. */
@Tag(TestLevel.SWEEPS)
class IneffectiveEnableTest extends SignerAndWebCluster {
  @ParameterizedTest
  @CsvSource({"shop, app", "db, shop", "app, shop"})
  void failsUntilTheOtherStopHasEnded(String disabled, String enabled) throws IOException {
    expect(0, apply(FILE + SHOP) + " --wait=1min");
    expect(0, "resource disable " + disabled + " --wait=1min");
    expect(1, "resource enable " + enabled + " --wait=1min", "stays stopped", "error: ");
    expect(0, "resource enable " + disabled + " --wait=1min");
  }
}
