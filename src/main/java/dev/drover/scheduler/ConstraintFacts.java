package dev.drover.scheduler;

import dev.drover.model.NaturalOrder;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ColocationPair;
import dev.drover.model.fact.ExclusiveDiscovery;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.TicketNeed;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.constraints.ColocationFacts;
import dev.drover.scheduler.constraints.ConstraintNameResolver;
import dev.drover.scheduler.constraints.LocationFacts;
import dev.drover.scheduler.constraints.OrderFacts;
import dev.drover.scheduler.constraints.TicketFacts;
import dev.drover.scheduler.facts.DecisionInput;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns the configured constraints into facts, and reads the colocations back that the rules
 * concluded.
 */
final class ConstraintFacts {
  private final LocationFacts locations;
  private final List<ColocationPair> colocations;
  private final List<OrderPair> orders;
  private final List<TicketNeed> tickets;

  ConstraintFacts(ClusterState state, DecisionInput decisionInput, Instant now) {
    Configuration configuration = state.configuration();
    ConstraintNameResolver nameResolver = new ConstraintNameResolver(configuration);
    this.locations =
        LocationFacts.of(configuration, nameResolver, now, decisionInput.ruleContext());
    this.colocations = ColocationFacts.of(configuration, nameResolver);
    this.orders = OrderFacts.of(configuration, nameResolver);
    this.tickets = TicketFacts.of(configuration, nameResolver);
  }

  List<OrderPair> orders() {
    return orders;
  }

  List<Object> facts() {
    Set<Object> facts = new LinkedHashSet<>(locations.preferences());
    locations.exclusiveResources().forEach(resource -> facts.add(new ExclusiveDiscovery(resource)));
    facts.addAll(colocations);
    facts.addAll(OrderFacts.withoutHidden(orders));
    facts.addAll(tickets);
    return List.copyOf(facts);
  }

  /** Returns the colocations that the rules concluded without a configured constraint. */
  List<Colocation> impliedColocations(RuleSession session) {
    Set<String> configured = new HashSet<>();
    colocations.forEach(pair -> configured.add(pair.id()));
    return session.facts(Colocation.class).stream()
        .filter(colocation -> !configured.contains(colocation.id()))
        .sorted(
            Comparator.comparing(Colocation::id)
                .thenComparing(Colocation::dependent, NaturalOrder.NAMES)
                .thenComparing(Colocation::primary, NaturalOrder.NAMES)
                .thenComparing(Colocation::toString))
        .toList();
  }

  /** Returns the configured colocations that the rules confirmed, in configuration order. */
  List<Colocation> configuredColocations(RuleSession session) {
    if (colocations.isEmpty()) {
      return List.of();
    }
    Map<ColocationPair, Colocation> concluded =
        session.index(
            Colocation.class,
            ColocationFacts::pairOf,
            colocation -> colocation,
            ConstraintFacts::selectWeaker);
    return colocations.stream()
        .flatMap(pair -> Stream.of(pair.withInfluence(true), pair.withInfluence(false)))
        .map(colocation -> concluded.get(ColocationFacts.pairOf(colocation)))
        .filter(Objects::nonNull)
        .toList();
  }

  private static Colocation selectWeaker(Colocation one, Colocation other) {
    boolean isOneWeaker = Math.abs(one.pull().value()) <= Math.abs(other.pull().value());
    return (isOneWeaker ? one : other)
        .withPrimaryMakingWay(one.primaryMakesWay() && other.primaryMakesWay())
        .withPrimaryNeeded(one.dependentNeedsPrimary() && other.dependentNeedsPrimary());
  }
}
