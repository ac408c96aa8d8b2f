package dev.drover.simulator.exploration;

import dev.drover.simulator.chain.Chain;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the faults of a chain whose block time the checks read. */
final class ChainFaults {

  /** Longer than a failover, so that the new signer lacks blocks that its predecessor had. */
  private static final Duration LAG = Duration.ofSeconds(20);

  private static final Fault HALT = Fault.of(Fault.Kind.HALT, new ChainEvent.Halts());

  private ChainFaults() {}

  /** Returns the faults of an idle cluster. */
  static List<Fault> whileIdle(List<ActiveCheck> active) {
    Set<Fault> faults = new LinkedHashSet<>();
    for (ActiveCheck each : active) {
      Chain chain = each.chain();
      if (chain == null) {
        continue;
      }
      faults.add(chain.isHalted() ? resumption(active) : halt(active));
      if (!chain.isHalted() && chain.lagOf(each.node()).equals(Optional.of(Duration.ZERO))) {
        faults.add(lag(each.node()));
        faults.add(lossOfBlocks(each.node(), active));
      }
    }
    return List.copyOf(faults);
  }

  /**
   * Returns a halt, and the lag of each node that takes something over, from the start of a step
   * on.
   */
  static List<Fault> duringTakeover(StepObserver step, FaultCatalogue catalogue) {
    return step.actions().stream()
        .map(StepObserver.Observed::started)
        .filter(started -> started.action().task().isStartOrPromote())
        .filter(
            started -> started.service() != null && !catalogue.isFencingDevice(started.service()))
        .flatMap(started -> Stream.ofNullable(started.action().node()))
        .flatMap(node -> Stream.of(HALT, lag(node)))
        .distinct()
        .map(fault -> fault.at(new Fault.Timing(Instant.MIN, null)))
        .toList();
  }

  private static Fault halt(List<ActiveCheck> active) {
    return withHeights(HALT, active, heights -> CheckFaults.continueValues(heights, 0));
  }

  private static Fault resumption(List<ActiveCheck> active) {
    return withHeights(
        Fault.of(Fault.Kind.RETURN, new ChainEvent.Resumes()),
        active,
        heights -> CheckFaults.continueValues(heights, CheckFaults.RISE_PER_MINUTE));
  }

  private static Fault lossOfBlocks(String node, List<ActiveCheck> active) {
    return withHeights(
        Fault.of(Fault.Kind.CHECK_FAILURE, new ChainEvent.NodeLags(node, null)),
        active,
        heights -> stopOn(node, heights));
  }

  /** Stops the height of a node, also for the services that move there later. */
  private static List<ScenarioEvent> stopOn(String node, List<ActiveCheck> heights) {
    ActiveCheck own =
        heights.stream()
            .filter(each -> each.node().equals(node))
            .findFirst()
            .orElse(heights.get(0));
    List<ScenarioEvent> events = CheckFaults.keepRising(heights);
    heights.forEach(
        each -> events.add(CheckFaults.returns(each, node, CheckFaults.valueOf(own), 0)));
    return events;
  }

  /**
   * Adds what a fault does to heights: the other rising values of the services that read a block
   * time.
   *
   * @param effect returns the events for checks that have the same source
   */
  private static Fault withHeights(
      Fault fault,
      List<ActiveCheck> active,
      Function<List<ActiveCheck>, List<ScenarioEvent>> effect) {
    List<String> followers =
        active.stream()
            .filter(each -> each.check().readsBlockTime())
            .map(ActiveCheck::service)
            .toList();
    Set<ScenarioEvent> events = new LinkedHashSet<>(fault.events());
    for (ActiveCheck each : active) {
      if (followers.contains(each.service()) && CheckFaults.needsRisingValue(each.check())) {
        events.addAll(effect.apply(CheckFaults.withSameSource(each, active)));
      }
    }
    return Fault.of(fault.kind(), fault.name(), List.copyOf(events));
  }

  private static Fault lag(String node) {
    return Fault.of(Fault.Kind.LAG, new ChainEvent.NodeLags(node, LAG));
  }
}
