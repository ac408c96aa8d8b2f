package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which outlet an agent switches. Like the agents of the fence-agents package, it treats
 * {@code plug} and {@code port} as one option and uses the last value.
 */
class FixedOutletTest {
  @TempDir Path folder;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  @BeforeEach
  void installAgent() {
    TestPrograms.writeExecutable(
        folder.resolve("fence_outlet"),
        """
        #!/bin/sh
        outlet=none
        while IFS='=' read -r name value; do
          case $name in
          action) action=$value ;;
          plug | port) outlet=$value ;;
          esac
        done
        [ "$action" != metadata ] || cat <<END
        <resource-agent name="fence_outlet"><parameters>
        <parameter name="plug" obsoletes="port"/><parameter name="port" deprecated="1"/>
        </parameters><actions><action name="off"/></actions></resource-agent>
        END
        [ "$action" = metadata ] || echo "$action $outlet"
        """);
  }

  @AfterEach
  void close() {
    supervisor.close();
  }

  @Test
  void switchesConfiguredOutlet() {
    assertEquals("off 5\n", turnOff(Map.of("plug", "5", "pcmk_host_list", "n2")));
    assertEquals("off 5\n", turnOff(Map.of("port", "5", "pcmk_host_list", "n2")));
    assertEquals("off 5\n", turnOff(Map.of("plug", "5", "port", "dynamic")));
    assertEquals("off 5\n", turnOff(Map.of("port", "5", "plug", "dynamic")));
    assertEquals("off 5\n", turnOff(Map.of("plug", "5", "port", "6")));
    assertEquals("off 5\n", turnOff(Map.of("plug", "5", "pcmk_host_argument", "port")));
  }

  @Test
  void switchesOutletOfNodeIfNoneIsConfigured() {
    assertEquals("off n2\n", turnOff(Map.of("pcmk_host_list", "n2")));
    assertEquals("off 7\n", turnOff(Map.of("pcmk_host_map", "n2:7")));
    assertEquals("off 7\n", turnOff(Map.of("pcmk_host_map", "n2:7", "port", "dynamic")));
    assertEquals("off 7\n", turnOff(Map.of("pcmk_host_map", "n2:7", "pcmk_host_argument", "port")));
    assertEquals("off none\n", turnOff(Map.of("pcmk_host_argument", "none")));
  }

  private String turnOff(Map<String, String> parameters) {
    FencingDevice device = FencingDeviceReader.read("outlet", "fence_outlet", parameters).device();
    try (RealFenceAgents agents = new RealFenceAgents(List.of(folder), supervisor)) {
      FenceAgentResult result =
          TestPrograms.await(
              agents.deviceRunner.run(
                  device, FenceAgentAction.OFF, "n2", FencingTestSetup.TIMEOUT));
      assertTrue(result.hasSucceeded(), result.reason());
      return result.output();
    }
  }
}
