package dev.drover.cli.configuration;

import dev.drover.levels.TestLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the warning about a ban that leaves a node without fencing. */
@Tag(TestLevel.SWEEPS)
class BannedDeviceTest extends SignerAndWebCluster {
  @Test
  void banOfTheOnlyDeviceWarnsAndIsStored() {
    expect(0, "resource ban switch b", "warning: a: the devices that could fence");
    expect(0, "status --full", "switch is banned from b");
  }

  @Test
  void lateChecksDoNotHoldTheBanUp() {
    cluster.holdChecks();
    expect(0, "resource ban switch b", "not checked for dangers");
  }
}
