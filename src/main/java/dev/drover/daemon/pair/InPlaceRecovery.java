package dev.drover.daemon.pair;

import dev.drover.controller.ClusterController;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.status.ClusterState;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.recording.Decider;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link SurvivorController} from the loss of the other member of a pair until that member
 * is back or fenced. On the event loop only.
 */
final class InPlaceRecovery {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final OpenLog log;
  private final NodeWorker nodeWorker;
  private final FencingService fencingService;
  private @Nullable SurvivorController controller;

  /** Whether the other member is off, so that this one is about to lead. */
  private boolean isHandingOver;

  InPlaceRecovery(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      OpenLog log,
      NodeWorker nodeWorker,
      FencingService fencingService) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.log = log;
    this.nodeWorker = nodeWorker;
    this.fencingService = fencingService;
  }

  /** Begins, unless it has begun. A node that shuts down stops its resources by other means. */
  void begin(String peer) {
    if (controller != null || nodeWorker.isShutdownRequested()) {
      return;
    }
    replicatedState.assumeEntriesOf(log.replica(), context.logger());
    ReplicatedState.View known = replicatedState.current();
    isHandingOver = false;
    controller =
        new SurvivorController(
            context,
            nodeWorker,
            rules.planner(Decider.SURVIVOR),
            known.state(),
            peer,
            () -> mayContinueAlone(known));
    controller.start(fencingService.hasOnlyPowerDevices(known.state()));
  }

  /** A member whose daemon keeps crashing counts as lost, but may still commit changes. */
  private boolean mayContinueAlone(ReplicatedState.View known) {
    RaftReplica replica = log.replica();
    return !isHandingOver
        && !replicatedState.current().hasChangedSince(known)
        && replica != null
        && replica.continueAloneProblem().isEmpty();
  }

  /** Returns the known state, with the results of what was done here; empty unless this runs. */
  Optional<ClusterState> state() {
    return Optional.ofNullable(controller).map(SurvivorController::state);
  }

  /** Leaves all further starts to the next leader, and returns what tells it of the past ones. */
  Consumer<ClusterController> prepareHandOver() {
    isHandingOver = true;
    return controller == null ? leader -> {} : controller::replayTo;
  }

  /** Ends, because this member leads a new epoch. */
  void handOver() {
    if (controller != null) {
      controller.handOver();
      controller = null;
    }
  }

  /** Ends, so that a leader of the present epoch is obeyed again. */
  void end() {
    if (controller != null) {
      controller.end();
      controller = null;
    }
  }
}
