package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Stores that this member has contact with a majority. On the event loop only. */
final class ContactRecorder {
  /** A member that has joined takes over only after it has stored its contact. */
  private static final Duration CATCH_UP_CHECK_INTERVAL = Duration.ofMillis(100);

  private static final int CATCH_UP_CHECKS = 300;

  private final NodeContext context;
  private final StartupLogSelection log;
  private final NodeWorker nodeWorker;
  private String lastProblem = "";

  ContactRecorder(NodeContext context, StartupLogSelection log, NodeWorker nodeWorker) {
    this.context = context;
    this.log = log;
    this.nodeWorker = nodeWorker;
  }

  void store() {
    store(nodeWorker.isShutdownRequested());
  }

  /** Stores that this process was asked to stop, so that the next one fences no absent member. */
  void storeShutdown() {
    store(true);
  }

  /** Stores the contact as soon as this member has caught up, unless that is no longer wanted. */
  void storeAfterCatchUp(BooleanSupplier isWanted) {
    watchCatchUp(isWanted, CATCH_UP_CHECKS);
  }

  private void watchCatchUp(BooleanSupplier isWanted, int checksLeft) {
    if (checksLeft > 0 && log.isCatchingUp()) {
      context
          .loop()
          .schedule(
              CATCH_UP_CHECK_INTERVAL,
              () -> {
                if (isWanted.getAsBoolean()) {
                  store();
                  watchCatchUp(isWanted, checksLeft - 1);
                }
              });
    }
  }

  private void store(boolean isShuttingDown) {
    RaftReplica replica = log.replica();
    try {
      if (replica != null) {
        replica.recordContact(isShuttingDown);
      }
    } catch (IOException e) {
      String problem = "cannot store that the majority is reachable: " + e.getMessage();
      if (!problem.equals(lastProblem)) {
        lastProblem = problem;
        context.logger().warn(problem);
      }
    }
  }
}
