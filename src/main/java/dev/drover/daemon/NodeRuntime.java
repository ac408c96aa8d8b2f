package dev.drover.daemon;

import dev.drover.daemon.core.Closer;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.NodeEventLoop.HealthCheck;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.daemon.execution.ExaminationService;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.execution.OperationLog;
import dev.drover.daemon.execution.StartRecords;
import dev.drover.daemon.execution.StopRequestHandler;
import dev.drover.daemon.execution.UnconfirmedActivationFiles;
import dev.drover.daemon.idle.ActivityMonitor;
import dev.drover.daemon.idle.HeapShrinker;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.watchdog.LeaseClock;
import dev.drover.daemon.watchdog.WatchdogFeeder;
import dev.drover.daemon.watchdog.WatchdogLease.LeaseRequirement;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Creates and closes the parts that members and worker nodes both have. */
final class NodeRuntime implements AutoCloseable {
  final DaemonEnvironment environment;
  final NodeContext context;
  final Closer parts;
  final FencingService fencingService;
  final LeaseClock leaseClock;
  final WatchdogFeeder watchdogFeeder;
  final AgentQuestionHandler agentQuestions;
  final StopRequestHandler stopRequests;
  final ActivityMonitor activity;
  private final StartRecords startRecords;
  private final ResourceAgent resourceAgent;
  private @Nullable NodeWorker worker;

  /**
   * Takes over an environment, which is closed last.
   *
   * @param isShutDown whether no resources can be running on this node any more
   */
  NodeRuntime(
      SiteConfiguration site,
      DaemonEnvironment environment,
      DaemonLogger logger,
      BooleanSupplier isShutDown)
      throws IOException {
    Machine machine = environment.machine();
    this.parts = new Closer(logger);
    this.environment = parts.register(environment);
    NodeDirectory nodes;
    try {
      nodes = NodeDirectory.open(site, logger);
    } catch (IOException e) {
      parts.close();
      throw e;
    }
    environment.follow(nodes);
    this.context =
        new NodeContext(
            nodes,
            parts.register(new NodeEventLoop(machine.newThread("drover"), logger)),
            machine,
            logger);
    this.fencingService = parts.register(new FencingService(environment.fenceAgent(), context));
    // They would change services concurrently with the probes and stops of this daemon.
    environment.endAgentsOfEarlierDaemon();
    this.startRecords = StartRecords.of(context);
    ExaminationService examinations =
        new ExaminationService(
            context,
            environment.examiner(),
            fencingService,
            environment.hostProbe()::isAnyReachable);
    this.resourceAgent =
        fencingService.withDevices(
            examinations.givingWayTo(environment.resourceAgent()), startRecords);
    this.agentQuestions =
        new AgentQuestionHandler(
            context,
            environment.installedAgents(),
            resourceAgent,
            environment.autostartFinder(),
            environment.unitJournal(),
            environment.startGuards(),
            examinations);
    this.stopRequests = new StopRequestHandler(site.node(), logger);
    this.activity = new ActivityMonitor(machine.monotonicClock());
    this.leaseClock = new LeaseClock(machine.monotonicClock(), machine.random());
    this.watchdogFeeder =
        new WatchdogFeeder(
            this::healthCheck,
            () -> isShutDown.getAsBoolean() && !isResetExpected(),
            LeaseRequirement.in(site.dataFolder(), machine.kernelBootId()),
            leaseClock,
            logger,
            machine.newTimer("watchdog"));
  }

  NodeWorker createWorker(MessageSender messageSender, OperationLog operationListener) {

    NodeWorker created =
        new NodeWorker(
            context,
            resourceAgent,
            environment.unitWatch(),
            environment.timeoutAdvisor(),
            environment.databaseInspector(),
            startRecords,
            new UnconfirmedActivationFiles(environment.runtimeFolder(), context),
            messageSender,
            (assignment, result) -> {
              activity.noteRoutineEvent(); // a failure reaches the log only after a decision
              operationListener.operationEnded(assignment, result);
            });
    worker = created;
    if (context.site().role() != PeerRole.WITNESS) {
      parts.register(environment.watchPacemaker(created::pacemakerChanged));
    }
    var unused =
        context
            .nodes()
            .removed()
            .thenRunAsync(
                () -> {
                  created.allowShutdown();
                  stopRequests.stop();
                },
                context.loop());
    return created;
  }

  /**
   * Serves the tools of agents, and then resumes the operations of an earlier daemon. Must precede
   * any connection, because the first report has to list these operations.
   */
  void startAgents(NodeWorker nodeWorker, ToolRequestFolder.RequestHandler tools) {
    parts.register(environment.serveAgentTools(nodeWorker.shareTools(tools)));
    nodeWorker.resumeActivations();
  }

  /** Whether services stay on this node without the leader's knowledge, which relies on a reset. */
  private boolean isResetExpected() {
    return watchdogFeeder.isLeaseRequired()
        && worker != null
        && worker.hasLeftServicesWithoutLeader();
  }

  /** Returns the memory that this daemon needs only while the cluster is active. */
  void shrinkHeapWhenQuiet() {
    environment
        .heap()
        .map(heap -> new HeapShrinker(heap, activity, context.monotonicClock()))
        .ifPresent(shrinker -> context.loop().repeat(HeapShrinker.CHECK_INTERVAL, shrinker::check));
  }

  /** Arms the watchdog if the site file names one. */
  void armWatchdog() throws IOException {
    parts.register(watchdogFeeder);
    Path device = context.site().watchdogDevice();
    if (device != null) {
      watchdogFeeder.arm(
          device, environment.watchdogOpener(), environment.watchdogProperties(device));
    }
  }

  /** Creates a check whether the event loop runs a task within a time limit. */
  BooleanSupplier healthCheck(Duration timeout) {
    return new HealthCheck(context.loop(), context.monotonicClock(), timeout);
  }

  /** Does {@code reboot} or {@code off} to this machine. */
  void rebootOrPowerOff(String action) {
    environment.rebootOrPowerOff(action);
    // The kernel and the command may both fail.
    watchdogFeeder.letExpire();
  }

  @Override
  public void close() {
    parts.close();
  }
}
