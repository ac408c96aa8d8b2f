package dev.drover.scheduler.placement;

import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.rules.RuleSession;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a resource needs besides a place. The rules conclude this only after placement.
 *
 * @param orders the configured orders, which name the members of their sets
 * @param withheld the resources that may not start
 */
public record Prerequisites(
    List<DependsOn> dependencies, List<OrderPair> orders, Set<String> withheld) {
  /** The prerequisites before the rules have concluded any. */
  public static final Prerequisites UNKNOWN = new Prerequisites(List.of(), List.of(), Set.of());

  /**
   * Reads the conclusions of the stages after placement.
   *
   * @param temporary the facts that end with a wait; a resource keeps its place while it waits
   */
  public static Prerequisites read(
      RuleSession session, List<OrderPair> orders, Set<Object> temporary) {
    List<DependsOn> dependencies = session.facts(DependsOn.class);
    dependencies.sort(
        Comparator.comparing(DependsOn::dependent).thenComparing(DependsOn::provider));
    Set<String> withheld =
        session.facts(StartNotAllowed.class).stream()
            .filter(fact -> !temporary.contains(fact))
            .map(StartNotAllowed::resource)
            .collect(Collectors.toCollection(TreeSet::new));
    return new Prerequisites(dependencies, orders, withheld);
  }
}
