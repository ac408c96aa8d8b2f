package dev.drover.daemon.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.FakeResourceAgent;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperationAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeProtocolVersionsTest {
  private final List<String> warnings = new ArrayList<>();
  private final NodeProtocolVersions versions =
      new NodeProtocolVersions("quay", () -> false, warnings::add);

  @Test
  void nodeWithoutVersionHasNoCapabilityButIsNotCalledOlder() {
    assertFalse(versions.hasReportedOlder("dock", Capability.NODE_LIST));
    assertFalse(versions.isUnderstoodBy("dock", Capability.NODE_LIST));
    assertTrue(versions.isUnderstoodBy("quay", Capability.HANDOVER));
  }

  @Test
  void warnsOnceOfAnUnsupportedMember() {
    versions.recordVersion("dock", logStatus("dock", MessageCodec.VERSION));
    versions.recordVersion("dock", logStatus("dock", null));
    versions.recordVersion("dock", logStatus("dock", null));
    assertEquals(
        List.of("dock runs an older release than 0.3.0, which is no longer supported"), warnings);
    assertTrue(versions.hasReportedOlder("dock", Capability.SUPPORTED_RELEASE));
  }

  private static ClusterMessage.LogStatus logStatus(String node, @Nullable Integer protocol) {
    return new ClusterMessage.LogStatus(node, 1, "6c2f", true, false, false, protocol, null);
  }

  @ParameterizedTest
  @CsvSource({
    "2, start, 0, drover-check.up.tcp, true",
    "2, monitor, 1000, drover-check.up.tcp, true",
    "2, monitor, 0, drover-check.up.tcp, false",
    "2, monitor, 0, drover-role.query, true",
    "2, stop, 0, drover-role.query, false",
    "2, start, 0, priority, false",
    "3, start, 0, drover-role.query, false"
  })
  void olderNodeGetsNoOperationThatNeedsChecksOrRoles(
      int version, String task, long intervalMs, String option, boolean isWithheld) {
    NodeProtocolVersions known = new NodeProtocolVersions("leader", () -> false, warning -> {});
    known.recordVersion(
        "a", new ClusterMessage.LogStatus("a", 1, "6c2f", true, false, false, version, true));
    var plain = FakeResourceAgent.createAssignment(LeaderToken.NONE, task, "web", intervalMs, "d1");
    var assignment =
        new OperationAssignment(
            plain.token(), 1, plain.operation(), plain.call().withMeta(Map.of(option, "1")));
    assertEquals(isWithheld, known.wouldDisregardChecks(assignment));
  }
}
