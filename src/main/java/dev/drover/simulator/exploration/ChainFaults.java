package dev.drover.simulator.exploration;

import dev.drover.model.config.Configuration;
import dev.drover.model.signer.SignerConfig;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.signer.chain.Chain;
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
  static List<Fault> whileIdle(List<ActiveCheck> active, Configuration configuration) {
    List<List<ActiveCheck>> heights = findHeights(active, configuration);
    Set<Fault> faults = new LinkedHashSet<>();
    for (ActiveCheck each : active) {
      Chain chain = each.chain();
      if (chain == null) {
        continue;
      }
      faults.add(chain.isHalted() ? resumption(heights) : halt(heights));
      if (!chain.isHalted() && chain.lagOf(each.node()).equals(Optional.of(Duration.ZERO))) {
        faults.add(lag(each.node()));
        faults.add(lossOfBlocks(each.node(), heights));
      }
    }
    return List.copyOf(faults);
  }

  /**
   * Returns a halt, and the lag or stall of each node that takes something over, from the start of
   * a step on.
   */
  static List<Fault> duringTakeover(StepObserver step, FaultCatalogue catalogue) {
    return step.actions().stream()
        .map(StepObserver.Observed::started)
        .filter(started -> started.action().task().isStartOrPromote())
        .filter(
            started -> started.service() != null && !catalogue.isFencingDevice(started.service()))
        .flatMap(started -> Stream.ofNullable(started.action().node()))
        .flatMap(node -> Stream.of(HALT, lag(node), lossOfBlocks(node, List.of())))
        .distinct()
        .map(fault -> fault.at(new Fault.Timing(Instant.MIN, null)))
        .toList();
  }

  private static Fault halt(List<List<ActiveCheck>> sources) {
    return withHeights(HALT, sources, heights -> CheckFaults.continueValues(heights, 0));
  }

  private static Fault resumption(List<List<ActiveCheck>> sources) {
    return withHeights(
        Fault.of(Fault.Kind.RETURN, new ChainEvent.Resumes()),
        sources,
        heights -> CheckFaults.continueValues(heights, CheckFaults.RISE_PER_MINUTE));
  }

  private static Fault lossOfBlocks(String node, List<List<ActiveCheck>> sources) {
    return withHeights(
        Fault.of(Fault.Kind.CHECK_FAILURE, new ChainEvent.NodeLags(node, null)),
        sources,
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
   * Returns the checks of heights, grouped by their source. A height is any other rising value of a
   * signer, or of a service that reads a block time.
   */
  private static List<List<ActiveCheck>> findHeights(
      List<ActiveCheck> active, Configuration configuration) {
    List<String> services =
        Stream.concat(
                SignerConfig.in(configuration).stream().map(SignerConfig::resource),
                active.stream()
                    .filter(each -> each.check().readsBlockTime())
                    .map(ActiveCheck::service))
            .toList();
    return active.stream()
        .filter(
            each -> services.contains(each.service()) && CheckFaults.needsRisingValue(each.check()))
        .map(each -> CheckFaults.withSameSource(each, active))
        .toList();
  }

  /** Adds the effect of a fault on the heights of each source. */
  private static Fault withHeights(
      Fault fault,
      List<List<ActiveCheck>> sources,
      Function<List<ActiveCheck>, List<ScenarioEvent>> effect) {
    Set<ScenarioEvent> events = new LinkedHashSet<>(fault.events());
    sources.stream().map(effect).forEach(events::addAll);
    return Fault.of(fault.kind(), fault.name(), List.copyOf(events));
  }

  private static Fault lag(String node) {
    return Fault.of(Fault.Kind.LAG, new ChainEvent.NodeLags(node, LAG));
  }
}
