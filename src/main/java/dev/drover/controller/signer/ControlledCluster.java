package dev.drover.controller.signer;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** The part of the controller that the examination of keys needs. */
public interface ControlledCluster {
  ClusterState state();

  /** Returns the operations that have been sent, and have no result yet. */
  List<OperationAssignment> pendingOperations();

  /** Whether the controller plans, and has nothing left to do. */
  boolean isSettled();

  /** Whether a primitive is no longer part of the configuration. */
  boolean isRemoved(String primitive);

  /** Changes the status with an event, and plans again if the change matters. */
  void changeStatus(Consumer<StatusDraft> edit, EventLine reason, Instant now);

  /** Changes a part of the status on which no decision depends. */
  void changeStatusWithoutPlanning(Consumer<StatusDraft> edit, Instant now);
}
