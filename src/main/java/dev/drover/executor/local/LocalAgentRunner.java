package dev.drover.executor.local;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.Ipv6Announcer;
import dev.drover.executor.LsbAgent;
import dev.drover.executor.OcfAgent;
import dev.drover.executor.PacemakerToolCheck;
import dev.drover.executor.ReloadSupportCache;
import dev.drover.executor.ReloadSupportCache.ReloadSupportReader;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.SerialResourceAgent;
import dev.drover.executor.ServiceAgent;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitName;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.check.RequestAgent;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.compose.StoppedProjectWatch;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRegistry;
import dev.drover.executor.systemd.GuardedContainers;
import dev.drover.executor.systemd.SystemdAgent;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.transport.http.EndpointClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the resource agents of this machine, whatever their standard.
 *
 * <p>Stops, monitors, checks, metadata requests and all other tasks have separate limits, so that
 * hanging starts do not delay stops and monitors of other resources. The calls of one resource run
 * one at a time.
 */
public final class LocalAgentRunner implements ResourceAgent, AutoCloseable {
  /** The directory for OCF agents on Debian and Red Hat, unless {@code OCF_ROOT} is set. */
  public static final Path OCF_ROOT = Path.of("/usr/lib/ocf");

  /** The directory for LSB init scripts. */
  public static final Path INIT_SCRIPTS = Path.of("/etc/init.d");

  /** How many agents are asked for metadata at a time. */
  private static final int MAX_METADATA_REQUESTS = 2;

  /** Ten times the size of the longest metadata of common agents. */
  private static final int MAX_METADATA_BYTES = 256 * 1024;

  private static final Set<TaskName> READ_ONLY_TASKS =
      Set.of(Task.MONITOR, Task.STATUS, Task.VALIDATE_ALL);

  private final List<LocalProgramRunner> supervisors = new ArrayList<>();
  private final EndpointClient endpoints = new EndpointClient();
  private final SystemdAgent systemdAgent;
  private final LsbAgent initScripts;
  private final StoppedProjectWatch stoppedProjects;
  private final ComposeAgent projectQueries;
  private final OcfAgent ocfQueries;
  private final Map<String, ResourceAgent> checkAgents;
  private final Map<String, ResourceAgent> stopAgents;
  private final Map<String, ResourceAgent> monitorAgents;
  private final Map<String, ResourceAgent> metadataAgents;
  private final Map<String, ResourceAgent> otherAgents;
  private final ResourceAgent serialAgent = new SerialResourceAgent(this::startNow);

  /**
   * Creates the agents, which are looked up in the given directories.
   *
   * @param ocfRoot the directory that contains {@code resource.d}
   * @param toolFolder the directory of the tools by which OCF agents ask the cluster; null if there
   *     is no cluster
   * @param initScriptFolder the directory of init scripts
   * @param metadataReader reads how OCF agents reload; null if they are not to be asked
   * @param logger receives warnings about agents, one line each
   * @param limits apply separately to stops, monitors and all other tasks
   * @param registry keeps track of the agents that change resources
   */
  public LocalAgentRunner(
      Path ocfRoot,
      @Nullable Path toolFolder,
      Path initScriptFolder,
      @Nullable ReloadSupportReader metadataReader,
      Consumer<String> logger,
      ProcessLimits limits,
      ProgramRegistry registry) {
    systemdAgent =
        new SystemdAgent(
            SystemdAgent.SYSTEM_BUS,
            SystemdAgent.DEFAULT_RECONNECT_TIMEOUT,
            SystemdAgent.DROP_IN_FOLDER);
    ReloadSupportCache reloadSupportCache =
        metadataReader == null ? null : createReloadSupportCache(metadataReader, logger, limits);
    PacemakerToolCheck toolCheck = toolFolder == null ? null : new PacemakerToolCheck(toolFolder);
    ResourceAgent unitsOfScripts =
        (call, whenEnded) ->
            initScriptFolder.equals(INIT_SCRIPTS) && SystemdAgent.isAvailable()
                ? systemdAgent.start(call, whenEnded)
                : ResourceAgent.completeWithoutRunning(
                    AgentResult.completed(OcfExitCode.OK, "", Duration.ZERO), whenEnded);
    Function<LocalProgramRunner, Map<String, ResourceAgent>> createAgents =
        supervisor -> {
          supervisors.add(supervisor);
          LsbAgent lsbAgent = new LsbAgent(initScriptFolder, supervisor, unitsOfScripts);
          return Map.ofEntries(
              Map.entry(
                  "ocf",
                  new Ipv6Announcer(
                      new OcfAgent(ocfRoot, toolCheck, supervisor, reloadSupportCache),
                      supervisor)),
              Map.entry("lsb", lsbAgent),
              Map.entry("systemd", systemdAgent),
              Map.entry("service", new ServiceAgent(lsbAgent, systemdAgent)),
              Map.entry("compose", new ComposeAgent(ComposeAgent.DEFAULT_FOLDERS, supervisor)),
              Map.entry("check", new RequestAgent(supervisor, endpoints)));
        };
    LocalProgramRunner monitorPrograms = new LocalProgramRunner(limits);
    initScripts = new LsbAgent(initScriptFolder, monitorPrograms, unitsOfScripts);
    LocalProgramRunner queryPrograms = new LocalProgramRunner(limits);
    supervisors.add(queryPrograms);
    projectQueries = new ComposeAgent(ComposeAgent.DEFAULT_FOLDERS, queryPrograms);
    ocfQueries = new OcfAgent(ocfRoot, toolCheck, queryPrograms, reloadSupportCache);
    stoppedProjects = new StoppedProjectWatch(projectQueries, StoppedProjectWatch.INTERVAL);
    stopAgents = createAgents.apply(new LocalProgramRunner(limits, registry));
    monitorAgents = createAgents.apply(monitorPrograms);
    checkAgents = createAgents.apply(new LocalProgramRunner(limits));
    metadataAgents = createAgents.apply(new LocalProgramRunner(metadataLimits(limits)));
    otherAgents = createAgents.apply(new LocalProgramRunner(limits, registry));
  }

  private ReloadSupportCache createReloadSupportCache(
      ReloadSupportReader metadataReader, Consumer<String> logger, ProcessLimits limits) {
    LocalProgramRunner supervisor = new LocalProgramRunner(metadataLimits(limits));
    supervisors.add(supervisor);
    return new ReloadSupportCache(supervisor, metadataReader, logger);
  }

  private static ProcessLimits metadataLimits(ProcessLimits limits) {
    return new ProcessLimits(
        MAX_METADATA_REQUESTS, limits.maxWaiting(), MAX_METADATA_BYTES, limits.gracePeriod());
  }

  private Map<String, ResourceAgent> agentsFor(TaskName task) {
    if (task.isStopOrDemote()) {
      return stopAgents;
    }
    if (task == Task.META_DATA) {
      return metadataAgents;
    }
    return READ_ONLY_TASKS.contains(task) ? monitorAgents : otherAgents;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    return call.task() == Task.META_DATA
        ? startNow(call, whenEnded)
        : serialAgent.start(call, whenEnded);
  }

  private RunningCall startNow(AgentCall call, Consumer<AgentResult> whenEnded) {
    boolean isCheck = call.task() == Task.STATUS && call.agent().equals(RequestAgent.ID);
    Map<String, ResourceAgent> agents = isCheck ? checkAgents : agentsFor(call.task());
    ResourceAgent agent = agents.get(call.agent().standard());
    if (agent == null) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notSupported(
              "found the standard `%s`, expected one of %s"
                  .formatted(
                      call.agent().standard(), String.join(", ", new TreeSet<>(agents.keySet())))),
          whenEnded);
    }
    return agent.start(call, whenEnded);
  }

  /** Returns the unit that an agent runs on this machine; empty if it runs something else. */
  public Optional<String> unitOf(AgentId agent) {
    return Optional.of(agent)
        .filter(AgentId::mayBeUnit)
        .filter(each -> each.standard().equals("systemd") || !initScripts.isInstalled(each))
        .map(each -> UnitName.complete(each.type()))
        .filter(unit -> UnitName.findProblem(unit) == null);
  }

  /** See {@link SystemdAgent#guardContainers}. */
  public void guardContainers(
      Set<String> units, Executor fileThread, Consumer<GuardedContainers> whenEnded) {
    systemdAgent.guardContainers(units, fileThread, whenEnded);
  }

  /** See {@link SystemdAgent#leaveToOperator}. */
  public void leaveToOperator(String unit, boolean isLeft) {
    systemdAgent.leaveToOperator(unit, isLeft);
  }

  /** See {@link SystemdAgent#permitRunning}. */
  public CompletableFuture<Void> permitRunning(List<String> units) {
    return systemdAgent.permitRunning(units);
  }

  /**
   * Returns what asks the units, projects and agents of this machine for their timeouts.
   *
   * @param stopWithin how long a shutdown waits for the resources; zero if it does not
   */
  public TimeoutAdvisor timeoutAdvisor(Duration stopWithin) {
    return new LocalTimeoutAdvisor(systemdAgent, projectQueries, ocfQueries, stopWithin);
  }

  public ServiceQueries serviceQueries() {
    return new LocalServiceQueries(systemdAgent, projectQueries, this::unitOf);
  }

  /** Implements {@link UnitWatch}. */
  public RunningCall watchUnit(AgentCall call, Runnable whenStarted) {
    if (call.agent().isComposeProject()) {
      return stoppedProjects.watch(call, whenStarted);
    }
    return unitOf(call.agent())
        .map(unit -> systemdAgent.watch(unit, call.metaAttributes(), whenStarted))
        .orElse(() -> {});
  }

  /** Cancels all running operations. */
  @Override
  public void close() {
    supervisors.forEach(LocalProgramRunner::cancelAll);
    supervisors.forEach(LocalProgramRunner::close);
    stoppedProjects.close();
    systemdAgent.close();
    endpoints.close();
  }
}
