package dev.drover.daemon;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.core.CertificateReloader;
import dev.drover.daemon.core.Closer;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DataDirectoryLock;
import dev.drover.daemon.core.DataFolderPermissions;
import dev.drover.daemon.core.DiskProbe;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.SystemdRestartCheck;
import dev.drover.daemon.execution.InstalledAgentInventory;
import dev.drover.daemon.execution.MachineExecutor;
import dev.drover.daemon.idle.Heap;
import dev.drover.daemon.idle.JvmHeap;
import dev.drover.daemon.membership.HostProbe;
import dev.drover.daemon.membership.TcpHostProbe;
import dev.drover.daemon.network.LocalInterfaces;
import dev.drover.daemon.network.NetworkInterfaces;
import dev.drover.daemon.watchdog.WatchdogFeeder;
import dev.drover.executor.Examiner;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.ProcFsProcessTable;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.StartGuards;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.local.PacemakerDetector;
import dev.drover.executor.signer.DatabaseInspector;
import dev.drover.executor.systemd.UnitJournal;
import dev.drover.executor.tools.AgentTools;
import dev.drover.executor.tools.SystemToolLinks;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.fencing.KernelWatchdog.DeviceOpener;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.model.PacemakerState;
import dev.drover.protocol.socket.CommandSocket;
import dev.drover.protocol.socket.CommandSocketServer;
import dev.drover.raft.engine.RaftEngine;
import dev.drover.raft.ratis.RatisEngine;
import dev.drover.transport.Admission;
import dev.drover.transport.ConnectionFactory;
import dev.drover.transport.ConnectionFactory.NetworkThreads;
import dev.drover.transport.ConnectionLimits;
import dev.drover.transport.Connector;
import dev.drover.transport.ReservedPorts;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects a daemon to the network, disk, agents and devices of this machine. */
public class SystemEnvironment implements DaemonEnvironment {
  private final SiteConfiguration site;
  private final DaemonLogger logger;
  private final Machine machine;
  private final Closer parts;
  private final TlsCredentials credentials;
  private final Connector connector;
  private final HostProbe hostProbe;
  private final MachineExecutor executor;
  private final Duration stopWithin;
  private final DiskProbe diskProbe;
  private volatile ConnectionLimits limits = ConnectionLimits.defaults();

  /**
   * Opens the ports of a member first, so that the others see that its daemon is starting.
   *
   * @param stopWithin how long a shutdown waits for the resources; zero if it does not
   * @throws IOException if the data directory or a certificate file cannot be used
   */
  public SystemEnvironment(SiteConfiguration site, Duration stopWithin, DaemonLogger logger)
      throws IOException {
    this(site, stopWithin, new LocalMachine(), logger);
  }

  SystemEnvironment(
      SiteConfiguration site, Duration stopWithin, Machine machine, DaemonLogger logger)
      throws IOException {
    this.stopWithin = stopWithin;
    this.site = site;
    this.machine = machine;
    this.logger = logger;
    this.parts = new Closer(logger);
    this.diskProbe = new DiskProbe(site.dataFolder(), machine.newThread("disk"));
    try {
      ReservedPorts ports =
          parts.register(
              new ReservedPorts(
                  site.member(site.node())
                      .map(SiteConfiguration.Member::addresses)
                      .orElse(List.of())));
      DataFolderPermissions.ensurePrivate(site.dataFolder(), logger);
      parts.register(new DataDirectoryLock(site.dataFolder()));
      credentials =
          CertificateReloader.readAndWatch(
              site.tls(),
              parts.register(new NodeEventLoop(machine.newThread("certificates"), logger)),
              logger);
      credentials.checkBelongsTo(site);
      connector =
          new ConnectionFactory(
              credentials, () -> limits, parts.register(new NetworkThreads()), ports);
      hostProbe = parts.register(new TcpHostProbe());
      executor = parts.register(new MachineExecutor(site, machine, logger));
    } catch (IOException | RuntimeException e) {
      parts.close();
      throw e;
    }
  }

  @Override
  public Machine machine() {
    return machine;
  }

  @Override
  public Connector connector() {
    return connector;
  }

  @Override
  public HostProbe hostProbe() {
    return hostProbe;
  }

  @Override
  public NetworkInterfaces networkInterfaces() {
    return new LocalInterfaces(machine.newThread("routes"));
  }

  @Override
  public RaftEngine raftEngine() {
    return new RatisEngine(credentials);
  }

  @Override
  public ResourceAgent resourceAgent() {
    return executor.resourceAgent();
  }

  @Override
  public Examiner examiner() {
    return executor.examiner();
  }

  @Override
  public UnitWatch unitWatch() {
    return executor.unitWatch();
  }

  @Override
  public TimeoutAdvisor timeoutAdvisor() {
    return executor.timeoutAdvisor(stopWithin);
  }

  @Override
  public DatabaseInspector databaseInspector() {
    return executor.databaseInspector();
  }

  @Override
  public StartGuards startGuards() {
    return executor.startGuards();
  }

  @Override
  public FenceAgent fenceAgent() {
    return executor.fenceAgent();
  }

  @Override
  public void endAgentsOfEarlierDaemon() {
    executor.endAgentsOfEarlierDaemon();
  }

  @Override
  public @Nullable InstalledAgents installedAgents() {
    return InstalledAgentInventory.installedAgents(site);
  }

  @Override
  public @Nullable AutostartFinder autostartFinder() {
    return executor.autostartFinder();
  }

  @Override
  public UnitJournal unitJournal() {
    return executor.unitJournal();
  }

  @Override
  public AutoCloseable serveAgentTools(ToolRequestFolder.RequestHandler handler) {
    AgentTools tools = new AgentTools(site.dataFolder());
    AutoCloseable server = tools.serve(handler, logger::warn);
    // A machine has only one such daemon. Others, as in a demo, must not change the system.
    if (site.dataFolder().equals(SiteConfiguration.DEFAULT_DATA_FOLDER)
        || System.getenv(SystemdRestartCheck.UNIT_VARIABLE) != null) {
      parts.register(
          new SystemToolLinks(
              SystemToolLinks.FOLDER, tools.programFolder(), machine.newThread("tool-links")));
    }
    return server;
  }

  @Override
  public AutoCloseable serveLocalCommands(
      Admission admission, CommandSocketServer.Handler handler) {
    CommandSocket socket = CommandSocket.in(site.dataFolder());
    try {
      return new CommandSocketServer(socket, credentials.trustManager(), admission, handler);
    } catch (IOException failure) {
      logger.log(
          "local commands use the network: cannot listen at `%s`: %s"
              .formatted(socket.file(), failure.getMessage()));
      return () -> {};
    }
  }

  @Override
  public WatchdogProperties watchdogProperties(Path device) {
    return WatchdogFeeder.properties(device);
  }

  @Override
  public AutoCloseable watchPacemaker(Consumer<PacemakerState> listener) {
    return new PacemakerDetector(
            ProcFsProcessTable.PROC_FOLDER, InstalledAgents.SYSTEMD_UNIT_FOLDERS)
        .watch(machine.newThread("pacemaker"), listener);
  }

  @Override
  public DeviceOpener watchdogOpener() {
    return DeviceOpener.KERNEL;
  }

  @Override
  public NodeCondition condition() {
    return new NodeCondition(
        credentials.certificate().getNotAfter().toInstant(),
        site.dataFolder().toFile().getUsableSpace(),
        site.dataFolder().toString(),
        executor.findDisabledUnit());
  }

  @Override
  public CompletableFuture<Void> probeDisk() {
    return diskProbe.run();
  }

  @Override
  public Path runtimeFolder() {
    return Path.of("/run/drover");
  }

  @Override
  public boolean monitorsReadiness() {
    return true;
  }

  @Override
  public boolean needsWarmUp() {
    return true;
  }

  @Override
  public Optional<Heap> heap() {
    return JvmHeap.find();
  }

  @Override
  public void rebootOrPowerOff(String action) {
    executor.rebootOrPowerOff(action);
  }

  @Override
  public void close() {
    parts.close();
  }

  @Override
  public void follow(NodeDirectory nodes) {
    credentials.follow(() -> nodes.site().nodeList());
    nodes.onChange(this::adjustLimits);
    adjustLimits(nodes.site().nodeList());
  }

  private void adjustLimits(NodeList nodes) {
    limits = ConnectionLimits.defaults().withWorkerNodes(nodes.workerNodes().size());
  }
}
