package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Violation.Guarantee;
import java.time.Duration;
import java.util.List;

/**
 * Plays the steps of a story in a shipped cluster, and checks what its operator expects. The
 * simulated services themselves check that nothing runs twice.
 */
public final class OrdinaryDay {
  /** No stop and start together are shorter. */
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private static final Duration FIRST_START_LIMIT = Duration.ofSeconds(24);

  /** A day ends when nothing has happened for longer than a daemon waits for another one. */
  private static final long QUIET_MILLIS = 22_000;

  private static final Duration LIMIT = Duration.ofMinutes(15);

  private final SimulatedCluster cluster;
  private final TrueState state;
  private final LeftAloneCheck leftAlone;
  private final RecoversCheck recovers;
  private boolean hasStarted;
  private boolean hasSettled;
  private long activity;
  private long activityMillis;

  public OrdinaryDay(SimulatedCluster cluster) {
    this.cluster = cluster;
    state = new TrueState(cluster);
    leftAlone = new LeftAloneCheck(state);
    recovers = new RecoversCheck(state);
  }

  /** Boots the cluster, and carries out the steps until it has settled. */
  public void play(List<Step> steps) {
    cluster.boot();
    cluster.faults.listener = this::stepBegins;
    steps.forEach(cluster.faults::schedule);
    cluster.time.every(INTERVAL, this::observe);
    if (!cluster.time.runUntil(
        () -> hasStarted, FIRST_START_LIMIT.plus(state.file.handoverTime()))) {
      cluster.violate(Guarantee.RECOVERS, "the service does not start in a new cluster");
    }
    if (!cluster.time.runUntil(
        () -> hasSettled, LIMIT.plus(state.file.handoverTime().multipliedBy(2)))) {
      cluster.violate(Guarantee.RECOVERS, "the cluster does not come to rest");
    }
  }

  private void stepBegins(Step step, SimulatedMachine machine) {
    StepHistory.Entry entry = state.steps.add(step, machine);
    cluster.time.after(
        Duration.ZERO,
        () -> {
          recovers.stepBegan(entry);
          if (step.kind() == Step.Kind.FOREIGN_START) {
            requireSingleCopy(step.argument());
          }
        });
  }

  private void requireSingleCopy(String service) {
    if (state.nodes.stream().filter(node -> node.services.state(service).isActive()).count() > 1) {
      cluster.violate(Guarantee.ACTIVE_ONCE, "a foreign start of " + service + " is not refused");
    }
  }

  private void observe() {
    state.observe();
    hasStarted |= state.isAvailable();
    if (!hasStarted) {
      return;
    }
    leftAlone.observe();
    state.steps.observe(recovers::stepEnded);
    recovers.observe();
    long present = countActivity();
    if (present != activity || !cluster.faults.isFinished()) {
      activity = present;
      activityMillis = state.now();
    }
    hasSettled =
        state.now() - activityMillis >= QUIET_MILLIS && recovers.findIdleMachine().isEmpty();
  }

  /**
   * Returns a number that changes with each call of an agent, and each start or end of a daemon.
   */
  private long countActivity() {
    long count = cluster.agentCalls.size();
    for (SimulatedMachine machine : cluster.machines()) {
      count = 2 * count + (machine.isRunning() ? 1 : 0);
    }
    return count;
  }
}
