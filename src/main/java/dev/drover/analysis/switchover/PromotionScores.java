package dev.drover.analysis.switchover;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Anticipates the promotion scores that an agent sets after a switchover. Many agents, such as that
 * of PostgreSQL, give the new primary the highest score only during a later monitor.
 *
 * @param primitives the names of the primitives in the clone
 */
record PromotionScores(ClusterState state, Set<String> primitives) {

  /** Lets the monitors run, and their attributes arrive. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  /** Returns the state in which two nodes have exchanged their scores. */
  ClusterState exchange(String one, String other) {
    StatusDraft draft = new StatusDraft(state);
    for (String primitive : primitives) {
      String attribute = PromotionScoreAttribute.of(primitive);
      Optional<String> first = read(one, attribute);
      Optional<String> second = read(other, attribute);
      if (first.isPresent() && second.isPresent()) {
        draft.node(one).attributes().put(attribute, second.get());
        draft.node(other).attributes().put(attribute, first.get());
      }
    }
    return draft.toState();
  }

  /** Returns the time within which each instance has been monitored twice. */
  Duration settlingTime() {
    long longestInterval =
        state.status().nodes().stream()
            .flatMap(node -> node.history().stream())
            .filter(history -> primitives.contains(history.primitive()))
            .flatMap(history -> history.operations().stream())
            .mapToLong(operation -> operation.intervalMs())
            .max()
            .orElse(0);
    return Duration.ofMillis(longestInterval).multipliedBy(2).plus(MARGIN);
  }

  /** A transient attribute takes precedence over a permanent one. */
  private Optional<String> read(String node, String attribute) {
    return state
        .status()
        .findNode(node)
        .map(found -> found.attributes().get(attribute))
        .or(() ->
            state.configuration().findNode(node).stream()
                .flatMap(found -> found.attributes().stream())
                .flatMap(set -> Optional.ofNullable(set.values().get(attribute)).stream())
                .findFirst());
  }
}
