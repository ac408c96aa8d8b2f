package dev.drover.fencing;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.SystemTimer;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.agent.FenceAgentProgram;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.fencing.device.TargetCheck;
import dev.drover.format.xml.AgentMetadataReader;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

/** An executor that runs real programs in real time. */
final class RealFenceAgents implements AutoCloseable {
  private final SystemTimer timer = new SystemTimer("timer");
  final FencingHistory history = new FencingHistory(10, InstantSource.system());
  final DeviceRunner deviceRunner;

  RealFenceAgents(List<Path> folders, LocalProgramRunner supervisor) {
    FenceAgentProgram programs = new FenceAgentProgram(folders, supervisor);
    deviceRunner =
        new DeviceRunner(
            programs, new FenceAgentMetadataCache(programs, AgentMetadataReader::read), timer);
  }

  FencingExecutor createExecutor(FencingConfiguration configuration) {
    FencingExecutor fencingExecutor =
        new FencingExecutor(
            "n2",
            deviceRunner,
            new TargetCheck(deviceRunner, timer),
            history,
            timer,
            new Random(1));
    fencingExecutor.configure(configuration);
    return fencingExecutor;
  }

  @Override
  public void close() {
    timer.close();
  }
}
