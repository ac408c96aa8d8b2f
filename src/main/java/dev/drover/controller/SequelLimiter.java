package dev.drover.controller;

import dev.drover.controller.transition.UnfinishedOperation;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.Task;
import dev.drover.state.PlannedOperation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps a cluster from moving resources back and forth for ever.
 *
 * <p>A sequel is a plan that follows only from expected results. It is made while other operations
 * run, and the rules may place resources differently in each such state. Once a series of sequels
 * has stopped an instance twice, the next sequel waits until nothing runs.
 */
final class SequelLimiter {
  private final Set<Instance> stopped = new HashSet<>();
  private boolean hasStoppedTwice;

  /** Begins a new series, because an event has led to a plan. */
  void reset() {
    stopped.clear();
    hasStoppedTwice = false;
  }

  /** Notes an operation that has completed as expected. */
  void operationEnded(PlannedOperation operation) {
    if (operation.entry().task() == Task.STOP && !stopped.add(operation.instance())) {
      hasStoppedTwice = true;
    }
  }

  /** Whether a sequel may be planned while these operations run. */
  boolean allowsSequel(List<UnfinishedOperation> running) {
    if (running.isEmpty()) {
      reset();
    }
    return !hasStoppedTwice;
  }
}
