package dev.drover.daemon.simulation.days;

import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.FaultTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a fault has done to a cluster, in a form that both {@code explore} and daemons can give.
 *
 * @param servingNodes where each service is available in the end
 * @param disturbed the services of which an instance has stopped, started or changed its role
 */
record FaultOutcome(
    Map<String, Set<String>> servingNodes, Set<String> disturbed, Set<String> fenced) {
  /** Returns the prediction of a row, without the copies on nodes that no client reaches. */
  static FaultOutcome of(FaultTable.Row row, List<String> nodesWithoutNetwork) {
    Map<String, Set<String>> servingNodes = new TreeMap<>();
    Set<String> disturbed = new TreeSet<>();
    for (Effect effect : row.effects()) {
      boolean isServing =
          effect.kind() != Effect.Kind.KEEPS_FAILING && effect.kind() != Effect.Kind.BLOCKED;
      Set<String> nodes = new TreeSet<>(isServing ? effect.nodes() : List.of());
      nodesWithoutNetwork.forEach(nodes::remove);
      servingNodes.put(effect.service(), nodes);
      if (effect.isChange() && effect.kind() != Effect.Kind.IMPAIRED) {
        disturbed.add(effect.service());
      }
    }
    return new FaultOutcome(servingNodes, disturbed, new TreeSet<>(row.fenced()));
  }
}
