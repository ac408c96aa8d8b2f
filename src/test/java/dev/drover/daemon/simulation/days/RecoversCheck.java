package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.daemon.simulation.Wait;
import dev.drover.model.DurationParser;
import dev.drover.model.config.CheckConfig;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the service runs again in time, if a healthy machine can run it. The limit is the
 * time for its stops and starts, plus the time that each event needs to be noticed and overcome.
 */
final class RecoversCheck {
  /** Each stop, start, promotion or demotion takes up to 1.5 s. */
  private static final long STARTS_MILLIS = 10_000;

  /** From the silence of a machine to the answer of a fencing device that works well. */
  private static final long FENCING_MILLIS = 10_000;

  /** Four commands of a slow device. */
  private static final long SLOW_DEVICE_MILLIS = 20_000;

  /** From the end of a daemon, or the return of a network, until all work together again. */
  private static final long RETURN_MILLIS = 10_000;

  /** A disk counts as failed after 10 s, and another member leads 5 s later. */
  private static final long DISK_MILLIS = 15_000;

  /** A daemon that starts waits so long for a member that does not answer. */
  private static final long BOOT_GRACE_MILLIS = 20_000;

  /** The time between the turns in which the members of a pair fence. */
  private static final long OFFSET_MILLIS = 10_000;

  /** With the delay and the grace, the 136 s for which a backup waits for a restarting daemon. */
  private static final long RESTART_ROUNDS_MILLIS = 101_000;

  private final TrueState state;

  /** Until this time, the cluster is still dealing with events. */
  private long busyUntilMillis;

  private long availableMillis;

  RecoversCheck(TrueState state) {
    this.state = state;
  }

  /** Is called after a step has begun. */
  void stepBegan(StepHistory.Entry entry) {
    allow(timeToOvercome(entry));
  }

  void stepEnded(StepHistory.Entry entry) {
    switch (entry.step.kind()) {
      case SWITCH_OUTAGE, ISOLATE, SEPARATE, POWER_LOSS, FILL_DISK, HANG_DISK, DEVICE_FAILS ->
          allow(RETURN_MILLIS + timeToFence());
      case LAG, LOSE_DATABASE -> allow(publishingTime());
      default -> {}
    }
  }

  private long timeToOvercome(StepHistory.Entry entry) {
    Step step = entry.step;
    boolean hitsService = state.service.parts().contains(step.argument());
    return switch (step.kind()) {
      case POWER_LOSS, ISOLATE, SEPARATE -> timeToFence();
      // Without a daemon, the machine goes off at once and tells nobody.
      case REBOOT -> entry.machine.isOn() ? 0 : timeToFence();
      case RESTART, KILL_DAEMON -> RETURN_MILLIS + timeToFence();
      case DEVICE_IS_SLOW -> isAnyMachineLost() ? SLOW_DEVICE_MILLIS : 0;
      case FILL_DISK, HANG_DISK -> DISK_MILLIS;
      // The way to a broken backup comes before the recovery, which needs its own handover.
      case SWITCHOVER -> STARTS_MILLIS + state.file.handoverTime().toMillis();
      case KILL_INSTANCE -> hitsService ? timeToNoticeExit(step.argument()) : 0;
      case HANG_SERVICE -> hitsService ? timeToFail(state.check().orElseThrow()) : 0;
      case LOSE_DATABASE -> timeToNoticeLostDatabase(entry.machine);
      default -> 0;
    };
  }

  private long timeToNoticeExit(String part) {
    return state.file.hasProcess(part)
        ? 0
        : state.file.configuration().findResource(part).orElseThrow().operations().stream()
            .mapToLong(operation -> DurationParser.parseMillisOrZero(operation.interval()))
            .max()
            .orElse(0);
  }

  /** With {@code max-behind} and another node to compare with, a check does not await a stall. */
  private long timeToNoticeLostDatabase(SimulatedMachine machine) {
    CheckConfig check = state.progressCheck();
    boolean isBehind = check.maxBehind().isPresent() && state.isChainFollowedBeside(machine);
    return (isBehind ? 0 : check.advancesWithin().toMillis()) + timeToFail(check);
  }

  private static long timeToFail(CheckConfig check) {
    return check.failures() * check.interval().toMillis();
  }

  private long publishingTime() {
    CheckConfig check = state.chainCheck();
    return check.publishInterval().plus(check.interval()).toMillis();
  }

  /** Returns the time for a fencing; 0 if no machine is lost. */
  private long timeToFence() {
    if (!isAnyMachineLost()) {
      return 0;
    }
    boolean skipsDelay =
        state.nodes.size() > 2
            || (state.file.option("priority-fencing-power-check", "false").equals("true")
                && !state.isSplit()
                && state.nodes.stream().allMatch(state::hasNetwork));
    long delay = DurationParser.parseMillisOrZero(state.file.option("priority-fencing-delay", "0"));
    return FENCING_MILLIS
        + (skipsDelay ? 0 : delay)
        + (delay > 0 && state.isPair() ? timeForTurn() : 0)
        + (hasDaemonJustRestarted() ? BOOT_GRACE_MILLIS : 0)
        + (state.steps.lasts(Kind.DEVICE_IS_SLOW) ? SLOW_DEVICE_MILLIS : 0);
  }

  /** Returns what a pair adds to its delay of 15 s, unless the lost machine is off. */
  private long timeForTurn() {
    if (!state.isSplit() && state.nodes.stream().allMatch(state::hasNetwork)) {
      return 0;
    }
    return hasDaemonJustRestarted() ? RESTART_ROUNDS_MILLIS : OFFSET_MILLIS;
  }

  private boolean isAnyMachineLost() {
    return state.isSplit() || state.cluster.machines().stream().anyMatch(state::isLost);
  }

  private boolean hasDaemonJustRestarted() {
    return Stream.of(Kind.RESTART, Kind.KILL_DAEMON)
        .anyMatch(kind -> state.steps.happened(kind, 10, entry -> true));
  }

  private void allow(long millis) {
    busyUntilMillis = Math.max(busyUntilMillis, state.now()) + millis;
  }

  /** Returns a machine that should run the service, if it runs nowhere. */
  Optional<SimulatedMachine> findIdleMachine() {
    return state.isAvailable()
        ? Optional.empty()
        : state.nodes.stream()
            .filter(state::isHealthy)
            .filter(machine ->
                Stream.of(Wait.values())
                    .noneMatch(wait -> DayWaits.holdsBack(wait, state, machine)))
            .findFirst();
  }

  void observe() {
    Optional<SimulatedMachine> idle = findIdleMachine();
    if (state.isAvailable()) {
      availableMillis = state.now();
    } else if (idle.isEmpty()) {
      busyUntilMillis = Math.max(busyUntilMillis, state.now() + RETURN_MILLIS + timeToFence());
    } else if (state.now()
        > Math.max(busyUntilMillis, availableMillis)
            + STARTS_MILLIS
            + state.file.handoverTime().toMillis()) {
      state.cluster.violate(
          Guarantee.RECOVERS,
          "the service has been down for %d s, although %s could run it"
              .formatted((state.now() - availableMillis) / 1000, idle.get().name));
    }
  }
}
