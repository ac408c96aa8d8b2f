package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.devices.FencingTopology;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.fencing.agent.FenceAgentProgram;
import dev.drover.fencing.device.PowerAnswer;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an agent of the fence-agents package if it is installed. */
@Tag(TestLevel.REAL)
class FenceDummyTest {
  @TempDir Path folder;

  @Test
  void fencesWithFenceDummy() throws IOException {
    List<Path> folders =
        Stream.concat(
                FenceAgentProgram.DEFAULT_FOLDERS.stream(),
                Arrays.stream(Optional.ofNullable(System.getenv("PATH")).orElse("").split(":"))
                    .filter(each -> each.startsWith("/"))
                    .map(Path::of))
            .toList();
    assumeTrue(
        folders.stream().anyMatch(each -> Files.isExecutable(each.resolve("fence_dummy"))),
        "fence_dummy of the package fence-agents is not installed");
    Path statusFile = Files.writeString(folder.resolve("status"), "on");
    FencingDevice device =
        FencingDeviceReader.read(
                "dummy",
                "fence_dummy",
                Map.of("status_file", statusFile.toString(), "pcmk_host_check", "none"))
            .device();
    try (LocalProgramRunner supervisor = new LocalProgramRunner(ProcessLimits.defaults(2));
        RealFenceAgents agents = new RealFenceAgents(folders, supervisor)) {
      FencingExecutor fencingExecutor =
          agents.createExecutor(new FencingConfiguration(List.of(device), FencingTopology.NONE));
      for (FenceAgentAction action :
          List.of(FenceAgentAction.OFF, FenceAgentAction.ON, FenceAgentAction.REBOOT)) {
        FencingResult result =
            TestPrograms.await(fencingExecutor.fence(FencingTestSetup.createRequest(action)));
        assertEquals(Certainty.SUCCEEDED, result.certainty(), result.reason());
        assertEquals(
            action == FenceAgentAction.OFF ? "off" : "on", Files.readString(statusFile).strip());
        assertEquals(
            action == FenceAgentAction.OFF ? PowerAnswer.Kind.OFF : PowerAnswer.Kind.ON,
            TestPrograms.await(agents.deviceRunner.queries().askStatus(List.of(device), "n1"))
                .kind());
      }
      assertTrue(
          TestPrograms.await(
                  agents.deviceRunner.run(
                      device, FenceAgentAction.STATUS, "n1", FencingTestSetup.TIMEOUT))
              .hasSucceeded());

      Files.writeString(statusFile, "off");
      Duration delay = Duration.ofHours(1);
      FencingRequest delayed =
          new FencingRequest(
              "n1",
              FenceAgentAction.REBOOT,
              "scheduler",
              delay,
              delay,
              FencingTestSetup.TIMEOUT,
              null,
              Set.of());
      assertTrue(TestPrograms.await(fencingExecutor.fence(delayed)).hasSucceeded());
      assertEquals("on", Files.readString(statusFile).strip());
    }
  }
}
