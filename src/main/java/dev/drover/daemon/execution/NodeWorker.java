package dev.drover.daemon.execution;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.executor.DelayedResourceAgent;
import dev.drover.executor.ProcessWatch;
import dev.drover.executor.RecurringMonitors;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.process.SystemTimer;
import dev.drover.executor.signer.DatabaseInspector;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.model.PacemakerState;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.transport.peer.PeerRole;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs the operations assigned to this node, and reports their results to the current leader. */
public final class NodeWorker implements AutoCloseable {
  /** The maximum size of a report in bytes: half of what a connection accepts. */
  static final int MAX_REPORT_BYTES = 4 << 20;

  private final String node;
  private final boolean isWitness;
  private final @Nullable String machineStartId;
  private final CheckService checks;
  private final NodeEventLoop loop;
  private final MessageSender messageSender;
  private final DaemonLogger daemonLogger;
  private final OperationLog operationLog;
  private final CompletableFuture<Void> shutdownConfirmed = new CompletableFuture<>();
  private final RandomGenerator random;
  private final InstantSource clock;
  private final ScheduledExecutorService monitorTimer;
  private final SystemTimer processTimer;
  private final ProcessWatch processWatch;
  private final UnitWatch unitWatch;
  private final TimeoutAdvisor timeoutAdvisor;
  private final StartRecords startRecords;
  private final UnconfirmedActivations activations;
  private OperationExecutor executor;
  private @Nullable String leader;
  private volatile @Nullable PacemakerState pacemaker;
  private boolean isShutdownRequested;
  private boolean isShutdownAllowed;
  private boolean hasClaimsAtShutdown;
  private boolean isShutdownRecorded;

  /** Whether the leader may count this node as offline, although it has not asked to shut down. */
  private boolean hasIgnoredConfirmation;

  private @Nullable Consumer<OperationReport> localListener;
  private long leaderContactCount;

  /**
   * Creates a worker without operations.
   *
   * @param operationListener receives what is logged as well
   */
  public NodeWorker(
      NodeContext context,
      ResourceAgent resourceAgent,
      UnitWatch unitWatch,
      TimeoutAdvisor timeoutAdvisor,
      DatabaseInspector databases,
      StartRecords startRecords,
      UnconfirmedActivations activations,
      MessageSender messageSender,
      OperationLog operationListener) {
    Machine machine = context.machine();
    this.daemonLogger = context.logger();
    OperationLog log = new DaemonOperationLog(daemonLogger);
    this.operationLog =
        (assignment, result) -> {
          log.operationEnded(assignment, result);
          operationListener.operationEnded(assignment, result);
        };
    this.node = context.node();
    this.isWitness = context.site().role() == PeerRole.WITNESS;
    this.machineStartId = machine.bootId().isEmpty() ? null : machine.bootId();
    this.loop = context.loop();
    this.messageSender = messageSender;
    this.random = machine.random();
    this.clock = context.clock();
    this.monitorTimer = machine.newThread("monitors");
    this.processTimer = machine.newTimer("processes");

    this.processWatch =
        new ProcessWatch(
            machine.processes(),
            processTimer,
            context.site().resourceAgents().processCheckInterval());
    this.unitWatch = unitWatch;
    this.timeoutAdvisor = timeoutAdvisor;
    this.startRecords = startRecords;
    this.activations = activations;
    SystemTimer checkTimer = new SystemTimer(monitorTimer, machine.monotonicClock());
    this.checks = new CheckService(context, resourceAgent, databases, startRecords, checkTimer);
    this.executor = newExecutor();
  }

  /**
   * Takes over the starts and promotions of an earlier daemon, which runs agents. Called once while
   * the daemon starts: after their tools are served, and before a leader can ask for a report.
   */
  public void resumeActivations() {
    if (!activations.all().isEmpty()) {
      loop.execute(executor::resumeActivations);
    }
  }

  /** Lets health checks use the handler of the agents' tools, and returns it. */
  public ToolRequestFolder.RequestHandler shareTools(ToolRequestFolder.RequestHandler handler) {
    checks.tools.complete(handler);
    return handler;
  }

  private OperationExecutor newExecutor() {
    String startId = new UUID(random.nextLong(), random.nextLong()).toString();
    return new OperationExecutor(
        node,
        startId,
        new DelayedResourceAgent(checks, monitorTimer),
        startRecords,
        activations,
        new RecurringMonitors(monitorTimer, checks),
        processWatch,
        unitWatch,
        timeoutAdvisor,
        loop,
        this::sendResult,
        operationLog,
        clock);
  }

  private void sendResult(OperationReport operationReport) {
    Consumer<OperationReport> listener = localListener;
    if (listener != null) {
      listener.accept(operationReport);
    } else if (leader != null) {
      messageSender.send(leader, new ClusterMessage.OperationResultMessage(operationReport));
    }
    confirmShutdownIfIdle();
  }

  /** Allows the daemon to end, unless an agent is changing a resource: its result would be lost. */
  private void confirmShutdownIfIdle() {
    if (isShutdownAllowed && !executor.isChangingResources()) {
      shutdownConfirmed.complete(null);
    }
  }

  /** Sends results to a local listener, which controls this node without a leader. */
  public void reportLocally(Consumer<OperationReport> listener) {
    localListener = listener;
  }

  /** Sends results to the current leader again. */
  public void reportToLeader() {
    localListener = null;
  }

  /**
   * Handles a message of another member.
   *
   * @return false if the message does not concern operations
   */
  public boolean handleMessage(String sender, ClusterMessage message) {
    if (message instanceof ClusterMessage.LeaderAnnouncement announcement) {
      leaderAnnounced(sender, announcement.token());
    } else if (message instanceof ClusterMessage.OperationAssignmentMessage assigned) {
      leaderContactCount++;
      // The leader asks for a report, and then repeats an ignored operation if it still needs it.
      if (!assigned.assignment().isForOtherBoot(machineStartId)
          && !executor.mayOverlookLocalChanges(assigned.assignment())
          && !executor.startOperation(assigned.assignment())) {
        operationRejected(sender, assigned.assignment());
      }
    } else if (message instanceof ClusterMessage.ResultsCommitted committed) {
      executor.confirmResults(committed.serial());
    } else if (message instanceof ClusterMessage.FencedNotice notice) {
      restartAfterFencing(sender, notice.token());
    } else if (message instanceof ClusterMessage.ShutdownConfirmation confirmation) {
      shutdownConfirmedByLeader(confirmation);
    } else {
      return false;
    }
    return true;
  }

  /**
   * Answers an operation with an outdated token. If a later message of the same leader arrived
   * first over another connection, that leader still waits for a result. The report shows that the
   * operation is not running.
   */
  private void operationRejected(String sender, OperationAssignment assignment) {
    daemonLogger.warn(
        "%s rejected (outdated assignment from %s) %s"
            .formatted(
                EventLine.subject(assignment.operation()), sender, assignment.token().logText()));
    if (assignment.token().isSameTerm(executor.latestLeaderToken())) {
      sendReport(sender);
    }
  }

  /** Sends a report to a new leader, unless its token is outdated. */
  private void leaderAnnounced(String sender, LeaderToken token) {
    if (executor.acceptLeader(token)) {
      reportTo(sender);
    }
  }

  /** Sends a leader all that it must know of this node. */
  public void reportTo(String newLeader) {
    if (isShutdownRecorded && isShutDown()) {
      // This daemon is exiting, and would be fenced if it joined again.
      return;
    }
    sendReport(newLeader);
    if (isShutdownRequested) {
      messageSender.send(newLeader, new ClusterMessage.ShutdownRequest(node));
    }
  }

  /** Handles a confirmation, unless it answers the request of an earlier daemon. */
  private void shutdownConfirmedByLeader(ClusterMessage.ShutdownConfirmation confirmation) {
    isShutdownRecorded |= isShutdownRequested;
    hasIgnoredConfirmation |= !isShutdownRequested;
    if (isShutdownRequested || confirmation.isRemovedFromMembers()) {
      allowShutdown();
    }
  }

  /** Allows the daemon to end as soon as no agent is changing a resource. */
  public void allowShutdown() {
    isShutdownAllowed = true;
    confirmShutdownIfIdle();
  }

  /** Discards all operations after this node was fenced but kept running, as if it had rebooted. */
  private void restartAfterFencing(String sender, LeaderToken token) {
    if (executor.acceptLeader(token)) {
      daemonLogger.warn(
          "this node is still running after it was fenced: its operations are discarded, and its resources are probed again");
      reset();
      leaderAnnounced(sender, token);
    }
  }

  /** Whether an agent is changing a resource of this node, or is about to. */
  public boolean isChangingResources() {
    return executor.isChangingResources();
  }

  /** Whether the node has shut down: no operation changes its resources any more. */
  public boolean isShutDown() {
    return shutdownConfirmed.isDone();
  }

  /** Whether this node decides for itself, and services may still run on it. */
  public boolean hasLeftServicesWithoutLeader() {
    return hasClaimsAtShutdown || (localListener != null && !startRecords.resources().isEmpty());
  }

  /** Allows a shutdown without a leader. Claims include services that people may have started. */
  public void allowShutdownAlone(boolean hasClaims) {
    hasClaimsAtShutdown = hasClaims;
    allowShutdown();
  }

  /**
   * Asks the current or the next leader for permission to shut down.
   *
   * @return completes when no resource needs this node any more
   */
  public CompletableFuture<Void> requestShutdown() {
    loop.execute(() -> {
      isShutdownRequested = true;
      if (leader != null && hasIgnoredConfirmation) {
        reportTo(leader);
      } else if (leader != null) {
        messageSender.send(leader, new ClusterMessage.ShutdownRequest(node));
      }
    });
    return shutdownConfirmed;
  }

  /** Whether this node has asked to shut down. */
  public boolean isShutdownRequested() {
    return isShutdownRequested;
  }

  /** Reports a failure of a resource. Returns false if no recurring monitor watches it here. */
  public boolean failResource(String resource) {
    return executor.failResource(resource);
  }

  /** Returns the latest leader token that this node has seen. */
  public LeaderToken latestLeaderToken() {
    return executor.latestLeaderToken();
  }

  /** Returns the leader that was announced last; null before the first one. */
  public @Nullable String leader() {
    return leader;
  }

  /** Returns a number that grows with each report to a leader, and each assignment from one. */
  public long leaderContactCount() {
    return leaderContactCount;
  }

  /** Returns the resources that were started here since the boot, and whose stop has not begun. */
  public Set<String> startedResources() {
    return startRecords.resourcesWithoutStop();
  }

  /** Returns the executor that runs this node's operations. */
  public OperationExecutor executor() {
    return executor;
  }

  /** Cancels and forgets all operations, so that the next leader probes every resource. */
  public void reset() {
    executor.discard();
    executor = newExecutor();
    leader = null;
    localListener = null;
    confirmShutdownIfIdle();
  }

  /** Sends a leader the running operations and unconfirmed results of this node. */
  public void sendReport(String newLeader) {
    leader = newLeader;
    leaderContactCount++;
    if (!isWitness) {
      messageSender.send(newLeader, truncate(createReport(), MAX_REPORT_BYTES));
    }
  }

  /** Returns the running operations and unconfirmed results of this node. */
  public NodeReport createReport() {
    return executor.createReport(machineStartId, pacemaker);
  }

  /** Records the state of Pacemaker on this machine, and reports a change. Called on any thread. */
  public void pacemakerChanged(PacemakerState state) {
    boolean isFirst = pacemaker == null;
    pacemaker = state;
    if (!isFirst) {
      daemonLogger.log("Pacemaker on this machine: " + state.text());
      loop.execute(() -> {
        if (leader != null && localListener == null) {
          reportTo(leader);
        }
      });
    }
  }

  /** Handles the end of a connection, with which a report or result may have been lost. */
  public void disconnected(String other) {
    if (other.equals(leader) && localListener == null) {
      reportTo(other);
    }
  }

  @Override
  public void close() {
    executor.close();
    processTimer.close();
    monitorTimer.shutdownNow();
  }

  /**
   * Creates the message for a report, without the oldest results if it would be too long. The
   * leader probes the resources whose results are missing.
   */
  static ClusterMessage.NodeReportMessage truncate(NodeReport report, int maxBytes) {
    ClusterMessage.NodeReportMessage message = new ClusterMessage.NodeReportMessage(report);
    List<OperationReport> results = report.unconfirmedResults();
    if (results.isEmpty() || MessageCodec.encode(message).length <= maxBytes) {
      return message;
    }
    int remaining = results.size() * 3 / 4;
    List<OperationReport> newest = results.subList(results.size() - remaining, results.size());
    return truncate(report.with(report.machineStartId(), newest), maxBytes);
  }
}
