package dev.drover.explanation;

import dev.drover.model.fact.HealthAttributeScore;
import dev.drover.model.fact.NodeHealth;
import dev.drover.rules.Conclusion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds facts of a decision, and what they were concluded from. */
final class ConclusionIndex {
  private final Map<Object, List<Conclusion>> byFact = new HashMap<>();
  private final Map<Class<?>, Set<Object>> factsByType = new HashMap<>();
  private final Map<Class<?>, Map<String, ? extends List<?>>> factsBySubject = new HashMap<>();

  ConclusionIndex(List<Conclusion> conclusions) {
    for (Conclusion conclusion : conclusions) {
      byFact.computeIfAbsent(conclusion.fact(), fact -> new ArrayList<>(1)).add(conclusion);
      add(conclusion.fact());
      conclusion.sources().forEach(this::add);
    }
  }

  private void add(Object fact) {
    factsByType.computeIfAbsent(fact.getClass(), type -> new LinkedHashSet<>()).add(fact);
  }

  /** Returns all facts of a class that rules concluded or read. */
  <T> List<T> facts(Class<T> type) {
    return factsByType.getOrDefault(type, Set.of()).stream().map(type::cast).toList();
  }

  /**
   * Returns all facts of a class about a resource or node.
   *
   * @param subjectOf returns the resource or node that a fact is about; always the same for a class
   */
  <T> Stream<T> about(String subject, Class<T> type, Function<T, String> subjectOf) {
    Map<String, ? extends List<?>> bySubject =
        factsBySubject.computeIfAbsent(
            type, first -> facts(type).stream().collect(Collectors.groupingBy(subjectOf)));
    List<?> found = bySubject.get(subject);
    return found == null ? Stream.empty() : found.stream().map(type::cast);
  }

  /** Returns how a fact was concluded; empty if it was given. */
  List<Conclusion> conclusionsOf(Object fact) {
    return byFact.getOrDefault(fact, List.of());
  }

  /** Returns the facts of a class from which a fact was concluded directly. */
  <T> Stream<T> sources(Object fact, Class<T> type) {
    return conclusionsOf(fact).stream()
        .flatMap(found -> found.sources().stream())
        .filter(type::isInstance)
        .map(type::cast);
  }

  /** Returns how a fact was concluded, and likewise its sources that pass a test; nearest first. */
  List<Conclusion> derivation(Object fact, Predicate<Object> isFollowed) {
    List<Conclusion> steps = new ArrayList<>(conclusionsOf(fact));
    Set<Object> visited = new HashSet<>(Set.of(fact));
    for (int i = 0; i < steps.size(); i++) {
      steps.get(i).sources().stream()
          .filter(source -> isFollowed.test(source) && visited.add(source))
          .forEach(source -> steps.addAll(conclusionsOf(source)));
    }
    return steps;
  }

  /** Returns what a conclusion was drawn from, including the facts of which it contains a sum. */
  List<Object> sourcesOf(Conclusion conclusion) {
    Stream<Object> matched =
        conclusion.sources().stream()
            .flatMap(source ->
                source instanceof Collection<?> several ? several.stream() : Stream.of(source));
    Stream<HealthAttributeScore> summands =
        conclusion.fact() instanceof NodeHealth health
            ? facts(HealthAttributeScore.class).stream()
                .filter(part -> part.node().equals(health.node()) && part.score().isNegative())
            : Stream.empty();
    return Stream.concat(matched, summands).toList();
  }

  /** Whether no fact of a type is {@link #about} a subject. */
  <T> boolean lacks(String subject, Class<T> type, Function<T, String> subjectOf) {
    return about(subject, type, subjectOf).findAny().isEmpty();
  }
}
