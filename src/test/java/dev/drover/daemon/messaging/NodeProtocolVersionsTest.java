package dev.drover.daemon.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NodeProtocolVersionsTest {
  private final List<String> warnings = new ArrayList<>();
  private final NodeProtocolVersions versions = new NodeProtocolVersions("quay", warnings::add);

  @Test
  void silentNodeCountsAsTheOldestSupportedRelease() {
    assertFalse(versions.hasReportedOlder("dock", Capability.TYPED_RESULTS));
    assertFalse(versions.isUnderstoodBy("dock", Capability.TYPED_RESULTS));
    assertFalse(versions.isUnsupported("dock"));
    assertFalse(versions.hasReportedSupported("dock"));
    assertTrue(versions.isUnderstoodBy("quay", Capability.TYPED_RESULTS));
  }

  @Test
  void warnsOnceOfAnUnsupportedMember() {
    versions.recordVersion("dock", logStatus("dock", MessageCodec.VERSION));
    versions.recordVersion("dock", logStatus("dock", 6));
    versions.recordVersion("dock", logStatus("dock", null));
    assertEquals(
        List.of("dock runs a release before 0.7.0, which is no longer supported"), warnings);
    assertTrue(versions.hasReportedOlder("dock", Capability.SUPPORTED_RELEASE));
  }

  private static ClusterMessage.LogStatus logStatus(String node, @Nullable Integer protocol) {
    return new ClusterMessage.LogStatus(node, 1, "6c2f", true, false, false, protocol, null);
  }
}
