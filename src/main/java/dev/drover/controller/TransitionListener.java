package dev.drover.controller;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.OperationAssignment;

/**
 * Port: learns which decision and action each step of a {@link ClusterController} belongs to. No
 * method may call the controller.
 */
public interface TransitionListener {
  /** The listener that ignores everything. */
  TransitionListener NONE = new TransitionListener() {};

  /** Handles a decision that replaces the previous one. All later calls belong to it. */
  default void transitionPlanned(ExecutableDecision decision, ClusterState state) {}

  /** Handles an operation before the {@code ActionDispatcher} gets it. */
  default void operationAssigned(Action action, OperationAssignment assignment) {}

  /** Handles the result of an operation, whether a node or the controller itself has run it. */
  default void operationFinished(OperationAssignment assignment, OperationResult result) {}

  /** Handles a fencing request before the {@code ActionDispatcher} gets it. */
  default void fencingAssigned(Action action, FencingAssignment assignment) {}

  /** Handles a pseudo action or cluster action, which the controller has performed itself. */
  default void actionPerformed(Action action) {}

  /** Handles that the controller gives up planning until the next change. */
  default void planningFailed(Failure failure) {}

  /** Lists why a controller gives up. */
  enum Failure {
    /** The remaining actions of the transition wait for each other. */
    DEADLOCK,
    /** Transitions follow each other without end. */
    ENDLESS_LOOP
  }
}
