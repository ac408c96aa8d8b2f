package dev.drover.simulator.exploration;

import dev.drover.model.Role;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.signer.chain.Chain;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lets the height or block time of one node fall far behind, although it never stalls. */
final class SlowProgress {
  /** How far a value falls behind if its check has no {@code max-behind}. */
  private static final long USUAL_BLOCKS = 1000;

  private static final Duration USUAL_LAG = Duration.ofMinutes(1);

  /** Each step costs decisions, so a lag that needs more of them is not tried. */
  private static final int MAX_LAG_STEPS = 60;

  private SlowProgress() {}

  /**
   * Returns a fault for each serving instance; if any check has a limit, only for those with one.
   */
  static List<Fault> faults(List<ActiveCheck> active, MachineSnapshot machines) {
    List<Fault> faults = new ArrayList<>();
    for (ActiveCheck each : active) {
      List<ActiveCheck> sameSource = CheckFaults.withSameSource(each, active);
      Role role =
          SimulatedMachines.rolesByMachine(machines.services(), each.service()).get(each.node());
      if (each.check().advancesWithin().isZero()
          || each.isUnhealthy()
          || role == Role.UNPROMOTED
          || (!hasLimit(each) && sameSource.stream().anyMatch(SlowProgress::hasLimit))) {
        continue;
      }
      List<ScenarioEvent> events =
          each.chain() == null ? slowHeight(each, sameSource) : growingLag(each);
      if (!events.isEmpty()) {
        faults.add(
            Fault.of(
                Fault.Kind.SLOW_PROGRESS,
                "%s falls behind on %s".formatted(each.service(), each.node()),
                events));
      }
    }
    return faults;
  }

  /** The other nodes get their lead at once, which saves simulating the time until then. */
  private static List<ScenarioEvent> slowHeight(ActiveCheck slow, List<ActiveCheck> sameSource) {
    int rise = (int) Duration.ofMinutes(2).dividedBy(slow.check().advancesWithin()) + 1;
    if (rise >= CheckFaults.RISE_PER_MINUTE) {
      // A height that must advance within 4 s would stall at any slower rate, so no lag is tried.
      return List.of();
    }
    BigDecimal value = CheckFaults.valueOf(slow);
    BigDecimal lead =
        BigDecimal.valueOf(
            slow.check().maxBehind().orElse(USUAL_BLOCKS) + CheckFaults.RISE_PER_MINUTE);
    Set<ScenarioEvent> events = new LinkedHashSet<>();
    sameSource.forEach(each ->
        events.add(CheckFaults.returns(each, null, value.add(lead), CheckFaults.RISE_PER_MINUTE)));
    events.add(CheckFaults.returns(slow, slow.node(), value, rise));
    events.add(new ScenarioEvent.TimePasses(Duration.ofMinutes(1)));
    return List.copyOf(events);
  }

  /** The node loses half of {@code advances-within} at a time, and then receives blocks again. */
  private static List<ScenarioEvent> growingLag(ActiveCheck slow) {
    Duration loss = Duration.ofSeconds(Math.max(1, slow.check().advancesWithin().toSeconds() / 2));
    long steps =
        slow.check().maxBehind().map(Duration::ofMillis).orElse(USUAL_LAG).dividedBy(loss) + 2;
    if (steps > MAX_LAG_STEPS) {
      return List.of();
    }
    List<ScenarioEvent> events = new ArrayList<>();
    for (int step = 1; step <= steps; step++) {
      events.add(new ChainEvent.NodeLags(slow.node(), loss.multipliedBy(step)));
      events.add(new ScenarioEvent.TimePasses(Duration.ofSeconds(loss.toSeconds() * 3 / 2 + 1)));
    }
    return events;
  }

  private static boolean hasLimit(ActiveCheck active) {
    return active.check().maxBehind().isPresent();
  }

  /** Whether such a fault has hit a check. */
  static boolean isBehind(ActiveCheck active) {
    Chain chain = active.chain();
    if (chain != null) {
      return chain.lagOf(active.node()).filter(Duration::isZero).isEmpty();
    }
    ScenarioEvent.CheckReturns result = active.result();
    return result != null
        && result.node() != null
        && active.isRising()
        && result.risePerMinute() < CheckFaults.RISE_PER_MINUTE;
  }

  static boolean willFail(ActiveCheck active) {
    return hasLimit(active) && isBehind(active);
  }
}
