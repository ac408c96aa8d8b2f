package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.daemon.simulation.Wait;
import dev.drover.model.config.CheckConfig;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that the service keeps running where it is, unless it or its machine was harmed. */
final class LeftAloneCheck {
  /** A stop or a fencing that has begun may take effect so long after its cause has ended. */
  private static final int AFTERMATH_SECONDS = 5;

  /** Two commands of a slow fencing device, before the power is cut. */
  private static final int SLOW_DEVICE_SECONDS = 10;

  private final TrueState state;
  private @Nullable SimulatedMachine host;

  /** Whether the host was shutting down for a reboot when it was last seen. */
  private boolean wasRebooting;

  LeftAloneCheck(TrueState state) {
    this.state = state;
  }

  void observe() {
    SimulatedMachine former = host;
    boolean hasRebooted = wasRebooting;
    host = state.runsService(state.lastHost()) ? state.lastHost() : null;
    wasRebooting = host != null && host.isRebooting();
    if (former == null
        || former == host
        || hasRebooted
        || isHarmed(former)
        || state.isAskedToLeave(former)
        || Stream.of(Wait.values()).anyMatch(wait -> DayWaits.allowsStop(wait, state, former))) {
      return;
    }
    state.cluster.violate(
        Guarantee.LEFT_ALONE,
        former.isOn()
            ? "the healthy service on %s is stopped".formatted(former.name)
            : "%s is fenced while it runs the healthy service".formatted(former.name));
  }

  private boolean isHarmed(SimulatedMachine machine) {
    StepHistory steps = state.steps;
    int aftermath =
        AFTERMATH_SECONDS + (steps.lasts(Kind.DEVICE_IS_SLOW) ? SLOW_DEVICE_SECONDS : 0);
    return steps.lasts(Kind.REBOOT, machine)
        || steps.lasts(Kind.POWER_LOSS, machine)
        || steps.happened(Kind.ISOLATE, machine, aftermath)
        || steps.happened(Kind.LOSE_DATABASE, machine, AFTERMATH_SECONDS)
        || (steps.happened(Kind.LAG, machine, AFTERMATH_SECONDS)
            && state.check().flatMap(CheckConfig::maxBehind).isPresent())
        || Stream.of(Kind.KILL_INSTANCE, Kind.HANG_SERVICE)
            .anyMatch(
                kind ->
                    steps.happened(
                        kind,
                        1,
                        entry ->
                            entry.machine == machine
                                && state.service.parts().contains(entry.step.argument())));
  }
}
