package dev.drover.daemon.noquorum;

import dev.drover.controller.ClusterController;
import dev.drover.controller.TransitionListener;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Decides for this node alone while no member leads. It touches no other node, and replicates
 * nothing. On the event loop only.
 */
public final class LocalController implements ActionDispatcher {
  /** Why a node decides for itself, which determines the operations that it may run. */
  private enum Purpose {
    NO_QUORUM,
    SHUTDOWN;

    boolean allows(OperationHistoryWriter.HistoryEntry operation) {
      return switch (operation.task().known()) {
        case STOP, DEMOTE, CANCEL, NOTIFY -> true;
        case MONITOR -> this == NO_QUORUM || operation.intervalMs() == 0;
        default -> this == NO_QUORUM;
      };
    }
  }

  private final Purpose purpose;
  private final NodeContext context;
  private final NodeWorker nodeWorker;
  private final Consumer<String> rebootOrPowerOff;
  private final ClusterController controller;
  private final LocalEvents events;

  private LeaderToken latestLeaderToken;

  private boolean isEnded;
  private boolean needsFencing;

  private LocalController(
      Purpose purpose,
      NodeContext context,
      NodeWorker nodeWorker,
      TransitionPlanner planner,
      ClusterState state,
      Consumer<String> rebootOrPowerOff) {
    this.purpose = purpose;
    this.context = context;
    this.nodeWorker = nodeWorker;
    this.rebootOrPowerOff = rebootOrPowerOff;
    this.events = new LocalEvents(context.node());
    this.latestLeaderToken = nodeWorker.latestLeaderToken();
    this.controller =
        new ClusterController(
            planner, this, TransitionListener.NONE, tokenAfter(latestLeaderToken), state);
  }

  /** Returns a token of an unused term, so that results of earlier operations are not mistaken. */
  public static LeaderToken tokenAfter(LeaderToken latest) {
    return new LeaderToken(latest.epoch(), latest.term() + 1, 0);
  }

  /**
   * Returns a state in which this node has no quorum, and all others are lost. That includes nodes
   * that were down, because they may have started services since. They cannot have done so if this
   * daemon is online in the state, because they would have fenced it first.
   */
  static ClusterState withoutQuorum(ClusterState state, String node, String daemonStartId) {
    boolean isOnline =
        state.status().nodes().stream()
            .filter(own -> own.name().equals(node) && own.belongsToCluster())
            .anyMatch(own -> daemonStartId.equals(own.get(NodeFlag.DAEMON_START_ID)));
    StatusDraft draft = new StatusDraft(state);
    draft.setQuorum(false);
    // A guest node is lost with its host. One that runs here ends only if the rules stop it.
    Map<String, String> machines = RemoteNodes.of(state.configuration()).machines();
    state.status().nodes().stream()
        .filter(other -> !other.name().equals(node) && (other.belongsToCluster() || !isOnline))
        .filter(other -> !machines.containsKey(other.name()))
        .map(other -> draft.node(other.name()))
        .forEach(other -> {
          other.markLost();
          forgetDepartures(other, draft.node(node), machines);
        });
    return draft.toState();
  }

  /**
   * Has a probe find what a live migration may have brought here. Its stop could otherwise wait for
   * stops on the lost source.
   *
   * @param machines the resource of each guest node
   */
  private static void forgetDepartures(
      NodeDraft source, NodeDraft target, Map<String, String> machines) {
    for (String resource : target.historyNames()) {
      if (source.name().equals(target.migrationSource(resource))) {
        source.removeHistory(resource);
        source.releaseClaim(resource);
        machines.keySet().stream()
            .filter(guest -> resource.equals(machines.get(guest)))
            .forEach(source::removeHistory);
      }
    }
  }

  /**
   * Applies the no-quorum policy: the rules decide whether this node stops its resources, leaves
   * them as they are or powers the machine off.
   *
   * @param state the result of {@link #withoutQuorum}
   * @param rebootOrPowerOff does {@code reboot} or {@code off} to this machine
   */
  static LocalController applyNoQuorumPolicy(
      NodeContext context,
      NodeWorker nodeWorker,
      TransitionPlanner planner,
      ClusterState state,
      Consumer<String> rebootOrPowerOff) {
    context
        .logger()
        .warn(
            "the majority is unreachable: the rules decide what %s does without quorum"
                .formatted(context.node()));
    return new LocalController(
            Purpose.NO_QUORUM, context, nodeWorker, planner, state, rebootOrPowerOff)
        .start();
  }

  /**
   * Stops this node's resources, and then allows its shutdown. The rules decide as if this node
   * were the only one that is up. Resources that may not be stopped keep running.
   */
  public static LocalController shutDown(
      NodeContext context, NodeWorker nodeWorker, TransitionPlanner planner, ClusterState state) {
    context
        .logger()
        .log("the cluster has no leader: %s stops its own resources".formatted(context.node()));
    StatusDraft draft = new StatusDraft(state);
    draft.setQuorum(true);
    state.status().nodes().stream()
        .filter(other -> !other.name().equals(context.node()))
        .forEach(other -> FencingEffects.markDown(draft.node(other.name())));
    return new LocalController(
            Purpose.SHUTDOWN, context, nodeWorker, planner, draft.toState(), action -> {})
        .start();
  }

  private LocalController start() {
    Instant now = context.clock().instant();
    // Some results arrive at once, while the controller is still starting their operations.
    nodeWorker.reportLocally(result -> context.loop().execute(() -> resultReceived(result)));
    NodeReport report = nodeWorker.createReport();
    controller.nodeReported(report, now);
    UnrecordedStarts.probe(controller, report, now);
    if (purpose == Purpose.NO_QUORUM) {
      controller.quorumLost(report);
    }
    if (purpose == Purpose.SHUTDOWN) {
      // The report of a restarted worker resets the attribute, so the attribute is set afterwards.
      controller.changeStatus(
          status ->
              status
                  .node(context.node())
                  .attributes()
                  .put("shutdown", Long.toString(now.getEpochSecond())),
          context.node() + " requests its shutdown",
          now);
    }
    controller.start(now);
    return this;
  }

  private void resultReceived(OperationReport report) {
    if (!isEnded) {
      controller.resultReceived(report, context.clock().instant());
    }
  }

  @Override
  public void startOperation(OperationAssignment assignment) {
    PlannedOperation operation = assignment.operation();
    if (mayRun(operation)) {
      nodeWorker.executor().startOperation(assignment.decidedAlone());
    } else {
      String reason =
          operation.node().equals(context.node())
              ? "a node that shuts down without a leader starts nothing"
              : operation.node() + " is unreachable";
      OperationReport rejection =
          new OperationReport(
              OperationReport.NO_SERIAL,
              false,
              assignment,
              new OperationResult(OperationResult.ERROR, 1, reason));
      context.loop().execute(() -> resultReceived(rejection));
    }
  }

  private boolean mayRun(PlannedOperation operation) {
    return operation.node().equals(context.node()) && purpose.allows(operation.entry());
  }

  @Override
  public void startFencing(FencingAssignment assignment) {
    if (assignment.action().equals("on")) {
      return; // the next leader unfences this node
    }
    needsFencing |= assignment.target().equals(context.node());
    if (purpose == Purpose.NO_QUORUM && assignment.target().equals(context.node())) {
      rebootOrPowerOff.accept(assignment.action());
    } else {
      context
          .logger()
          .warn(
              "`%s` is not fenced: this node %s"
                  .formatted(
                      assignment.target(),
                      purpose == Purpose.SHUTDOWN
                          ? "shuts down without a leader"
                          : "has no quorum"));
    }
  }

  @Override
  public void cancelFencing(FencingAssignment assignment) {
    // No fencing is started here.
  }

  @Override
  public boolean decidesAlone() {
    return true;
  }

  @Override
  public boolean hasWorkerSessions() {
    return true;
  }

  /** Without quorum, a wait for a guest node would keep this node's own resources running. */
  @Override
  public boolean receivesReportsFrom(String node) {
    return purpose != Purpose.NO_QUORUM || node.equals(context.node());
  }

  @Override
  public void notifyFencedNode(String node) {
    // The leader that had the node fenced does that.
  }

  @Override
  public void confirmShutdown(String node) {
    if (purpose == Purpose.SHUTDOWN && !isEnded && node.equals(context.node())) {
      boolean hasClaims =
          state().status().nodes().stream()
              .anyMatch(own -> own.name().equals(node) && !own.claims(any -> true).isEmpty());
      context.loop().execute(() -> nodeWorker.allowShutdownAlone(hasClaims));
    }
  }

  @Override
  public void replicate(ClusterState state, List<EventLine> eventLines) {
    eventLines.forEach(context.logger()::log);
    eventLines.forEach(line -> events.add(line, context.clock().instant()));
  }

  @Override
  public void schedule(Duration delay, Consumer<Instant> task) {
    context
        .loop()
        .schedule(
            delay,
            () -> {
              if (!isEnded) {
                task.accept(context.clock().instant());
              }
            });
  }

  /** Whether the rules want this node fenced, as after a failed stop. */
  boolean needsFencing() {
    return needsFencing;
  }

  LocalEvents events() {
    return events;
  }

  /** Returns the known state, with the results of what was done here. */
  ClusterState state() {
    return controller.state();
  }

  /** Whether a leader's token is not older than that of the last leader before this controller. */
  boolean yieldsTo(LeaderToken token) {
    return token.compareTo(latestLeaderToken) >= 0;
  }

  /** Ends this controller, and leaves its operations to a later one on this node. */
  void handOver() {
    isEnded = true;
    nodeWorker.reportToLeader();
  }

  /** Takes over what an earlier controller has left to this one. */
  void succeed(LocalController earlier) {
    latestLeaderToken = earlier.latestLeaderToken;
  }

  /** Ends this controller, because a leader is back. The node's report tells it what was done. */
  void end() {
    handOver();
    nodeWorker.executor().returnToLeader(latestLeaderToken);
  }
}
