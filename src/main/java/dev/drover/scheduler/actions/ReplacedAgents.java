package dev.drover.scheduler.actions;

import static java.util.stream.Collectors.groupingBy;

import dev.drover.model.AgentId;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Indexes the histories of one node, to find those of an agent that a primitive had earlier. */
final class ReplacedAgents {
  private final Map<String, Map<Optional<AgentId>, List<ResourceHistory>>> byPrimitiveAndAgent;

  ReplacedAgents(List<ResourceHistory> histories) {
    byPrimitiveAndAgent =
        histories.stream()
            .collect(
                groupingBy(
                    ResourceHistory::primitive,
                    groupingBy(history -> Optional.ofNullable(history.agent()))));
  }

  /** Returns the histories of a primitive's instances that have another agent than it has now. */
  Stream<ResourceHistory> historiesOf(PrimitiveDefinition primitive) {
    Optional<AgentId> present = Optional.of(primitive.agent());
    return byPrimitiveAndAgent.getOrDefault(primitive.name(), Map.of()).entrySet().stream()
        .filter(ofAgent -> !ofAgent.getKey().equals(present))
        .flatMap(ofAgent -> ofAgent.getValue().stream());
  }
}
