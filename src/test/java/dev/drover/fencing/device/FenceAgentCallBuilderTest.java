package dev.drover.fencing.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.fencing.FencingTestSetup;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Flag;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the parameters of an agent's call. */
class FenceAgentCallBuilderTest {
  @Test
  void passesNodeInTargetParameterOfAgent() {
    assertEquals(
        Map.of("nodename", "n1", "port", "n1"),
        buildParameters(FencingTestSetup.createDevice("a"), "port"));
    assertEquals(
        Map.of("nodename", "n1", "plug", "n1"),
        buildParameters(FencingTestSetup.createDevice("a"), "plug"));
    assertEquals(
        Map.of("nodename", "n1"), buildParameters(FencingTestSetup.createDevice("a"), "ip"));
  }

  @Test
  void prefersConfiguredTargetParameter() {
    FencingDevice device =
        FencingTestSetup.createDevice(
            "a", "pcmk_host_argument", "uuid", "pcmk_host_map", "N1:4711");
    assertEquals(Map.of("nodename", "n1", "uuid", "4711"), buildParameters(device, "port"));
    FencingDevice none = FencingTestSetup.createDevice("a", "pcmk_host_argument", "none");
    assertEquals(Map.of("nodename", "n1"), buildParameters(none, "port"));
  }

  @Test
  void keepsConfiguredValueExceptDynamic() {
    assertEquals(
        Map.of("nodename", "n1", "port", "7"),
        buildParameters(FencingTestSetup.createDevice("a", "port", "7"), "port"));
    assertEquals(
        Map.of("nodename", "n1", "port", "n1"),
        buildParameters(FencingTestSetup.createDevice("a", "port", "dynamic"), "port"));
  }

  @Test
  void passesNoNodeForActionOnDevice() {
    FenceAgentCall call =
        FenceAgentCallBuilder.build(
            FencingTestSetup.createDevice("a", "ip", "10.0.0.1"),
            FenceAgentAction.MONITOR,
            null,
            createMetadata("port"),
            FencingTestSetup.TIMEOUT);
    assertEquals(Map.of("ip", "10.0.0.1"), call.parameters());
    assertEquals("monitor", call.actionName());
  }

  private static Map<String, String> buildParameters(FencingDevice device, String parameter) {
    return FenceAgentCallBuilder.build(
            device, FenceAgentAction.OFF, "n1", createMetadata(parameter), FencingTestSetup.TIMEOUT)
        .parameters();
  }

  private static FenceAgentMetadata createMetadata(String parameter) {
    return new FenceAgentMetadata(
        new AgentMetadata(
            "",
            "",
            "",
            List.of(
                new AgentMetadata.Parameter(
                    parameter, Set.of(Flag.REQUIRED), "string", null, null, List.of(), "")),
            List.of()));
  }
}
