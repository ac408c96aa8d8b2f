package dev.drover.scheduler;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.DeferredDisplacement;
import dev.drover.model.fact.Part;
import dev.drover.model.fact.Placed;
import dev.drover.model.fact.PrefersNode;
import dev.drover.model.fact.WaitsForRole;
import dev.drover.rules.RuleSession;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link DeferredDisplacement}s of one run of the stages, which apply in the next run. The
 * rules know only after placement what waits.
 *
 * @param parts the primitives of the waiting resources
 * @param places where these primitives were placed
 */
record DeferredDisplacements(
    List<DeferredDisplacement> facts, List<Part> parts, Set<Placed> places) {
  static final DeferredDisplacements NONE =
      new DeferredDisplacements(List.of(), List.of(), Set.of());

  /** Outweighs stickiness and ordinary preferences, but not an operator's move. */
  private static final Score ATTRACTION = Score.of(200_000);

  static DeferredDisplacements read(RuleSession session) {
    List<DeferredDisplacement> facts = session.facts(DeferredDisplacement.class);
    if (facts.isEmpty()) {
      return NONE;
    }
    facts.sort(Comparator.comparing(DeferredDisplacement::toString));
    Set<String> wholes = session.values(DeferredDisplacement.class, DeferredDisplacement::resource);
    List<Part> parts =
        session.facts(Part.class).stream()
            .filter(part -> wholes.contains(part.whole()))
            .sorted(Comparator.comparing(Part::resource))
            .toList();
    Set<String> waiting = parts.stream().map(Part::resource).collect(Collectors.toSet());
    return new DeferredDisplacements(
        facts,
        parts,
        session.facts(Placed.class).stream()
            .filter(placed -> waiting.contains(placed.resource()))
            .collect(Collectors.toSet()));
  }

  /** Returns the colocations that apply during the waits. */
  List<Colocation> retainApplicable(List<Colocation> colocations) {
    return colocations.stream()
        .filter(colocation -> facts.stream().noneMatch(fact -> suspends(fact, colocation)))
        .toList();
  }

  private static boolean suspends(DeferredDisplacement fact, Colocation colocation) {
    boolean isPrimary =
        colocation.primary().equals(fact.resource()) && colocation.dependent().equals(fact.other());
    boolean isDependent =
        colocation.dependent().equals(fact.resource()) && colocation.primary().equals(fact.other());
    Role role = isPrimary ? colocation.primaryRole() : colocation.dependentRole();
    return (isPrimary || isDependent)
        && colocation.score().isMinusInfinity()
        && (fact.role() == Role.STARTED || role == Role.PROMOTED);
  }

  /** Returns the facts that keep both resources on the node. */
  static Stream<PrefersNode> preferences(DeferredDisplacement fact) {
    return Stream.of(fact.resource(), fact.other())
        .map(each ->
            new PrefersNode(each, fact.node(), ATTRACTION, "the wait of " + fact.resource()));
  }

  /** Returns the primitives that wait only because another member of their resource does. */
  Stream<String> findCompanions(DeferredDisplacement fact, RuleSession session) {
    Set<String> waiting = session.values(WaitsForRole.class, WaitsForRole::resource);
    return parts.stream()
        .filter(part -> part.whole().equals(fact.resource()) && !part.host().isEmpty())
        .map(Part::resource)
        .filter(primitive -> !waiting.contains(primitive));
  }

  /**
   * Whether the waiting resources have the same places in another run. Elsewhere they may not wait.
   */
  boolean arePlacedAlikeIn(RuleSession session) {
    return places.isEmpty() || Set.copyOf(session.facts(Placed.class)).containsAll(places);
  }
}
