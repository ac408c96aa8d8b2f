package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.devices.FencingTopology;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.model.config.Configuration.FencingLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests fencing with shell scripts as agents. */
class RealFencingTest {
  private static final String METADATA =
      """
      <resource-agent name="fence_x"><parameters><parameter name="plug"/></parameters>
      <actions><action name="on"/><action name="off"/><action name="reboot"/></actions>
      </resource-agent>\
      """;

  @TempDir Path folder;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  @AfterEach
  void close() {
    supervisor.close();
  }

  @Test
  void killsHangingAgentAndTriesNextLevel() throws IOException {
    installAgent("fence_stuck", "sleep 300");
    installAgent("fence_well", "printf '%s\\n' \"$input\" >" + folder.resolve("log"));
    try (RealFenceAgents agents = new RealFenceAgents(List.of(folder), supervisor)) {
      FencingResult result =
          TestPrograms.await(
              agents
                  .createExecutor(createConfiguration())
                  .fence(FencingTestSetup.createRequest(FenceAgentAction.REBOOT)));
      assertEquals(Certainty.SUCCEEDED, result.certainty(), result.reason());
      assertEquals(List.of("well"), result.devices());
      assertEquals(
          "reboot of `fence_stuck` exceeded its timeout of 1000 ms and was killed",
          result.attempts().get(0).reason());
      assertEquals(
          "action=reboot\nnodename=n1\npasswd=s3cret\nplug=2\n",
          Files.readString(folder.resolve("log")));
      assertTrue(result.duration().compareTo(Duration.ofSeconds(30)) < 0, result.toString());
      assertFalse(result.toString().contains("s3cret"), result.toString());
      assertEquals(List.of("well"), agents.history.entries().get(0).devices());
    }
  }

  private static FencingConfiguration createConfiguration() {
    Map<String, String> map = Map.of("pcmk_host_map", "n1:2", "passwd", "s3cret");
    FencingDevice stuck =
        FencingDeviceReader.read(
                "stuck", "fence_stuck", Map.of("pcmk_host_list", "n1", "pcmk_reboot_timeout", "1s"))
            .device();
    FencingDevice well = FencingDeviceReader.read("well", "fence_well", map).device();
    List<FencingLevel> levels =
        List.of(
            new FencingLevel("one", "n1", null, null, null, 1, List.of("stuck")),
            new FencingLevel("two", "n1", null, null, null, 2, List.of("well")));
    return new FencingConfiguration(List.of(stuck, well), new FencingTopology(levels, Map.of()));
  }

  private void installAgent(String name, String otherwise) {
    TestPrograms.writeExecutable(
        folder.resolve(name),
        """
        #!/bin/sh
        input=$(cat)
        case "$input" in
        action=metadata*) cat <<END
        %s
        END
        ;;
        *) %s ;;
        esac
        """
            .formatted(METADATA, otherwise));
  }
}
