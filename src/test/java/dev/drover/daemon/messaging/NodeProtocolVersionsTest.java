package dev.drover.daemon.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.controller.protocol.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NodeProtocolVersionsTest {
  private final List<String> warnings = new ArrayList<>();
  private final NodeProtocolVersions versions =
      new NodeProtocolVersions("quay", () -> false, warnings::add);

  @Test
  void nodeWithoutVersionHasTheOldestSupportedOne() {
    assertTrue(versions.isUnderstoodBy("dock", 1));
    assertFalse(versions.isUnderstoodBy("dock", 2));
    assertTrue(versions.isUnderstoodBy("quay", MessageCodec.VERSION));
  }

  @Test
  void warnsOnceOfAnUnsupportedMember() {
    versions.recordVersion("dock", logStatus("dock", MessageCodec.VERSION));
    versions.recordVersion("dock", logStatus("dock", null));
    versions.recordVersion("dock", logStatus("dock", null));
    assertEquals(
        List.of("dock runs an older release than 0.2.0, which is no longer supported"), warnings);
    assertFalse(versions.isUnderstoodBy("dock", 1));
  }

  private static ClusterMessage.LogStatus logStatus(String node, @Nullable Integer protocol) {
    return new ClusterMessage.LogStatus(node, 1, "6c2f", true, false, false, protocol, null);
  }
}
