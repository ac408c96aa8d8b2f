package dev.drover.daemon.pair;

import dev.drover.controller.ClusterController;
import dev.drover.controller.TransitionListener;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.gate.RestartableServices;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.noquorum.LocalController;
import dev.drover.model.fact.RestartsInPlace;
import dev.drover.model.plan.Action;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides for a member of a pair while the other one is lost, and not fenced yet. It stops what the
 * rules want stopped at once, and restarts the {@link RestartableServices} in place. On the event
 * loop only.
 *
 * <p>The member keeps its claims throughout. Only the result of a stop could release one. No leader
 * gets results while this controller works, and after any contact with a leader it starts nothing.
 */
final class SurvivorController implements ActionDispatcher, TransitionListener {
  /** Later results reach the next leader with this node's report, without their reasons. */
  private static final int MAX_KEPT_EVENTS = 1_000;

  /** Why an operation was requested, or its result. */
  private record KeptEvent(@Nullable EventLine request, @Nullable OperationReport result) {}

  private final NodeContext context;
  private final NodeWorker nodeWorker;
  private final String peer;
  private final BooleanSupplier mayContinueAlone;
  private final ClusterController controller;
  private final LeaderToken latestLeaderToken;
  private final long leaderContactCount;
  private final Set<String> restartable;
  private final List<KeptEvent> eventsForLeader = new ArrayList<>();

  private boolean isPeerToBeFenced;
  private boolean hasPowerFencing;
  private boolean isEnded;

  /**
   * Creates a controller that has not started.
   *
   * @param known the state after all entries of this member's log
   * @param mayContinueAlone whether that state is still the latest, and this member still has its
   *     vote
   */
  SurvivorController(
      NodeContext context,
      NodeWorker nodeWorker,
      TransitionPlanner planner,
      ClusterState known,
      String peer,
      BooleanSupplier mayContinueAlone) {
    this.context = context;
    this.nodeWorker = nodeWorker;
    this.peer = peer;
    this.mayContinueAlone = mayContinueAlone;
    this.latestLeaderToken = nodeWorker.latestLeaderToken();
    this.leaderContactCount = nodeWorker.leaderContactCount();
    this.restartable =
        RestartableServices.find(known, context.node(), nodeWorker.startedResources(), now());
    this.controller =
        new ClusterController(
            planner,
            this,
            this,
            LocalController.tokenAfter(latestLeaderToken),
            LostNodeMarker.withMemberLost(known, peer));
  }

  /**
   * Starts to decide.
   *
   * @param isPowerFencing whether all devices cut power. Otherwise this node may have lost its
   *     storage, and restarts nothing
   */
  void start(CompletableFuture<Boolean> isPowerFencing) {
    // Some results arrive at once, while the controller is still starting their operations.
    nodeWorker.reportLocally(result -> context.loop().execute(() -> resultReceived(result)));
    NodeReport report = nodeWorker.createReport();
    report.unconfirmedResults().forEach(result -> keep(new KeptEvent(null, result)));
    controller.nodeReported(report, now());
    if (isPowerFencing.isDone()) {
      powerFencingChecked(isPowerFencing.join());
    } else {
      context.loop().whenComplete(isPowerFencing, this::powerFencingChecked);
    }
    controller.start(now());
    scheduleRecheck();
  }

  private void powerFencingChecked(boolean isPowerFencing) {
    if (isPowerFencing && !isEnded) {
      hasPowerFencing = true;
      String primitives =
          restartable.stream().map(InstanceName::primitiveOf).collect(Collectors.joining(" "));
      controller.changeStatus(
          status ->
              status.node(context.node()).attributes().put(RestartsInPlace.ATTRIBUTE, primitives),
          context.node() + " restarts its services in place",
          now());
    }
  }

  /** Decides again after some time, because failures expire. */
  private void scheduleRecheck() {
    schedule(
        controller.recheckInterval(),
        now -> {
          controller.replan(now);
          scheduleRecheck();
        });
  }

  /** Returns the state for reports, in which the lost member does not seem to be in maintenance. */
  ClusterState state() {
    StatusDraft draft = new StatusDraft(controller.state());
    draft.node(context.node()).attributes().remove(RestartsInPlace.ATTRIBUTE);
    return draft.toState();
  }

  private Instant now() {
    return context.clock().instant();
  }

  private void resultReceived(OperationReport report) {
    if (!isEnded) {
      keep(new KeptEvent(null, report));
      controller.resultReceived(report, now());
    }
  }

  private void keep(KeptEvent event) {
    if (eventsForLeader.size() < MAX_KEPT_EVENTS) {
      eventsForLeader.add(event);
    }
  }

  @Override
  public boolean mayStart(TaskName task, Instance instance) {
    if (!isPeerToBeFenced || !instance.node().equals(context.node())) {
      return false;
    }
    return switch (task.known()) {
      case STOP, DEMOTE -> true;
      case MONITOR, CANCEL, NOTIFY -> mayRestart();
      case START -> restartable.contains(instance.resource()) && mayRestart();
      default -> false;
    };
  }

  private boolean mayRestart() {
    return hasPowerFencing
        && nodeWorker.leaderContactCount() == leaderContactCount
        && mayContinueAlone.getAsBoolean();
  }

  @Override
  public void startOperation(OperationAssignment assignment) {
    nodeWorker.executor().startOperation(assignment.decidedAlone());
  }

  @Override
  public void actionPerformed(Action action) {
    String resource = action.resource();
    if (action.task() == Task.CLEAR_FAIL_COUNT
        && resource != null
        && context.node().equals(action.node())) {
      nodeWorker
          .executor()
          .discardExpiredFailures(InstanceName.primitiveOf(resource), controller.token());
    }
  }

  /** Only notes the request: {@link TwoMemberFencing} fences, and this controller never sees it. */
  @Override
  public void startFencing(FencingAssignment assignment) {
    isPeerToBeFenced |= assignment.target().equals(peer) && !assignment.action().equals("on");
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

  @Override
  public void notifyFencedNode(String node) {
    // The leader that had the node fenced does that.
  }

  @Override
  public void confirmShutdown(String node) {
    // A shutdown ends this controller.
  }

  @Override
  public void replicate(ClusterState state, List<EventLine> eventLines) {
    for (EventLine line : eventLines) {
      if (line.requested() != null) {
        context.logger().log(line);
        keep(new KeptEvent(line, null));
      }
    }
  }

  @Override
  public void schedule(Duration delay, Consumer<Instant> task) {
    context
        .loop()
        .schedule(
            delay,
            () -> {
              if (!isEnded) {
                task.accept(now());
              }
            });
  }

  /** Reports to this node's next leader what was done here, why, and with which results. */
  void replayTo(ClusterController leader) {
    NodeReport report = nodeWorker.createReport();
    // The results of a restarted daemon count only after its first report.
    boolean isDaemonKnown =
        leader.state().status().findNode(context.node()).stream()
            .anyMatch(own -> report.daemonStartId().equals(own.get(NodeFlag.DAEMON_START_ID)));
    Set<Long> unconfirmed =
        report.unconfirmedResults().stream()
            .map(OperationReport::serial)
            .collect(Collectors.toSet());
    for (KeptEvent event : eventsForLeader) {
      EventLine request = event.request();
      OperationReport result = event.result();
      if (request != null) {
        leader.changeStatus(status -> {}, request, now());
      } else if (result != null && isDaemonKnown && unconfirmed.contains(result.serial())) {
        leader.resultReceived(result, now());
      }
    }
  }

  /** Ends this controller, and leaves its operations to the leader that this member becomes. */
  void handOver() {
    isEnded = true;
    nodeWorker.reportToLeader();
  }

  /** Ends this controller. The node's next report tells a leader what was done. */
  void end() {
    handOver();
    nodeWorker.executor().returnToLeader(latestLeaderToken);
  }
}
