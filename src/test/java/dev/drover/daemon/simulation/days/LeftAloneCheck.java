package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.daemon.simulation.Wait;
import dev.drover.daemon.simulation.days.PermittedMoves.Node;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the service keeps running where it is, unless it or its machine was harmed. It may
 * also make room for another resource, as {@link PermittedMoves} decides; both must then run.
 */
final class LeftAloneCheck {
  /** A stop or a fencing that has begun may take effect so long after its cause has ended. */
  private static final int AFTERMATH_SECONDS = 5;

  /** Two commands of a slow fencing device, before the power is cut. */
  private static final int SLOW_DEVICE_SECONDS = 10;

  /** The time for a stop and two starts, while all machines are healthy. */
  private static final long MOVE_MILLIS = 10_000;

  private final TrueState state;
  private @Nullable SimulatedMachine host;

  /** Whether the host was shutting down for a reboot when it was last seen. */
  private boolean wasRebooting;

  /** The resource for which the service has left its host, until both run. */
  private @Nullable ResourceConfig beneficiary;

  private long moveBeginMillis;

  LeftAloneCheck(TrueState state) {
    this.state = state;
  }

  void observe() {
    requireCompletedMove();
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
    beneficiary = findBeneficiary(former).orElse(null);
    if (beneficiary != null) {
      moveBeginMillis = state.now();
      return;
    }
    state.cluster.violate(
        Guarantee.LEFT_ALONE,
        former.isOn()
            ? "the healthy service on %s is stopped".formatted(former.name)
            : "%s is fenced while it runs the healthy service".formatted(former.name));
  }

  private Optional<ResourceConfig> findBeneficiary(SimulatedMachine former) {
    List<Node> nodes = state.nodes.stream().map(this::describe).toList();
    return describe(former).isUsable()
        ? new PermittedMoves(state.file.configuration(), state.service.movedResource(), nodes)
            .findBeneficiary(former.name)
        : Optional.empty();
  }

  private Node describe(SimulatedMachine machine) {
    boolean isUsable =
        state.isHealthy(machine)
            && !state.steps.lasts(Kind.STANDBY, machine)
            && !state.steps.lasts(Kind.MAINTENANCE, machine);
    Set<String> running =
        state
            .file
            .configuration()
            .allResources()
            .map(ResourceConfig::id)
            .filter(machine.services::runs)
            .collect(Collectors.toSet());
    return new Node(machine.name, isUsable, running, machine.services.failedStarts);
  }

  private void requireCompletedMove() {
    if (beneficiary == null) {
      return;
    }
    List<String> parts = PermittedMoves.primitivesOf(beneficiary);
    if (state.isAvailable()
        && state.nodes.stream().anyMatch(node -> parts.stream().allMatch(node.services::runs))) {
      beneficiary = null;
    } else if (!state.nodes.stream().allMatch(state::isHealthy)) {
      moveBeginMillis = state.now();
    } else if (state.now() - moveBeginMillis > MOVE_MILLIS + state.file.handoverTime().toMillis()) {
      state.cluster.violate(
          Guarantee.LEFT_ALONE,
          "the healthy service was stopped for %s, but they do not both run"
              .formatted(beneficiary.id()));
    }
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
            .anyMatch(kind ->
                steps.happened(
                    kind,
                    1,
                    entry ->
                        entry.machine == machine
                            && state.service.parts().contains(entry.step.argument())));
  }
}
