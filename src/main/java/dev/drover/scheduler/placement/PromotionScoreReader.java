package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import dev.drover.scheduler.assessment.EvaluatedHistories.EvaluatedHistory;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.resources.NodesByResource;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads promotion scores that agents stored as node attributes, such as {@code master-web} or
 * {@code master-web:0}.
 *
 * <p>An attribute can outlast the data that it describes. It therefore counts only once the node
 * has reported on the resource, or for an instance on which no node has.
 */
final class PromotionScoreReader {

  private final NodeTable nodes;
  private final NodesByResource knownNodes;

  /** The name under which each node has recorded a resource, by {@link #keyOf} and node id. */
  private final Map<String, Map<String, String>> recordedNames = new HashMap<>();

  PromotionScoreReader(NodeTable nodes, EvaluatedHistories histories) {
    this.nodes = nodes;
    this.knownNodes = histories.knownNodes();
    for (EvaluatedHistory entry : histories.entries()) {
      Role role = entry.state().role();
      if (role != Role.UNKNOWN && entry.resource().enclosingClone() != null) {
        recordedNames
            .computeIfAbsent(keyOf(entry.resource()), key -> new HashMap<>())
            .merge(
                entry.history().node(),
                entry.history().recordedHistory().resource(),
                (earlier, later) -> role.isActive() ? later : earlier);
      }
    }
  }

  /** Anonymous instances are interchangeable, so they share their scores. */
  private static String keyOf(ScheduledResource instance) {
    ScheduledResource clone = instance.enclosingClone();
    CloneOptions options = clone == null ? null : clone.cloneOptions();
    return options != null && options.globallyUnique() ? instance.id() : instance.baseName();
  }

  /** Returns the score of a primitive on a node; empty if none is set or counts. */
  Optional<Score> read(ScoredResource primitive, TargetNode node) {
    String key = keyOf(primitive.resource);
    Map<String, String> names = recordedNames.getOrDefault(key, Map.of());
    NodeEntry holder = nodes.byId((primitive.usesHostAttributes ? node.host() : node).id);
    if (holder == null
        || !(!knownNodes.hasAny(primitive.resource)
            || names.containsKey(node.id)
            || node.isReserved)) {
      return Optional.empty();
    }
    return Stream.of(names.getOrDefault(node.id, primitive.id()), key)
        .map(name -> holder.attributes().get(PromotionScoreAttribute.of(name)))
        .filter(Objects::nonNull)
        .findFirst()
        .map(value -> Score.parse(value, Score.ZERO));
  }
}
