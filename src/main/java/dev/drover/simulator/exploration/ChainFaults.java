package dev.drover.simulator.exploration;

import dev.drover.simulator.chain.Chain;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.scenario.ChainEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
      faults.add(chain.isHalted() ? Fault.of(Fault.Kind.RETURN, new ChainEvent.Resumes()) : HALT);
      if (!chain.isHalted() && chain.lagOf(each.node()).equals(Optional.of(Duration.ZERO))) {
        faults.add(lag(each.node()));
        faults.add(Fault.of(Fault.Kind.CHECK_FAILURE, new ChainEvent.NodeLags(each.node(), null)));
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

  private static Fault lag(String node) {
    return Fault.of(Fault.Kind.LAG, new ChainEvent.NodeLags(node, LAG));
  }
}
