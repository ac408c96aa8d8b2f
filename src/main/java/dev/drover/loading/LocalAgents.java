package dev.drover.loading;

import dev.drover.change.AgentCatalogue;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.devices.FenceAgentAction;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.local.LocalAgentRunner;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRegistry;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentProgram;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Finds the agents on this machine and their metadata. */
public final class LocalAgents implements AgentCatalogue {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The directory that contains {@code resource.d}. */
  private final Path ocfRoot;

  /** The directories of fence agents. */
  private final List<Path> fenceAgentFolders;

  public LocalAgents(Path ocfRoot, List<Path> fenceAgentFolders) {
    this.ocfRoot = ocfRoot;
    this.fenceAgentFolders = fenceAgentFolders;
  }

  public Path ocfRoot() {
    return ocfRoot;
  }

  /** Returns the agents in the usual directories. */
  public static LocalAgents inUsualFolders() {
    return new LocalAgents(
        Optional.ofNullable(System.getenv("OCF_ROOT"))
            .map(Path::of)
            .orElse(LocalAgentRunner.OCF_ROOT),
        FenceAgentProgram.DEFAULT_FOLDERS);
  }

  /** Returns which agents are installed. */
  public InstalledAgents installed() {
    return new InstalledAgents(
        ocfRoot,
        LocalAgentRunner.INIT_SCRIPTS,
        fenceAgentFolders,
        InstalledAgents.SYSTEMD_UNIT_FOLDERS,
        ComposeAgent.DEFAULT_FOLDERS);
  }

  @Override
  public Set<String> findAll() {
    return installed().findAll();
  }

  @Override
  public boolean isInstalled(AgentId agent) {
    return installed().isInstalled(agent);
  }

  /** Runs an agent for its metadata, and reads them. */
  @Override
  public AgentMetadata readMetadata(AgentId agent) throws InvalidMetadataException {
    return AgentMetadataReader.read(agent.toString(), printMetadata(agent));
  }

  /** Runs an agent for its metadata, and returns what it prints. */
  public String printMetadata(AgentId agent) throws InvalidMetadataException {
    return agent.isFenceDevice() ? runFenceAgent(agent) : runResourceAgent(agent);
  }

  /** Runs a resource agent once, without a cluster, and waits for its result. */
  public AgentResult run(AgentCall call) {
    try (LocalAgentRunner runner =
        new LocalAgentRunner(
            ocfRoot,
            null,
            LocalAgentRunner.INIT_SCRIPTS,
            null,
            line -> {},
            ProcessLimits.defaults(1),
            ProgramRegistry.NONE)) {
      CompletableFuture<AgentResult> ended = new CompletableFuture<>();
      runner.start(call, ended::complete);
      return ended.join();
    }
  }

  private String runResourceAgent(AgentId agent) throws InvalidMetadataException {
    AgentResult result = run(AgentQuestionHandler.metadataCall(agent, TIMEOUT));
    if (result.output().isBlank()) {
      throw new InvalidMetadataException(
          result.operationResult().reason().isEmpty()
              ? "only `ocf` and `stonith` agents provide metadata"
              : result.operationResult().reason());
    }
    return result.output();
  }

  private String runFenceAgent(AgentId agent) throws InvalidMetadataException {
    try (LocalProgramRunner runner = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      FenceAgentResult result =
          new FenceAgentProgram(fenceAgentFolders, runner)
              .run(
                  new FenceAgentCall(
                      agent.type(), FenceAgentAction.METADATA.apiName(), Map.of(), TIMEOUT))
              .join();
      if (!result.hasSucceeded()) {
        throw new InvalidMetadataException(result.reason());
      }
      return result.output();
    }
  }
}
