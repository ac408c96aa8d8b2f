package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.SystemdRestartCheck;
import dev.drover.devices.FenceAgentAction;
import dev.drover.executor.Examiner;
import dev.drover.executor.ProcFsProcessTable;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.StartGuards;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.XmlReloadSupportReader;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.local.LocalAgentRunner;
import dev.drover.executor.local.LocalExaminer;
import dev.drover.executor.local.LocalStartGuards;
import dev.drover.executor.local.RunningAgentFiles;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.signer.DatabaseInspector;
import dev.drover.executor.signer.LocalDatabaseInspector;
import dev.drover.executor.systemd.BootEnablement;
import dev.drover.executor.systemd.UnitJournal;
import dev.drover.executor.tools.AgentTools;
import dev.drover.fencing.SelfFencing;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgentProgram;
import dev.drover.transport.peer.SiteConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Runs resource agents and fencing devices on this machine, and can reboot it. */
public final class MachineExecutor implements AutoCloseable {
  private static final Map<FenceAgentAction, List<String>> SELF_FENCING_COMMANDS =
      Map.of(
          FenceAgentAction.REBOOT,
          List.of("/sbin/reboot", "-f"),
          FenceAgentAction.OFF,
          List.of("/sbin/poweroff", "-f"));

  /** Few questions wait, because members repeat them. */
  private static final ProcessLimits AUTOSTART_LIMITS =
      new ProcessLimits(1, 10, 64 * 1024, Duration.ofSeconds(1));

  private static final int MAX_FENCE_AGENTS = 16;

  private final DaemonLogger daemonLogger;
  private final RunningAgentFiles runningAgents;
  private final LocalAgentRunner agentRunner;
  private final LocalExaminer examiner;
  private final FenceAgent fenceAgent;
  private final LocalProgramRunner fenceAgentPrograms =
      LocalProgramRunner.withPriority(ProcessLimits.defaults(MAX_FENCE_AGENTS));
  private final LocalProgramRunner rebootSupervisor =
      new LocalProgramRunner(ProcessLimits.defaults(1));
  private final LocalProgramRunner autostartQueries = new LocalProgramRunner(AUTOSTART_LIMITS);

  /** Null unless systemd has started this daemon. */
  private final @Nullable BootEnablement ownUnit;

  private final LocalProgramRunner guardCommands = new LocalProgramRunner(AUTOSTART_LIMITS);
  private final ExecutorService guardThread;
  private final Path initScriptFolder;

  /** Creates an executor with the directories and limits of a site file. */
  public MachineExecutor(SiteConfiguration site, Machine machine, DaemonLogger daemonLogger) {
    String unit = System.getenv(SystemdRestartCheck.UNIT_VARIABLE);
    ownUnit =
        unit == null ? null : new BootEnablement(unit, autostartQueries, machine.monotonicClock());
    this.daemonLogger = daemonLogger;
    guardThread = machine.newThread("start-guards");
    SiteConfiguration.ResourceAgents agents = site.resourceAgents();
    initScriptFolder = agents.initScriptFolder();
    runningAgents =
        new RunningAgentFiles(
            site.dataFolder().resolve("running"),
            machine.kernelBootId() + " " + machine.bootId(),
            daemonLogger::warn);
    agentRunner =
        new LocalAgentRunner(
            agents.ocfFolder(),
            new AgentTools(site.dataFolder()).programFolder(),
            agents.initScriptFolder(),
            new XmlReloadSupportReader(),
            daemonLogger::warn,
            ProcessLimits.defaults(agents.maxConcurrent()),
            runningAgents);
    examiner =
        new LocalExaminer(
            agents.ocfFolder(),
            new AgentTools(site.dataFolder()).programFolder(),
            agents.initScriptFolder(),
            agentRunner.serviceQueries(),
            machine.monotonicClock());
    fenceAgent = new FenceAgentProgram(agents.fenceAgentFolders(), fenceAgentPrograms);
  }

  /** Returns the agent that runs all resources except fencing devices. */
  public ResourceAgent resourceAgent() {
    return agentRunner;
  }

  public Examiner examiner() {
    return examiner;
  }

  public UnitWatch unitWatch() {
    return agentRunner::watchUnit;
  }

  public StartGuards startGuards() {
    return new LocalStartGuards(agentRunner, guardCommands, guardThread);
  }

  /** See {@link LocalAgentRunner#timeoutAdvisor}. */
  public TimeoutAdvisor timeoutAdvisor(Duration stopWithin) {
    return agentRunner.timeoutAdvisor(stopWithin);
  }

  public DatabaseInspector databaseInspector() {
    return new LocalDatabaseInspector(ProcFsProcessTable.PROC_FOLDER, agentRunner.serviceQueries());
  }

  public FenceAgent fenceAgent() {
    return fenceAgent;
  }

  /** Ends the agents that a killed daemon has left behind, and waits for that. */
  public void endAgentsOfEarlierDaemon() {
    runningAgents.endAll();
  }

  /** Returns a finder for the services that this machine starts at boot. */
  public AutostartFinder autostartFinder() {
    return new AutostartFinder(autostartQueries, initScriptFolder);
  }

  public UnitJournal unitJournal() {
    return new UnitJournal(autostartQueries);
  }

  /**
   * Reboots this machine, or powers it off.
   *
   * @param action {@code reboot} or {@code off}
   */
  public void rebootOrPowerOff(String action) {
    FenceAgentAction fenceAction = FenceAgentAction.of(action).orElse(FenceAgentAction.REBOOT);
    var unused =
        new SelfFencing(SelfFencing.SYSRQ, SELF_FENCING_COMMANDS, rebootSupervisor)
            .run(fenceAction)
            .thenAccept(
                result -> daemonLogger.warn("self-fencing of this machine: " + result.reason()));
  }

  /** Returns the unit of this daemon if systemd would not start it at boot. Never blocks. */
  public @Nullable String findDisabledUnit() {
    return ownUnit != null && ownUnit.isDisabled() ? ownUnit.unit() : null;
  }

  @Override
  public void close() {
    agentRunner.close();
    examiner.close();
    fenceAgentPrograms.close();
    rebootSupervisor.close();
    autostartQueries.close();
    guardThread.shutdown();
    guardCommands.close();
  }
}
