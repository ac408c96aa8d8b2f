package dev.drover.model.config;

import dev.drover.model.ResourceKind;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads groups and constraints as chains of primitives, in which each link depends on the earlier
 * ones. The members of an unordered set count as a chain too, so a dependency is never overlooked.
 */
final class DependencyChains {
  /** Each link has the primitives that one name stands for. */
  record Chain(List<Set<String>> links) {
    Set<String> primitives() {
      return union(links);
    }

    /** Returns what some primitives depend on. */
    Set<String> before(Set<String> primitives) {
      int last = links.size() - 1;
      while (last > 0 && Collections.disjoint(links.get(last), primitives)) {
        last--;
      }
      return union(links.subList(0, Math.max(0, last)));
    }

    /** Returns what depends on some primitives. */
    Set<String> after(Set<String> primitives) {
      List<Set<String>> reversed = new ArrayList<>(links);
      Collections.reverse(reversed);
      return new Chain(reversed).before(primitives);
    }

    private static Set<String> union(List<Set<String>> sets) {
      return sets.stream().flatMap(Set::stream).collect(Collectors.toSet());
    }
  }

  private final Configuration configuration;
  private final Map<String, Set<String>> primitivesByName = new HashMap<>();

  DependencyChains(Configuration configuration) {
    this.configuration = configuration;
    configuration
        .allResources()
        .forEach(resource -> primitivesByName.put(resource.id(), primitivesIn(resource)));
    configuration.resourcesByTemplate().forEach(this::addName);
    configuration.tags().forEach(this::addName);
  }

  static Set<String> primitivesIn(ResourceConfig resource) {
    return resource
        .selfAndDescendants()
        .filter(part -> part.agent() != null)
        .map(ResourceConfig::id)
        .collect(Collectors.toSet());
  }

  private void addName(String name, List<String> members) {
    Set<String> primitives = new HashSet<>();
    members.forEach(member -> primitives.addAll(primitivesOf(member)));
    primitivesByName.put(name, primitives);
  }

  /** Returns the primitives of a resource, template or tag. */
  Set<String> primitivesOf(@Nullable String name) {
    return primitivesByName.getOrDefault(name, Set.of());
  }

  Stream<Chain> ofGroups() {
    return configuration
        .allResources()
        .filter(resource -> resource.kind() == ResourceKind.GROUP)
        .map(group -> chainOf(group.members().stream().map(ResourceConfig::id)));
  }

  /** A set is placed with the next one, and its members with the previous one by default. */
  Chain of(ColocationConstraint colocation) {
    List<String> names = new ArrayList<>();
    for (ResourceSet set : colocation.sets()) {
      List<String> members = new ArrayList<>(set.resources());
      if ("listed".equalsIgnoreCase(set.ordering())) {
        Collections.reverse(members);
      }
      names.addAll(0, members);
    }
    return chainOf(
        Stream.concat(pair(colocation.primary(), colocation.dependent()), names.stream()));
  }

  Chain of(OrderConstraint order) {
    return chainOf(
        Stream.concat(
            pair(order.first(), order.then()),
            order.sets().stream().flatMap(set -> set.resources().stream())));
  }

  /** Returns the chains of the orders by which something needs a running resource. */
  Stream<Chain> ofMandatoryStarts() {
    return configuration.orders().stream()
        .filter(order -> isMandatory(order) && !Task.STOP.matches(order.firstAction()))
        .map(this::of);
  }

  static boolean isMandatory(OrderConstraint order) {
    return order.kind() == null || order.kind().equalsIgnoreCase("Mandatory");
  }

  private static Stream<String> pair(@Nullable String first, @Nullable String second) {
    return Stream.concat(Stream.ofNullable(first), Stream.ofNullable(second));
  }

  private Chain chainOf(Stream<String> names) {
    return new Chain(names.map(this::primitivesOf).toList());
  }
}
